package io.quorate.core.log;

/// A state that is impossible while all rules hold. The shard stops rather than guess.
public final class ReplicaDamage extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final boolean isContradiction;

    ReplicaDamage(String message) {
        this(message, false);
    }

    /// @param isContradiction see [#isContradiction()]
    ReplicaDamage(String message, boolean isContradiction) {
        super(message);
        this.isContradiction = isContradiction;
    }

    /// True if another replica contradicts this one. That happens when a node forgets what it has acknowledged.
    public boolean isContradiction() {
        return isContradiction;
    }
}
