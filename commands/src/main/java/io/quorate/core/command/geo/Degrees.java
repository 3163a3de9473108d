package io.quorate.core.command.geo;

/// Prints a coordinate as Redis does: its exact value, rounded half to even at 17 decimals, without zeros at the end.
/// With a `BigDecimal` that takes a third of the time of `GEOPOS`.
final class Degrees {
    private static final int DECIMALS = 17;
    private static final long ONE = Math.powExact(10L, DECIMALS);
    private static final long FIVES = Math.powExact(5L, DECIMALS);
    private static final int FRACTION_BITS = 52;

    private Degrees() {}

    /// @param degrees of a cell's centre, so between 10^-6 and 180 in size
    static String text(double degrees) {
        int scale = FRACTION_BITS - Math.getExponent(degrees);
        long mantissa = (long) Math.scalb(Math.abs(degrees), scale);
        // The size times 10^17 is the mantissa times 5^17, shifted to the right.
        int shift = scale - DECIMALS;
        long low = mantissa * FIVES;
        long units = Math.multiplyHigh(mantissa, FIVES) << Long.SIZE - shift | low >>> shift;
        long rest = low & (1L << shift) - 1;
        if (rest + (units & 1) > 1L << shift - 1) units++;

        String decimals = Long.toString(ONE + Long.remainderUnsigned(units, ONE));
        int end = decimals.length();
        while (decimals.charAt(end - 1) == '0') end--;
        return (degrees < 0 ? "-" : "")
                + Long.divideUnsigned(units, ONE)
                + (end > 1 ? "." : "")
                + decimals.substring(1, end);
    }
}
