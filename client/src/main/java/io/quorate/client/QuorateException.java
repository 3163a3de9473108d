package io.quorate.client;

/// A request failed: the store refused it, or no node answered.
public final class QuorateException extends RuntimeException {
    private final boolean isTransient;

    QuorateException(String message, boolean isTransient) {
        super(message);
        this.isTransient = isTransient;
    }

    /// True if a change feed no longer has the events behind a cursor. Read the table again, from a new cursor.
    public boolean isCursorLost() {
        return String.valueOf(getMessage()).startsWith("CURSORLOST ");
    }

    /// True if the same request may succeed later.
    public boolean isTransient() {
        return isTransient;
    }
}
