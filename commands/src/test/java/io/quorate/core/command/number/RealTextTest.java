package io.quorate.core.command.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.command.RedisServer;
import io.quorate.core.command.Reply;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Doubles as Redis 7.4 formats them. Redis 7.0 writes 17 digits, so only some numbers look the same there.
class RealTextTest {
    private static final int NUMBERS = Integer.getInteger("sequences", 5_000);
    private static final long WHOLE_MAX = 100_000_000_000_000_000L;

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "-0.0, -0",
        "3, 3",
        "3.1, 3.1",
        "-2.50, -2.5",
        "1e7, 10000000",
        "1e8, 100000000",
        "-1e8, -100000000",
        "1e9, 1000000000",
        "1700000000000, 1700000000000",
        "1e17, 100000000000000000",
        "1e18, 1000000000000000000",
        "9007199254740993, 9007199254740992",
        "4611686018427387904, 4611686018427387904", // 2^62: the last one that Redis formats as an integer
        "-4611686018427387904, -4611686018427387904",
        "4611686018427388928, 4611686018427389000", // the next one, with the fewest digits
        "5e18, 5e+18",
        "-5e18, -5e+18",
        "9223372036854775807, 9223372036854776000",
        "1e19, 1e+19",
        "1e20, 1e+20",
        "1e21, 1e+21",
        "1.1951e21, 1195100000000000100000", // Redis misses the fewest digits
        "123456789012, 123456789012",
        "100000000.5, 100000000.5",
        "0.001, 0.001",
        "0.000001, 0.000001",
        "0.0000015, 1.5e-6",
        "1234.5678901, 1234.5678901",
        "12345.678901, 12345.678901",
        "12345.6789012, 1.23456789012e+4",
        "1e-7, 1e-7",
        "1.5e-9, 1.5e-9",
        "1.7976931348623157E308, 1.7976931348623157e+308",
        "2.2250738585072014E-308, 2.2250738585072014e-308",
        "4.9E-324, 5e-324",
        "9.9E-324, 1e-323",
        "NaN, nan",
        "Infinity, inf",
        "-Infinity, -inf"
    })
    void aDoubleIsWrittenAsByRedis(double value, String text) {
        assertThat(RealText.of(value)).isEqualTo(text);
    }

    /// Compares whole numbers below 10^17 and fractions with few digits; with Redis 7.4 any number.
    @Tag("slow")
    @Test
    void numbersAreWrittenAsByRedis(@TempDir Path folder) throws IOException {
        var random = new SplittableRandom(ComparisonSeed.FIRST);
        try (RedisServer redis = RedisServer.start(folder)) {
            for (int i = 0; i < NUMBERS; i++) {
                double value = random.nextLong(-WHOLE_MAX, WHOLE_MAX) >> random.nextInt(57);
                double fraction = value / (1 << random.nextInt(7));
                if (Math.abs(fraction) > 0.001 && new BigDecimal(fraction).precision() <= 15) value = fraction;
                if (redis.version().isFollowed() && random.nextBoolean()) value = any(random);
                redis.run("ZADD", "key", Double.toString(value), "member");
                var score = (Reply.Bulk) redis.run("ZSCORE", "key", "member");
                assertThat(RealText.of(value)).isEqualTo(new String(score.bytes(), StandardCharsets.US_ASCII));
            }
        }
    }

    /// A short decimal, a power of two, or any bits.
    private static double any(SplittableRandom random) {
        return switch (random.nextInt(5)) {
            case 0, 1 ->
                Double.parseDouble(random.nextInt(1, 1 << random.nextInt(1, 31)) + "e" + random.nextInt(-30, 30));
            case 2 -> Math.scalb(1.0, random.nextInt(-1074, 1024));
            default -> Double.longBitsToDouble(random.nextLong(1, Double.doubleToLongBits(Double.MAX_VALUE)));
        };
    }

    @Test
    void aWrittenNumberIsReadAsTheSameNumber() {
        var random = new SplittableRandom(2);
        for (int i = 0; i < 200_000; i++) {
            double value = Double.longBitsToDouble(random.nextLong());
            if (!Double.isFinite(value)) continue;
            assertThat(Double.parseDouble(RealText.of(value))).isEqualTo(value);
        }
    }
}
