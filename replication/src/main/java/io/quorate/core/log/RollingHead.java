package io.quorate.core.log;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Optional;

/// The beginning of the bytes of each chunk of a rolling snapshot. Write sets follow it.
///
/// @param isFirst whether the chunk replaces all that was received, because its sender could not go on from there
/// @param isUrgent whether the log grows so fast that the snapshot is to be installed without delay
/// @param mark the place behind the chunk
/// @param whole the coverage of the complete snapshot; in the last chunk only
public record RollingHead(boolean isFirst, boolean isUrgent, RollingMark mark, Optional<Coverage> whole) {
    public void encode(ByteSink sink) {
        sink.putByte(isFirst ? 1 : 0);
        sink.putByte(isUrgent ? 1 : 0);
        sink.putSized(mark.encode());
        whole.ifPresent(coverage -> coverage.encode(sink));
    }

    public static RollingHead decode(ByteSource source) {
        boolean isFirst = source.getByte() != 0;
        boolean isUrgent = source.getByte() != 0;
        RollingMark mark = RollingMark.decode(source.getSized());
        return new RollingHead(
                isFirst, isUrgent, mark, mark.isComplete() ? Optional.of(Coverage.decode(source)) : Optional.empty());
    }

    public static RollingHead of(SnapshotChunk chunk) {
        return decode(new ByteSource(chunk.bytes()));
    }

    /// A snapshot as it is known after this chunk. Until the last chunk, its coverage is an estimate.
    public Snapshot revise(Snapshot offered) {
        return new Snapshot(offered.id(), whole.orElse(offered.coverage()));
    }
}
