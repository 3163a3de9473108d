package io.quorate.core.shard.request;

import java.util.List;

/// Neighbouring requests of a connection that share one transaction. One [Request] stands for all of them.
public interface Sharing {
    /// The commands that run, in order.
    List<Invocation> parts();

    /// True if the transaction waits for keys that others hold. Every other refusal ends it at once.
    boolean queues();

    /// Takes the reply of the transaction, or its refusal.
    void answer(PendingReply reply);
}
