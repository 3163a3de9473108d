package io.quorate.core.log;

/// A state that is impossible while all rules hold. The shard stops rather than guess.
public final class ReplicaDamage extends IllegalStateException {
    private static final long serialVersionUID = 1;

    ReplicaDamage(String message) {
        super(message);
    }
}
