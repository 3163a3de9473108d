package io.quorate.core.command.geo;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class DegreesTest {
    @Test
    void theTextIsThatOfTheExactValue() {
        var random = new SplittableRandom(1);
        DoubleStream drawn = DoubleStream.generate(() -> random.nextInt(3) == 0
                        ? random.nextInt(1, 1 << 20) * 0x1p-18 // every second one lies between two roundings
                        : Math.pow(10, random.nextDouble(-6, 2.25)))
                .limit(20_000);
        DoubleStream.concat(DoubleStream.of(180, 1, 1e-6, Math.nextDown(1.0), Math.nextDown(180.0)), drawn)
                .flatMap(size -> DoubleStream.of(size, -size))
                .forEach(degrees -> assertThat(Degrees.text(degrees))
                        .isEqualTo(new BigDecimal(degrees)
                                .setScale(17, RoundingMode.HALF_EVEN)
                                .stripTrailingZeros()
                                .toPlainString()));
    }
}
