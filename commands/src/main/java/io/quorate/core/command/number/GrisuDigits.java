package io.quorate.core.command.number;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.IntStream;

/// The decimal digits of a double, as the algorithm Grisu2 finds them.
///
/// The digits always give the same double back, but for about one double in a thousand they are not the fewest that do.
/// Redis uses Grisu2, so `Double.toString`, which always finds the fewest, would differ from Redis for those.
///
/// All numbers of 64 bits here are unsigned.
///
/// @see <a href="https://doi.org/10.1145/1806596.1806623">Loitsch 2010, section 6</a>
final class GrisuDigits {
    private static final int FRACTION_BITS = 52;
    private static final long HIDDEN_BIT = 1L << FRACTION_BITS;
    /// The binary exponent of the last bit of the smallest doubles.
    private static final int EXPONENT_MIN = -1074;

    /// Bounds for the bits behind the point of a scaled number: its whole part fits into 32 bits, and its fraction
    /// can be multiplied by ten.
    private static final int POINT_MIN = 32;

    private static final int POINT_MAX = 60;

    /// Every eighth power of ten from 10^-348 on brings any double within those bounds.
    private static final int POWER_FIRST = -348;

    private static final int POWER_STEP = 8;
    private static final int POWER_COUNT = 87;
    private static final List<Power> POWERS = IntStream.range(0, POWER_COUNT)
            .mapToObj(index -> Power.of(POWER_FIRST + index * POWER_STEP))
            .toList();

    /// Ten to the power of `decimal`, rounded to `bits` times two to the power of `binary`.
    private record Power(int decimal, long bits, int binary) {
        static Power of(int decimal) {
            BigInteger whole = BigInteger.TEN.pow(Math.abs(decimal));
            int binary = (decimal < 0 ? 1 - whole.bitLength() : whole.bitLength()) - Long.SIZE;
            var two = new BigDecimal(BigInteger.TWO.pow(Math.abs(binary)));
            BigDecimal ten = BigDecimal.ONE.scaleByPowerOfTen(decimal);
            BigDecimal bits = binary < 0 ? ten.multiply(two) : ten.divide(two);
            return new Power(
                    decimal,
                    bits.setScale(0, RoundingMode.HALF_UP).toBigInteger().longValue(),
                    binary);
        }

        /// The upper half of the product, rounded.
        long times(long factor) {
            return Math.unsignedMultiplyHigh(bits, factor) + (bits * factor >>> (Long.SIZE - 1));
        }
    }

    /// A number times ten to the power of `exponent`.
    ///
    /// @param number may end in zeros
    record Digits(long number, int exponent) {}

    private GrisuDigits() {}

    /// @param value positive and finite
    static Digits of(double value) {
        long raw = Double.doubleToRawLongBits(value);
        int biased = (int) (raw >>> FRACTION_BITS);
        long bits = biased == 0 ? raw : raw & (HIDDEN_BIT - 1) | HIDDEN_BIT;
        int shift = Long.numberOfLeadingZeros(bits);
        int exponent = EXPONENT_MIN + Math.max(0, biased - 1) - shift;
        // Any number between the midpoints to the neighbouring doubles is read as the value. Below a power of two the
        // neighbour is half as far away.
        long halfGap = 1L << (shift - 1);
        long middle = bits << shift;
        long lowest = middle - (bits == HIDDEN_BIT ? halfGap / 2 : halfGap);
        Power power = powerFor(exponent);
        // Each product may be wrong by one, so the interval is narrowed by one at both ends.
        long upper = power.times(middle + halfGap) - 1;
        long width = upper - (power.times(lowest) + 1);
        return within(upper, width, upper - power.times(middle), point(exponent, power), -power.decimal());
    }

    private static int point(int exponent, Power power) {
        return -(exponent + power.binary() + Long.SIZE);
    }

    /// Two powers may fit, and give different digits: the search starts where that of Redis starts.
    private static Power powerFor(int exponent) {
        int index = ((int) (-(exponent + POWER_COUNT) * 0.30102999566398114) - POWER_FIRST) / POWER_STEP;
        while (point(exponent, POWERS.get(index)) > POINT_MAX) index++;
        while (point(exponent, POWERS.get(index)) < POINT_MIN) index--;
        return POWERS.get(index);
    }

    /// Takes digits of the interval's upper end until the rest is within the interval.
    ///
    /// @param distance from the value up to `upper`
    /// @param point number of bits behind the point, in all three numbers
    /// @param exponent the decimal exponent of the three numbers
    private static Digits within(long upper, long width, long distance, int point, int exponent) {
        long one = 1L << point;
        long digits = upper >>> point;
        long rest = upper & (one - 1);
        int scale = -9;
        for (long unit = 1_000_000_000; unit > 0; unit /= 10, scale++) {
            long left = (digits % unit << point) + rest;
            if (!isBelow(width, left)) {
                return new Digits(nearest(digits / unit, left, unit << point, width, distance), exponent - scale);
            }
        }
        for (; ; scale++) {
            rest *= 10;
            width *= 10;
            distance *= 10;
            digits = digits * 10 + (rest >>> point);
            rest &= one - 1;
            if (isBelow(rest, width)) return new Digits(nearest(digits, rest, one, width, distance), exponent - scale);
        }
    }

    /// Lowers the last digit as long as that stays within the interval and comes nearer to the value.
    ///
    /// @param rest from the digits up to the interval's upper end
    /// @param unit the worth of the last digit
    private static long nearest(long digits, long rest, long unit, long width, long distance) {
        while (isBelow(rest, distance)
                && !isBelow(width - rest, unit)
                && (isBelow(rest + unit, distance) || isBelow(rest + unit - distance, distance - rest))) {
            digits--;
            rest += unit;
        }
        return digits;
    }

    private static boolean isBelow(long one, long other) {
        return Long.compareUnsigned(one, other) < 0;
    }
}
