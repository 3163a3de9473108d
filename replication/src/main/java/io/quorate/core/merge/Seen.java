package io.quorate.core.merge;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;

/// The earlier writes to a row that a write has replaced knowingly: for each writer the newest one.
///
/// A writer's copy holds all that it has written, so its earlier writes to the row count as well. Only the newest
/// writers are kept, so that this does not grow with every restart.
final class Seen {
    static final int WRITERS_MAX = 8;
    static final Seen NONE = new Seen(new Stamp[0]);

    /// Ascending by writer.
    private final Stamp[] newest;

    private Seen(Stamp[] newest) {
        this.newest = newest;
    }

    int size() {
        return newest.length;
    }

    /// True if a write is among those that were seen.
    ///
    /// @param origin the first stamp that the write got
    boolean has(Stamp origin) {
        for (Stamp stamp : newest) {
            if (stamp.writer().equals(origin.writer())) return stamp.time() >= origin.time();
        }
        return false;
    }

    /// A copy with one more write.
    Seen and(Stamp origin) {
        return has(origin) ? this : and(new Seen(new Stamp[] {origin}));
    }

    /// The writes that either has, at most [#WRITERS_MAX] of them.
    ///
    /// @return this object itself if the other one adds nothing
    Seen and(Seen other) {
        boolean isMore = false;
        for (Stamp stamp : other.newest) isMore |= !has(stamp);
        if (!isMore) return this;
        var all = new Stamp[newest.length + other.newest.length];
        int count = 0;
        int own = 0;
        int its = 0;
        while (own < newest.length || its < other.newest.length) {
            int order;
            if (own == newest.length) order = 1;
            else if (its == other.newest.length) order = -1;
            else order = Stamp.order(newest[own].writer(), other.newest[its].writer());
            if (order < 0) {
                all[count++] = newest[own++];
            } else if (order > 0) {
                all[count++] = other.newest[its++];
            } else {
                Stamp first = newest[own++];
                Stamp second = other.newest[its++];
                all[count++] = first.time() >= second.time() ? first : second;
            }
        }
        return bounded(all, count);
    }

    /// Drops the oldest writers if there are too many.
    private static Seen bounded(Stamp[] all, int count) {
        int left = count;
        while (left > WRITERS_MAX) {
            int oldest = 0;
            for (int i = 1; i < left; i++) if (all[i].compareTo(all[oldest]) < 0) oldest = i;
            System.arraycopy(all, oldest + 1, all, oldest, --left - oldest);
        }
        return new Seen(Arrays.copyOf(all, left));
    }

    void encode(ByteSink sink) {
        sink.putVarint(newest.length);
        for (Stamp stamp : newest) stamp.encode(sink);
    }

    static Seen decode(ByteSource source) {
        var newest = new Stamp[source.getCount(Stamp.BYTES_MIN)];
        for (int i = 0; i < newest.length; i++) {
            newest[i] = Stamp.decode(source);
            if (i > 0 && Stamp.order(newest[i - 1].writer(), newest[i].writer()) >= 0) {
                throw new MalformedException("writers out of order");
            }
        }
        return newest.length == 0 ? NONE : new Seen(newest);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Seen seen && Arrays.equals(newest, seen.newest);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(newest);
    }
}
