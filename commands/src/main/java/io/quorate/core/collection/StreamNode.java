package io.quorate.core.collection;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// A run of a stream's entries that is counted, so that it can be removed without being read. As large as a node of
/// Redis, because `XTRIM` with `~` removes whole ones.
///
/// @param first id of the first entry that was added; unchanged if that entry is removed
/// @param last id of the last entry that was added; if ids return, of the last entry that is left then
/// @param count number of entries
/// @param removedCount number of entries that were removed
/// @param bytes of the entries
record StreamNode(StreamId first, StreamId last, long count, long removedCount, long bytes) {
    /// Redis's `stream-node-max-entries`.
    static final int COUNT_MAX = 100;
    /// Redis's `stream-node-max-bytes`.
    static final int BYTES_MAX = 4_096;

    /// The last node of a stream without entries.
    static final StreamNode NONE = new StreamNode(StreamId.MIN, StreamId.MIN, 0, 0, 0);

    /// True if another entry begins a new node.
    ///
    /// @param moreBytes size of that entry
    /// @param countMax most entries in a node, removed ones included
    /// @param bytesMax most bytes in a node
    boolean isFullFor(int moreBytes, long countMax, long bytesMax) {
        return count + removedCount >= countMax || bytes + moreBytes >= bytesMax;
    }

    StreamNode with(StreamId id, int moreBytes) {
        if (count == 0) return new StreamNode(id, id, 1, 0, moreBytes);
        return new StreamNode(first, id, count + 1, removedCount, bytes + moreBytes);
    }

    StreamNode without(long fewer, long fewerBytes) {
        return fewer == count
                ? NONE
                : new StreamNode(first, last, count - fewer, removedCount + fewer, bytes - fewerBytes);
    }

    /// @param id that of the last entry
    StreamNode endingAt(StreamId id) {
        return new StreamNode(first, id, count, removedCount, bytes);
    }

    /// The value of a closed node's row.
    byte[] encoded() {
        var sink = new ByteSink(32);
        encode(sink);
        return sink.toByteArray();
    }

    static StreamNode of(Element row) {
        return decode(new ByteSource(row.value()));
    }

    void encode(ByteSink sink) {
        first.encode(sink);
        last.encode(sink);
        sink.putVarint(count);
        sink.putVarint(removedCount);
        sink.putVarint(bytes);
    }

    static StreamNode decode(ByteSource source) {
        return new StreamNode(
                StreamId.decode(source),
                StreamId.decode(source),
                source.getVarint(),
                source.getVarint(),
                source.getVarint());
    }
}
