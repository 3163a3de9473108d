package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.Metadata;
import org.apache.spark.sql.types.StructField;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "14.12.2026",
                "14. 12. 2026",
                "14/12/2026",
                "12/14/2026",
                "14-12-2026",
                "14–12–2026",
                "2026/12/14",
                "2026.12.14",
                "2026. 12. 14.",
                "14 Dec 2026",
                "14-DEC-2026",
                "14DEC2026",
                "14th of December, 2026",
                "Dec. 14, 2026",
                "December 14th 2026",
                "Monday, December 14, 2026",
                "Mo., 14. Dezember 2026",
                "14 déc. 2026",
                "14 de diciembre de 2026",
                "2026-Dec-14",
                "2026年12月14日",
                "2026년 12월 14일",
                " 2026-12-14"
            })
    void aDateIsReadInEachSpelling(String text) {
        assertThat(read(List.of(text, "3 Mar 2026"), null)).isEqualTo("2026-12-14 2026-03-03");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "14.12.2026 15:30",
                "14.12.2026, 15:30 Uhr",
                "12/14/2026 3:30:00 PM",
                "12/14/2026 3:30\u202fp.m.",
                "2026-12-14T21:00:00.000+05:30",
                "2026-12-14 10:30:00-05",
                "2026-12-14 15:30:00 +0000 UTC",
                "20261214T153000Z",
                "Mon, 14 Dec 2026 15:30:00 GMT",
                "Mon Dec 14 16:30:00 CET 2026",
                "14/Dec/2026:16:30:00 +0100",
                "Mon Dec 14 2026 16:30:00 GMT+0100 (Central European Standard Time)",
                "Dec 14, 2026 at 10:30 AM EST",
                "2026-12-14T16:30+01:00[Europe/Berlin]",
                "14.12.2026 16:30 Europe/Berlin"
            })
    void aTimeIsReadInEachSpelling(String text) {
        assertThat(read(List.of(text, "2026-03-03"), null)).isEqualTo("2026-12-14T15:30:00Z 2026-03-03T00:00:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            03.12.2026;14.12.2026            |     | 2026-12-03 2026-12-14
            12/3/2026;12/14/2026             |     | 2026-12-03 2026-12-14
            14/12/2026;12/25/2026;5/5/2026   |     | 2026-12-14 2026-12-25 2026-05-05
            03/12/2026;04/11/2026            |     | COPY date-order
            03/12/2026;04/11/2026            | MDY | 2026-03-12 2026-04-11
            03/12/2026;14/11/2026            | MDY | COPY date-order
            03/12/2026;14.12.2026            |     | COPY date-order
            03/12/2026;14/12/2026;12/25/2026 | DMY | COPY text-columns
            14.12.26;31.12.99                |     | COPY date-order
            14.12.26;31.12.99;3-Dec-26       | DMY | 2026-12-14 1999-12-31 2026-12-03
            26/12/14                         | YMD | 2026-12-14
            1.2.10;1.13.40                   |     | MATCH text-columns
            2026.1.5;2026.12.3               |     | MATCH date-order
            14.12.2026;31.02.2026            |     | MATCH text-columns
            3 grudnia 2026                   |     | MATCH text-columns
            3 Dec 2026 10:00 IST             |     | MATCH text-columns
            Dec 2026;Jan 2027                |     | ORDER text-columns
            2026-12-14;soon                  |     | ORDER text-columns
            2026-12-14;2026-12-15;3 gru 2026 |     | MATCH text-columns
            03122026;14122026                |     | MATCH date-order
            14122026;3122026                 |     | MATCH date-order number-columns
            14122026;25112026;32122026       | DMY | MATCH correct number-columns
            03122026;14122026;4112026        | DMY | 2026-12-03 2026-12-14 2026-11-04
            12032026;12142026                | MDY | 2026-12-03 2026-12-14
            14122026                         | MDY | COPY date-order
            20261203;20261214                |     | 20261203 20261214
            20261203;20261214                | DMY | 20261203 20261214
            20261203;20261214                | YMD | 2026-12-03 2026-12-14
            2012000;25102000                 |     | 2012000 25102000
            031226;141226;251126             |     | ORDER text-columns
            31226;141226;251126              |     | ORDER number-columns
            201001;201002;201003;201104      |     | 201001 201002 201003 201104
            03_12_2026;14_12_2026            |     | ORDER text-columns
            Dec032026;Nov252026              |     | ORDER text-columns
            Thursday 3 December              |     | ORDER text-columns
            4711.10.10;1000.01.01            |     | COPY text-columns
            14.12.2026 10:00-11:00           |     | MATCH text-columns
            due;due;due;due;3.1.2026;4.1.2027 |    | ORDER text-columns
            Thu Dec 3 10:00:00 IST 2026      |     | ORDER text-columns
            10:00 AM Thursday, 3 Dec 2026    |     | ORDER text-columns
            03-DEC-26 10.00.00.000000 AM     |     | ORDER text-columns
            12/3/26 10:00 IST                |     | ORDER text-columns
            2026/12/3 上午9:00;2026/12/14 下午1:00 |     | ORDER text-columns
            Dec  3 10:00:00                  |     | ORDER text-columns
            2026-12-03T10:00:00.123456789+01:00;2026-12-03T11:00:00.123456789+05:00 | | ORDER text-columns
            2026-12-03 10:00;2026-12-03 10:00:00 | | 2026-12-03T10:00:00Z 2026-12-03T10:00:00Z
            """)
    void theColumnOrTheUserNamesTheOrder(String values, Day.@Nullable Order order, String result) {
        String read = read(List.of(values.split(";", -1)), order);

        if (result.startsWith("2")) assertThat(read).isEqualTo(result);
        else assertThat(read).contains(result.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"12 Main Street 34", "report-2026-12-03.pdf", "v1.2.10", "Maria 12", "ann12@example.org"})
    void otherTextWithDigitsIsInNoDoubt(String text) {
        assertThat(read(List.of(text), null)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            20261203       | 2026-12-03T00:00:00Z
            202612031530   | 2026-12-03T15:30:00Z
            20261203153045 | 2026-12-03T15:30:45Z
            1796311800     | 2026-12-03T15:30:00Z
            03122026       | date-order
            46359          | does not fit
            """)
    void digitsThatAreMeantAsADateAreNoTimeIn1970(String text, String result) {
        Form form = Form.of(Metadata.empty(), null);
        Supplier<Object> read =
                () -> Objects.requireNonNull(form.fromField(text.getBytes(UTF_8), DataTypes.TimestampType, false));

        if (result.startsWith("2")) assertThat(Times.instant((long) read.get())).hasToString(result);
        else assertThatThrownBy(read::get).hasMessageContaining(result);
    }

    @Test
    void aLaterDateInAnotherFormThanTheSampleIsRefused() {
        StructField column = NumeralsTest.column(List.of("2026-12-03"), NumeralsTest.NONE);
        Form form = Form.of(column.metadata(), null);

        assertThat(form.fromField("soon".getBytes(UTF_8), column.dataType(), true))
                .hasToString("soon");
        assertThatThrownBy(() -> form.fromField("25.11.2026".getBytes(UTF_8), column.dataType(), true))
                .hasMessageContaining("in another way");
    }

    /// The values in ISO 8601, or the doubt.
    private static String read(List<String> values, Day.@Nullable Order order) {
        StructField column = NumeralsTest.column(values, new Choices(List.of(), List.of(), order, false));
        Form form = Form.of(column.metadata(), null);
        return Doubt.of(column.metadata())
                .map(Doubt::toString)
                .orElseGet(() -> values.stream()
                        .map(text ->
                                Objects.requireNonNull(form.fromField(text.getBytes(UTF_8), column.dataType(), true)))
                        .map(value -> new String(form.toField(value, column.dataType()), UTF_8))
                        .collect(Collectors.joining(" ")));
    }
}
