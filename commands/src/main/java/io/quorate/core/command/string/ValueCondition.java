package io.quorate.core.command.string;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.store.Head;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// A condition on the value of a string, by the value itself or by its digest.
record ValueCondition(Kind kind, byte[] operand) {
    /// Named as the options are.
    enum Kind {
        IFEQ,
        IFNE,
        IFDEQ,
        IFDNE;

        /// The kind that a word names; null if there is none.
        static @Nullable Kind of(byte[] word) {
            for (Kind kind : values()) if (Execution.says(word, kind.name())) return kind;
            return null;
        }
    }

    private static final int DIGEST_DIGITS = 16;

    static String digestOf(Head string) {
        return HexFormat.of().toHexDigits(Xxh3.of(string.row(), string.valueOffset()));
    }

    /// @param whole the key's whole value; null if there is no such key
    /// @throws Refusal if the value is no string, or the operand no digest
    boolean holds(@Nullable Head whole) {
        boolean wantsEqual = kind == Kind.IFEQ || kind == Kind.IFDEQ;
        if (whole == null) return !wantsEqual;
        if (whole.type() != Head.STRING) throw new Refusal(Errors.WRONG_TYPE);
        if (kind == Kind.IFEQ || kind == Kind.IFNE) {
            byte[] row = whole.row();
            return wantsEqual == Arrays.equals(row, whole.valueOffset(), row.length, operand, 0, operand.length);
        }
        if (operand.length != DIGEST_DIGITS) throw new Refusal("ERR must be exactly 16 hexadecimal characters");
        return wantsEqual == digestOf(whole).equalsIgnoreCase(new String(operand, StandardCharsets.ISO_8859_1));
    }
}
