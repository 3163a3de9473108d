package io.quorate.core.log;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The place between two chunks of a rolling snapshot. Any replica whose log has the entries behind it can go on.
///
/// Invariant: the receiver has no row from `row` on. Its other rows are those at `newest`, once the entries behind
/// `redone` and up to `newest` are applied to them.
///
/// @param redone offset of the last entry whose writes the receiver has
/// @param newest last entry of the newest state from which rows were read; the three numbers are those of that state
/// @param row key of the next row; empty once all rows were read
/// @param pageBytes bytes of all pages so far, for the report of progress
public record RollingMark(
        long redone, Position newest, long keyCount, long expiringCount, long time, byte[] row, long pageBytes) {
    /// True if the receiver has the whole state at `newest`.
    public boolean isComplete() {
        return row.length == 0 && redone == newest.offset();
    }

    /// True if a replica with this log can send the next chunk.
    public boolean isContinuedBy(ReplicaLog log) {
        return log.base().offset() <= redone && newest.offset() <= log.committed() && log.has(newest);
    }

    public byte[] encode() {
        var sink = new ByteSink(64);
        sink.putVarint(redone);
        newest.encode(sink);
        sink.putLong(keyCount);
        sink.putLong(expiringCount);
        sink.putLong(time);
        sink.putSized(row);
        sink.putVarint(pageBytes);
        return sink.toByteArray();
    }

    public static RollingMark decode(byte[] bytes) {
        var source = new ByteSource(bytes);
        return new RollingMark(
                source.getVarint(),
                Position.decode(source),
                source.getLong(),
                source.getLong(),
                source.getLong(),
                source.getSized(),
                source.getVarint());
    }
}
