package io.quorate.core.commitlog;

import io.quorate.core.wire.ByteSink;

/// The payload of a record, encoded directly into the current batch.
@FunctionalInterface
public interface Payload {
    /// Appends the payload to a sink, which already contains other data.
    void encode(ByteSink sink);
}
