package io.quorate.core.log;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// Names one view of one process. Chunks with the same name fit together, no matter which node asks for them, and when.
///
/// @param sender the process that opened the view
/// @param number counts the views of its replica, from 1; 0 for a rolling snapshot, which has no lasting view
public record SnapshotId(ProcessId sender, long number) {
    static SnapshotId rolling(ProcessId sender) {
        return new SnapshotId(sender, 0);
    }

    /// True if the chunks follow the writes: see [RollingMark].
    public boolean isRolling() {
        return number == 0;
    }

    /// True if the chunks of both fit together. Those of rolling snapshots do, whoever sends them.
    boolean fits(SnapshotId other) {
        return equals(other) || isRolling() && other.isRolling();
    }

    /// Appends the encoded name to a sink.
    public void encode(ByteSink sink) {
        sender.encode(sink);
        sink.putVarint(number);
    }

    /// Reads what [#encode] wrote.
    public static SnapshotId decode(ByteSource source) {
        return new SnapshotId(ProcessId.decode(source), source.getVarint());
    }

    @Override
    public String toString() {
        return sender + "/" + number;
    }
}
