package io.quorate.core.command.string;

import io.quorate.core.collection.Blocks;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import java.util.Arrays;
import java.util.List;

/// The operations of `BITOP`. The later ones are about the bits of the first value and of any of the others.
enum BitOperation {
    NOT,
    AND,
    OR,
    XOR,
    /// Bits that exactly one value has.
    ONE,
    /// In the first only.
    DIFF,
    /// In the others only.
    DIFF1,
    /// In both.
    ANDOR;

    /// Bytes that are combined at a time. They stay in the processor's first cache.
    private static final int PIECE_BYTES = 8 << 10;

    /// @throws Refusal if there is no such operation, or it takes another number of values
    static BitOperation of(byte[] word, int valueCount) {
        for (BitOperation each : values()) {
            if (!Execution.says(word, each.name())) continue;
            if (each == NOT && valueCount != 1)
                throw new Refusal("ERR BITOP NOT must be called with a single source key.");
            if (each.compareTo(DIFF) >= 0 && valueCount < 2) {
                throw new Refusal("ERR BITOP " + each + " must be called with at least two source keys.");
            }
            return each;
        }
        throw new Refusal(Errors.SYNTAX);
    }

    /// Writes the result into an array from an index to its end. Shorter values end with zeros.
    void apply(List<Blocks> values, byte[] into, int at) {
        int length = into.length - at;
        byte[] first = new byte[Math.min(length, PIECE_BYTES)];
        byte[] value = new byte[first.length];
        byte[] others = new byte[compareTo(ONE) >= 0 ? first.length : 0]; // for ONE, the bits that several values have
        for (int from = 0; from < length; from += first.length) {
            values.getFirst().copy(from, first);
            Arrays.fill(others, (byte) 0);
            for (Blocks each : values.subList(1, values.size())) {
                if (each.length() > from) {
                    each.copy(from, value);
                    add(value, first, others);
                } else if (this == AND) {
                    Arrays.fill(first, (byte) 0);
                    break;
                }
            }
            switch (this) {
                case AND, OR, XOR -> {}
                case NOT -> invert(first);
                case ONE, DIFF -> and(first, invert(others));
                case DIFF1 -> and(invert(first), others);
                case ANDOR -> and(first, others);
            }
            System.arraycopy(first, 0, into, at + from, Math.min(first.length, length - from));
        }
    }

    /// Each loop has a single operation, so that the compiler turns it into vector instructions.
    private void add(byte[] value, byte[] first, byte[] others) {
        switch (this) {
            case AND -> and(first, value);
            case OR -> or(first, value);
            case XOR -> {
                for (int i = 0; i < value.length; i++) first[i] ^= value[i];
            }
            case ONE -> {
                for (int i = 0; i < value.length; i++) others[i] |= (byte) (first[i] & value[i]);
                or(first, value);
            }
            case NOT, DIFF, DIFF1, ANDOR -> or(others, value);
        }
    }

    private static void and(byte[] bits, byte[] value) {
        for (int i = 0; i < value.length; i++) bits[i] &= value[i];
    }

    private static void or(byte[] bits, byte[] value) {
        for (int i = 0; i < value.length; i++) bits[i] |= value[i];
    }

    private static byte[] invert(byte[] bits) {
        for (int i = 0; i < bits.length; i++) bits[i] = (byte) ~bits[i];
        return bits;
    }
}
