package io.quorate.spark.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumeralsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.1 1.10 2.0        | 1.1 and 1.10   | 1.1 and 1.10 | none
            1.10 1.100          | 1.10 and 1.100 | none         | none
            1.9 1.10 20         | none           | 1.9 and 1.10 | [1.10]
            9.5 12.50 19.99     | none           | none         | [12.50]
            250.5 250.50        | none           | none         | none
            1.9 1.12            | none           | none         | []
            1.10 1.11           | none           | none         | none
            9.5 9.50 100.00     | none           | none         | none
            1.9 1.10 -2.50 0.0  | none           | none         | [-2.50, 0.0, 1.10]
            1.1 1.10 1,234.5    | none           | none         | none
            """)
    void partsOfAColumnShowItsVersionsAndForms(String values, String twins, String versions, String padded) {
        var all = new Numerals();
        for (String value : values.split(" ", -1)) {
            var part = new Numerals();
            part.add(value);
            all.add(part);
        }

        assertThat(all.twins().orElse("none")).isEqualTo(twins);
        assertThat(all.versions().orElse("none")).isEqualTo(versions);
        assertThat(all.padded().map(Object::toString).orElse("none")).isEqualTo(padded);
    }

    @Test
    void twinsAreFoundBehindTooManyValuesToKeep() {
        var numerals = new Numerals();
        for (int i = 0; i < 2_000; i++) numerals.add(Integer.toString(i));
        numerals.add("7.3");
        assertThat(numerals.padded()).isEmpty();

        numerals.add("7.30");
        assertThat(numerals.twins()).contains("7.3 and 7.30");
    }
}
