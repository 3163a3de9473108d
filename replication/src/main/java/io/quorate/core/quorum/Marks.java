package io.quorate.core.quorum;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// Hybrid times, and the version of the replica sets, that a copy keeps for good. All only grow.
///
/// Invariant: the highest `stable` of all copies <= their lowest `clean`.
///
/// @param floor every later stamp of this node is above it; above 0 once the copy takes part
/// @param clean the rows of this copy lack no removal that is stamped at or below it
/// @param fence rows from a copy with a lower `clean` are refused
/// @param stable removals stamped at or below it are forgotten
/// @param version requests with an older version of the replica sets are refused: a new replica relies on it
public record Marks(long floor, long clean, long fence, long stable, long version) {
    /// The marks of an empty copy that does not take part yet.
    public static final Marks NONE = new Marks(0, 0, 0, 0, 0);

    /// The marks with which a new copy begins.
    ///
    /// The fence is as high as the removals that any other copy may have forgotten: all copies are that clean.
    static Marks of(Marks theirs) {
        return new Marks(Math.max(1, theirs.floor), theirs.clean, theirs.clean, theirs.stable, 0);
    }

    Marks withFloor(long time) {
        return new Marks(Math.max(floor, time), clean, fence, stable, version);
    }

    Marks withClean(long time) {
        return new Marks(floor, Math.max(clean, time), fence, stable, version);
    }

    Marks withStable(long time) {
        return new Marks(floor, clean, Math.max(fence, time), Math.max(stable, time), version);
    }

    Marks withVersion(long newer) {
        return new Marks(floor, clean, fence, stable, Math.max(version, newer));
    }

    /// Appends the encoded marks to a sink.
    public void encode(ByteSink sink) {
        sink.putLong(floor);
        sink.putLong(clean);
        sink.putLong(fence);
        sink.putLong(stable);
        sink.putLong(version);
    }

    /// Decodes what [#encode] wrote.
    public static Marks decode(ByteSource source) {
        return new Marks(source.getLong(), source.getLong(), source.getLong(), source.getLong(), source.getLong());
    }
}
