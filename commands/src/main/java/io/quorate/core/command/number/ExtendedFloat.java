package io.quorate.core.command.number;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An 80-bit floating point number, C's `long double` on x86, as Redis uses it in `INCRBYFLOAT`: parsed, added and
/// printed in the same way.
///
/// Exact values are rounded to 64 significant bits, to the nearest number, ties to even.
///
/// @see <a href="https://en.wikipedia.org/wiki/Extended_precision#x86_extended_precision_format">x86 extended
///     precision format</a>
public final class ExtendedFloat {
    public static final ExtendedFloat ZERO = new ExtendedFloat(BigInteger.ZERO, 0);
    /// Infinity of either sign: the sign affects nothing that is read or stored.
    private static final ExtendedFloat INFINITE = new ExtendedFloat(null, 0);

    private static final int SIGNIFICANT_BITS = 64;
    /// Exponent of the lowest bit of the smallest number.
    private static final int EXPONENT_MIN = -16_445;
    /// Exponent of the first power of two that is too large.
    private static final int EXPONENT_MAX = 16_384;
    /// Beyond these decimal exponents a number is infinite or zero, whatever its digits, and is not computed.
    private static final int DECIMAL_EXPONENT_MAX = 4_940;

    private static final int DECIMAL_EXPONENT_MIN = -4_960;
    /// Longest text that Redis reads as a number, bytes.
    private static final int TEXT_BYTES_MAX = 5 * 1024 - 1;
    /// Digits after the point that Redis prints.
    private static final int FRACTION_DIGITS = 17;

    /// The powers of ten that usual numbers need.
    private static final List<BigInteger> POWERS =
            IntStream.range(0, 40).mapToObj(BigInteger.TEN::pow).toList();

    private static final Pattern DECIMAL = Pattern.compile("([+-]?)(\\d*)(?:\\.(\\d*))?(?:[eE]([+-]?\\d+))?");
    private static final Pattern HEXADECIMAL =
            Pattern.compile("([+-]?)0[xX]([0-9a-fA-F]*)(?:\\.([0-9a-fA-F]*))?(?:[pP]([+-]?\\d+))?");
    private static final Pattern INFINITY = Pattern.compile("[+-]?inf(?:inity)?", Pattern.CASE_INSENSITIVE);

    private static final List<ExtendedFloat> DIGITS = IntStream.range(0, 10)
            .mapToObj(digit -> rounded(BigInteger.valueOf(digit), 0))
            .toList();

    /// The value is `significand * 2^exponent`. Null if it is infinite.
    private final @Nullable BigInteger significand;

    private final int exponent;

    private ExtendedFloat(@Nullable BigInteger significand, int exponent) {
        this.significand = significand;
        this.exponent = exponent;
    }

    /// Parses all that C's `strtold` parses: decimal, hexadecimal and infinite numbers.
    ///
    /// @throws Refusal if the text is not a number, or the number is too large, or so small that it would round to
    ///     zero
    public static ExtendedFloat parse(byte[] text) {
        if (text.length == 0 || text.length > TEXT_BYTES_MAX) throw new Refusal(Errors.NOT_A_FLOAT);
        if (text.length == 1 && Character.isDigit(text[0])) return DIGITS.get(text[0] - '0'); // most time-outs
        String string = new String(text, StandardCharsets.ISO_8859_1);

        Matcher decimal = DECIMAL.matcher(string);
        if (decimal.matches()) return parse(decimal, 10);
        Matcher hexadecimal = HEXADECIMAL.matcher(string);
        if (hexadecimal.matches()) return parse(hexadecimal, 16);
        if (INFINITY.matcher(string).matches()) return INFINITE;
        throw new Refusal(Errors.NOT_A_FLOAT);
    }

    private static ExtendedFloat parse(Matcher parts, int radix) {
        String fraction = parts.group(3) == null ? "" : parts.group(3);
        String digits = parts.group(2) + fraction;
        if (digits.isEmpty()) throw new Refusal(Errors.NOT_A_FLOAT);
        var unscaled = new BigInteger(digits, radix);
        if (unscaled.signum() == 0) return ZERO;
        if ("-".equals(parts.group(1))) unscaled = unscaled.negate();
        int exponent = exponent(parts.group(4));
        ExtendedFloat parsed = radix == 10
                ? ofDecimal(unscaled, exponent - fraction.length())
                : rounded(unscaled, exponent - 4 * fraction.length());
        // A number that is not zero but would round to zero or infinity is out of range.
        if (parsed.significand == null || parsed.significand.signum() == 0) throw new Refusal(Errors.NOT_A_FLOAT);
        return parsed;
    }

    /// An exponent, clamped where a larger one makes no difference: the text has fewer than 2^15 digits.
    private static int exponent(@Nullable String text) {
        if (text == null) return 0;
        return new BigInteger(text)
                .max(BigInteger.valueOf(-1_000_000))
                .min(BigInteger.valueOf(1_000_000))
                .intValue();
    }

    private static ExtendedFloat ofDecimal(BigInteger unscaled, int exponent) {
        int firstDigitExponent = new BigDecimal(unscaled).precision() + exponent - 1;
        if (firstDigitExponent > DECIMAL_EXPONENT_MAX) return INFINITE;
        if (firstDigitExponent < DECIMAL_EXPONENT_MIN) return ZERO;
        if (exponent >= 0) return rounded(unscaled.multiply(tenTo(exponent)), 0);
        BigInteger divisor = tenTo(-exponent);
        // The quotient gets bits beyond the significant ones. Its last bit stands for any remainder, which breaks a
        // tie.
        int shift = Math.max(
                0, SIGNIFICANT_BITS + 2 + divisor.bitLength() - unscaled.abs().bitLength());
        BigInteger[] parts = unscaled.abs().shiftLeft(shift).divideAndRemainder(divisor);
        BigInteger quotient = parts[1].signum() == 0 ? parts[0] : parts[0].setBit(0);
        return rounded(unscaled.signum() < 0 ? quotient.negate() : quotient, -shift);
    }

    private static BigInteger tenTo(int exponent) {
        return exponent < POWERS.size() ? POWERS.get(exponent) : BigInteger.TEN.pow(exponent);
    }

    /// Rounds `exact * 2^exponent` to this format.
    private static ExtendedFloat rounded(BigInteger exact, int exponent) {
        int dropped = Math.max(0, Math.max(exact.abs().bitLength() - SIGNIFICANT_BITS, EXPONENT_MIN - exponent));
        BigInteger kept = nearest(exact, -dropped);
        if (kept.signum() == 0) return ZERO;
        boolean isTooLarge = kept.abs().bitLength() + exponent + dropped > EXPONENT_MAX;
        return isTooLarge ? INFINITE : new ExtendedFloat(kept, exponent + dropped);
    }

    /// The whole number nearest to `exact * 2^exponent`; of two such, the even one.
    private static BigInteger nearest(BigInteger exact, int exponent) {
        BigInteger floor = exact.shiftLeft(exponent);
        int half = -exponent - 1;
        boolean isUp = half >= 0 && exact.testBit(half) && (exact.getLowestSetBit() < half || floor.testBit(0));
        return isUp ? floor.add(BigInteger.ONE) : floor;
    }

    public boolean isFinite() {
        return significand != null;
    }

    /// The least whole number that is not below this one; null if it is infinite.
    public @Nullable BigInteger ceiling() {
        return significand == null
                ? null
                : significand.negate().shiftLeft(exponent).negate();
    }

    /// The rounded product; infinite if this number is, or if the product is too large.
    public ExtendedFloat times(int factor) {
        return significand == null ? INFINITE : rounded(significand.multiply(BigInteger.valueOf(factor)), exponent);
    }

    /// The rounded sum; infinite if an operand is infinite or the sum is too large.
    public ExtendedFloat plus(ExtendedFloat other) {
        if (significand == null || other.significand == null) return INFINITE;
        int lower = Math.min(exponent, other.exponent);
        return rounded(
                significand.shiftLeft(exponent - lower).add(other.significand.shiftLeft(other.exponent - lower)),
                lower);
    }

    /// The number as Redis prints it: 17 digits after the point, without trailing zeros.
    ///
    /// @throws IllegalStateException if it is infinite
    public byte[] toBytes() {
        if (significand == null) throw new IllegalStateException("infinity has no digits");
        BigInteger digits = nearest(significand.multiply(tenTo(FRACTION_DIGITS)), exponent);
        byte[] text = new BigDecimal(digits, FRACTION_DIGITS).toPlainString().getBytes(StandardCharsets.US_ASCII);
        int end = text.length;
        while (text[end - 1] == '0') end--;
        return Arrays.copyOf(text, text[end - 1] == '.' ? end - 1 : end);
    }
}
