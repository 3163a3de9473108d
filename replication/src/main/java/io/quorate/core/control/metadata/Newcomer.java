package io.quorate.core.control.metadata;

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

    /// The same process with another weight.
    public Newcomer weighing(int weight) {
        return new Newcomer(process, description.weighing(weight));
    }

    /// True if the node is to hold no data.
    public boolean isFrontEnd() {
        return description.weight() == 0;
    }

    /// The same process with a weight of at least 1.
    public Newcomer holdingData() {
        return isFrontEnd() ? weighing(1) : this;
    }

    public void encode(ByteSink sink) {
        process.encode(sink);
        description.encode(sink);
    }

    public static Newcomer decode(ByteSource source) {
        return new Newcomer(ProcessId.decode(source), Description.decode(source));
    }
}
