package io.quorate.core.control.metadata;

/// Carries the reason of a refused change to [Metadata#apply], which returns it as a value.
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String reason;

    public RefusedException(String reason) {
        super(reason, null, false, false);
        this.reason = reason;
    }

    /// The problem, the value, the bound and a way out.
    public String reason() {
        return reason;
    }

    public static void unless(boolean isAllowed, String reason) {
        if (!isAllowed) throw new RefusedException(reason);
    }
}
