package io.quorate.core.control;

/// Carries the reason of a refused change to [Metadata#apply], which returns it as a value.
final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String reason;

    RefusedException(String reason) {
        super(reason, null, false, false);
        this.reason = reason;
    }

    /// The problem, the value, the bound and a way out.
    String reason() {
        return reason;
    }

    static void unless(boolean isAllowed, String reason) {
        if (!isAllowed) throw new RefusedException(reason);
    }
}
