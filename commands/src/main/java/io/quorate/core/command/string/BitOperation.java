package io.quorate.core.command.string;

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

    /// @param length of the longest value; the others end with zeros
    byte[] apply(List<byte[]> values, int length) {
        byte[] first = Arrays.copyOf(values.getFirst(), length);
        byte[] others = new byte[compareTo(ONE) >= 0 ? length : 0]; // for ONE, the bits that several values have
        for (byte[] value : values.subList(1, values.size())) {
            if (this == AND) Arrays.fill(first, value.length, length, (byte) 0);
            for (int i = 0; i < value.length; i++) {
                if (this == ONE) others[i] = (byte) (others[i] | first[i] & value[i]);
                switch (this) {
                    case AND -> first[i] &= value[i];
                    case OR, ONE -> first[i] |= value[i];
                    case XOR -> first[i] ^= value[i];
                    case NOT, DIFF, DIFF1, ANDOR -> others[i] |= value[i];
                }
            }
        }
        for (int i = 0; i < length; i++) {
            first[i] = (byte)
                    switch (this) {
                        case AND, OR, XOR -> first[i];
                        case NOT -> ~first[i];
                        case ONE, DIFF -> first[i] & ~others[i];
                        case DIFF1 -> ~first[i] & others[i];
                        case ANDOR -> first[i] & others[i];
                    };
        }
        return first;
    }
}
