package io.quorate.client;

/// The result of a write: one of three, and never another than it claims.
public sealed interface Outcome {
    /// The write took effect, and is as durable as its table requires.
    ///
    /// @param reply of a transaction: a list with the reply or error of each command
    record Applied(Reply reply) implements Outcome {}

    /// Nothing was written and nothing will be: safe to retry.
    ///
    /// @param isTransient true if a retry may succeed, false if the request itself is wrong
    record NotApplied(String reason, boolean isTransient) implements Outcome {}

    /// The write may or may not take effect, now or later: retry only if applying it twice is harmless.
    record Uncertain(String reason) implements Outcome {}

    /// True if a retry may be applied: the write is uncertain, or its refusal is transient.
    default boolean mayPass() {
        return this instanceof Uncertain || this instanceof NotApplied refused && refused.isTransient();
    }

    /// The reply of an applied write.
    ///
    /// @throws QuorateException for the other two outcomes
    default Reply orThrow() {
        if (this instanceof Applied applied) return applied.reply();
        if (this instanceof NotApplied refused) {
            throw new QuorateException("not applied: " + refused.reason(), refused.isTransient());
        }
        throw new QuorateException("uncertain: " + ((Uncertain) this).reason(), false);
    }
}
