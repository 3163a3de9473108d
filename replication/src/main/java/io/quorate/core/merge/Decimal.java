package io.quorate.core.merge;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.math.BigDecimal;
import java.math.BigInteger;

/// Exact decimal numbers of bounded length, in one form each: no trailing zeros after the point, no exponent.
///
/// `| scale * 2 | signed varint |`, or `| scale * 2 + 1 | length | two's complement |` if the digits exceed 64 bits.
final class Decimal {
    /// Most digits of a number.
    static final int DIGITS_MAX = 100;
    /// Most digits after the point. Redis prints 17.
    static final int FRACTION_DIGITS_MAX = 40;

    private static final int LONG_BITS = 63;

    private Decimal() {}

    /// A number in its one form.
    ///
    /// @throws LimitException if it has too many digits
    static BigDecimal of(BigDecimal number) {
        if (number.scale() == 0 && number.precision() <= DIGITS_MAX) return number;
        BigDecimal exact = number.signum() == 0 ? BigDecimal.ZERO : number.stripTrailingZeros();
        int integerDigits = exact.precision() - exact.scale();
        if (exact.scale() > FRACTION_DIGITS_MAX || Math.max(integerDigits, exact.precision()) > DIGITS_MAX) {
            throw new LimitException(
                    "a sum has at most " + DIGITS_MAX + " digits, " + FRACTION_DIGITS_MAX + " of them after the point");
        }
        return exact.scale() < 0 ? exact.setScale(0) : exact;
    }

    static void encode(ByteSink sink, BigDecimal number) {
        BigInteger digits = number.unscaledValue();
        if (digits.bitLength() <= LONG_BITS) {
            sink.putVarint(number.scale() * 2L);
            sink.putSignedVarint(digits.longValue());
        } else {
            sink.putVarint(number.scale() * 2L + 1);
            sink.putSized(digits.toByteArray());
        }
    }

    static BigDecimal decode(ByteSource source) {
        long head = source.getVarint();
        if (head < 0 || head / 2 > FRACTION_DIGITS_MAX) throw new MalformedException("a sum's scale of " + head / 2);
        int scale = (int) (head / 2);
        if (head % 2 == 0) return BigDecimal.valueOf(source.getSignedVarint(), scale);
        byte[] digits = source.getSized();
        if (digits.length == 0 || digits.length > DIGITS_MAX)
            throw new MalformedException("a sum of " + digits.length + " bytes");
        return new BigDecimal(new BigInteger(digits), scale);
    }
}
