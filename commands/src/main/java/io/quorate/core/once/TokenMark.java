package io.quorate.core.once;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;

/// The mark `~~index~` in front of a token that lies only with its request's first key.
///
/// Such a token stays behind when the key's prefix passes to other partitions without keys. So the mark names an index
/// of the metadata, and a node applies a request under a new token only if
///
///     index of the prefix's last change <= mark <= index of the tables that the node knows
///
/// A node that applies the request thus knows of no pending hand-over of the prefix. Every later hand-over has an index
/// above the mark, so the next owner refuses a retry. That holds for any number that a client chooses.
public final class TokenMark {
    /// In place of the mark of a token that has none.
    public static final long NONE = -1;

    private static final byte SIGN = '~';
    private static final int DIGITS_AT = 2;

    /// More digits might not fit into a `long`.
    private static final int DIGITS_MAX = 18;

    private TokenMark() {}

    /// The index in a token's mark, or [#NONE].
    public static long of(byte[] token) {
        if (!beginsWithSigns(token)) return NONE;
        long index = 0;
        for (int at = DIGITS_AT; at < token.length && at <= DIGITS_AT + DIGITS_MAX; at++) {
            if (token[at] == SIGN && at > DIGITS_AT) return index;
            if (token[at] < '0' || token[at] > '9') return NONE;
            index = 10 * index + (token[at] - '0');
        }
        return NONE;
    }

    /// True for the token `~~`, with which a client asks for the present mark.
    public static boolean isQuestion(byte[] token) {
        return token.length == DIGITS_AT && beginsWithSigns(token);
    }

    private static boolean beginsWithSigns(byte[] token) {
        return token.length >= DIGITS_AT && token[0] == SIGN && token[1] == SIGN;
    }

    /// The refusal that gives a client the present mark. It names the token, so that no script can imitate it.
    public static Refusal renewal(long index, byte[] token) {
        return new Refusal("NEWMARK ~~" + index + "~ is the present mark of ONCE: this attempt with the token '"
                + Errors.quoted(token) + "' did nothing");
    }
}
