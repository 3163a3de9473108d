package io.quorate.core.control;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// A process that introduces itself to the cluster.
public record Newcomer(ProcessId process, Description description) {
    /// Smallest encoding of a newcomer.
    static final int BYTES_MIN = 15;

    /// See [Description#running].
    public Newcomer running(int shardCount) {
        return new Newcomer(process, description.running(shardCount));
    }

    void encode(ByteSink sink) {
        process.encode(sink);
        description.encode(sink);
    }

    static Newcomer decode(ByteSource source) {
        return new Newcomer(ProcessId.decode(source), Description.decode(source));
    }
}
