package io.quorate.core.command.string;

import io.quorate.core.collection.Blocks;
import io.quorate.core.collection.Overwriting;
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

    /// The result for some [resident][Blocks#resident] values. Shorter values end with zeros.
    Overwriting.Pieces on(List<Blocks> values, int pieceBytes) {
        byte[] first = new byte[pieceBytes];
        byte[] value = new byte[pieceBytes];
        byte[] others = new byte[compareTo(ONE) >= 0 ? pieceBytes : 0]; // for ONE, the bits that several values have
        return from -> {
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
            return first;
        };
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
