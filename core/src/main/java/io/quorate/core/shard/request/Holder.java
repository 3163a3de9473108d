package io.quorate.core.shard.request;

/// A feature that keeps something for a request across its waits, such as a place or locks. It registers with
/// [Request#heldBy].
public interface Holder {
    /// Frees all that the request has or waits for.
    void free(Request request);
}
