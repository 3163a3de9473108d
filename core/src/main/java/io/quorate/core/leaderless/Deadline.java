package io.quorate.core.leaderless;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import org.jspecify.annotations.Nullable;

/// The deadline of a key where values merge by type. When it has passed, everything is gone that was written up to it.
///
/// A deadline has a row of its own: a new one for a large set changes one row. Of concurrent deadlines the newest
/// counts.
///
/// `| deadline, milliseconds u64 | newest stamp of the string that it is for u64 |`
///
/// @param millis milliseconds since 1970; 0 for none
/// @param time hybrid time up to which it is for what was written
record Deadline(long millis, long time) {
    static final Deadline NONE = new Deadline(0, 0);

    /// The deadline in a cell.
    static Deadline of(@Nullable Cell cell) {
        if (!(cell instanceof Dotted dotted) || dotted.isRemoved()) return NONE;
        Dotted.Value newest = dotted.live().getFirst();
        var source = new ByteSource(newest.value());
        long millis = source.getLong();
        return new Deadline(millis, Math.max(source.getLong(), newest.stamp().time()));
    }

    /// @param string the key's string; null if there is none. A clock that was ahead may have given it a higher
    ///     stamp than
    ///     the deadline will get
    static byte[] encode(long millis, @Nullable Cell string) {
        var sink = new ByteSink(2 * Long.BYTES);
        sink.putLong(millis);
        sink.putLong(string == null ? 0 : string.newest().time());
        return sink.toByteArray();
    }

    boolean isPast(long now) {
        return millis != 0 && millis < HybridTime.millis(now);
    }

    /// True if a cell is gone at a hybrid time.
    boolean hides(Cell cell, long now) {
        long written = cell.newest().time();
        return isPast(now) && (HybridTime.millis(written) <= millis || written <= time);
    }
}
