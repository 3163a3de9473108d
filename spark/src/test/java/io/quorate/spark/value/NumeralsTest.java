package io.quorate.spark.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumeralsTest {
    static final Choices NONE = new Choices(List.of(), List.of(), null, false);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9.5 10.25 12        | none
            9.5 10.25 12.0      | none
            9.50 0.125 12.00    | none
            250 250.0           | MATCH
            1.9 1.10            | MATCH
            1e-3 0.001          | MATCH
            0.00 -0.00          | MATCH
            9.5 n/a             | MATCH
            9.5 12 unknown      | ORDER
            007 12              | ORDER
            $9.50 $12.00        | ORDER
            ask ask ask ask 9 12 | ORDER
            01067 10115         | none
            Emma Dune 1984      | none
            """)
    void aColumnIsInDoubtUnlessItsNumbersAreWrittenInOneWay(String values, String refused) {
        StructField column = column(List.of(values.split(" ", -1)), NONE);

        assertThat(Doubt.of(column.metadata())
                        .map(doubt -> doubt.refused().name())
                        .orElse("none"))
                .isEqualTo(refused);
    }

    @Test
    void eachValueOfAColumnOfNumbersGetsItsTextBack() {
        var random = new Random(1);
        List<String> wholes = List.of("0", "-0", "1", "-7", "250", "10000000", "123456789012345678");
        List<String> ends =
                List.of("", ".0", ".00", ".5", ".50", ".25", ".125", ".0001", "e3", ".0E-7", ".10000000000000001");
        int numberColumns = 0;
        for (int i = 0; i < 5_000; i++) {
            List<String> values = Stream.generate(
                            () -> wholes.get(random.nextInt(wholes.size())) + ends.get(random.nextInt(ends.size())))
                    .limit(1 + random.nextInt(4))
                    .toList();
            StructField column = column(values, NONE);
            if (column.dataType() instanceof NumericType) numberColumns++;
            Form form = Form.of(column.metadata(), null);
            for (String text : values) {
                Object value = Objects.requireNonNull(form.fromField(text.getBytes(UTF_8), column.dataType(), true));
                assertThat(new String(form.toField(value, column.dataType()), UTF_8))
                        .as("%s", values)
                        .isEqualTo(text);
            }
        }
        assertThat(numberColumns).isGreaterThan(1_000);
    }

    /// The column of some fields, which is the same if each is sampled by a task of its own.
    static StructField column(List<String> values, Choices choices) {
        var whole = new Shape();
        var merged = new Shape();
        for (String value : values) {
            var part = new Shape();
            part.add(value.getBytes(UTF_8));
            merged.add(part);
            whole.add(value.getBytes(UTF_8));
        }
        assertThat(merged.column("v", choices)).isEqualTo(whole.column("v", choices));
        return whole.column("v", choices);
    }
}
