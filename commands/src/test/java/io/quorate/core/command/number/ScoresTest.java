package io.quorate.core.command.number;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScoresTest {
    /// So many digits that a parser which tries every split of them would take days.
    private static final int MANY = 4_000_000;

    private static @Nullable Double parse(String text) {
        return Scores.parse(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    @ParameterizedTest
    @CsvSource({
        "007,7",
        "-0,-0.0",
        "1700000000.123456,1.700000000123456e9",
        "-.5,-0.5",
        "5.,5",
        "+1.5e2,150",
        "0x1.8p1,3",
        "0xa.,10",
        "-inf,-Infinity"
    })
    void aNumberIsRead(String text, Double number) {
        assertThat(parse(text)).isEqualTo(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", ".", "-.", "1.2.3", "1-", "--1", " 1", "1 ", "1d", "1e", "0x", "nan", "1e999"})
    void otherTextIsRefused(String text) {
        assertThat(parse(text)).isNull();
    }

    @Test
    void aNumberOutOfRangeIsRefusedWithoutAnExponentToo() {
        assertThat(parse("1" + "0".repeat(299))).isEqualTo(1e299);
        assertThat(parse("1" + "0".repeat(309))).isNull();
        assertThat(parse("." + "0".repeat(330) + "1")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0x", "1.", "1e"})
    void millionsOfDigitsWithALetterBehindThemAreRefused(String beginning) {
        byte[] text = (beginning + "1".repeat(MANY) + "z").getBytes(StandardCharsets.ISO_8859_1);
        assertThat(Scores.parse(text)).isNull();
        assertThat(Scores.parseLoosely(text)).isNull();
        assertThat(Scores.parseWeight(text)).isNull();
    }
}
