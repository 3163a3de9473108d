package io.quorate.core.merge;

/// A write would exceed a limit of its cell. The message names the limit; the cell is unchanged.
///
/// Has no stack trace: it is a refusal that the client sees, not a bug.
public final class LimitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    LimitException(String message) {
        super(message, null, false, false);
    }
}
