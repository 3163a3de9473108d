package io.quorate.core.node.host;

import io.quorate.core.quorum.FillPace;
import io.quorate.core.table.LoadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/// The leaderless replicas that this node fills. They ask for their rows, so their bytes count against this node's
/// [Bandwidth], and not against the sender's.
public final class Fills {
    /// Nobody knows the size of such a replica ahead. It pauses unless the disk has room for its next so many bytes.
    private static final long AHEAD_BYTES = 64L << 20;

    /// Rows need room in the log, in the store, and for a compaction.
    private static final int COPIES = 3;

    private static final long ROOM_LOOK_NANOS = 1_000_000_000;

    private final LongSupplier nowNanos;
    private final Bandwidth bandwidth;
    private final List<Fill> underWay = new ArrayList<>();
    private LongSupplier freeBytes = () -> Long.MAX_VALUE;

    Fills(LongSupplier nowNanos, Bandwidth bandwidth) {
        this.nowNanos = nowNanos;
        this.bandwidth = bandwidth;
    }

    /// Sets the source of the bytes that are free on this node's disk.
    public void follow(LongSupplier room) {
        freeBytes = room;
    }

    /// The pace of one replica, until it is [closed][Fill#close].
    public Fill of(int partition, BiConsumer<Long, Runnable> schedule) {
        return new Fill(partition, schedule);
    }

    public List<LoadReport.Transfer> transfers() {
        return underWay.stream().map(Fill::transfer).toList();
    }

    /// See [#of].
    public final class Fill implements FillPace {
        private final int partition;
        private final BiConsumer<Long, Runnable> schedule;
        private long beganNanos;
        private long takenBytes;
        private long leftBytes;
        private boolean isClosed;
        private boolean isWaiting;

        private Fill(int partition, BiConsumer<Long, Runnable> schedule) {
            this.partition = partition;
            this.schedule = schedule;
        }

        @Override
        public void took(long bytes, double share, Runnable then) {
            if (!isClosed && !underWay.contains(this)) {
                underWay.add(this);
                beganNanos = nowNanos.getAsLong();
                takenBytes = 0;
            }
            takenBytes += bytes;
            leftBytes = (long) ((double) takenBytes * (1 - share) / share);
            bandwidth.sent(bytes);
            goOn(then);
        }

        private void goOn(Runnable then) {
            if (isClosed) return;
            long nanos = hasRoom() ? bandwidth.waitNanos() : ROOM_LOOK_NANOS;
            isWaiting = nanos > 0;
            if (nanos == 0) then.run();
            else schedule.accept(nanos, () -> goOn(then));
        }

        @Override
        public boolean isWaiting() {
            return isWaiting;
        }

        private boolean hasRoom() {
            return freeBytes.getAsLong() >= COPIES * Math.min(leftBytes, AHEAD_BYTES);
        }

        private LoadReport.Transfer transfer() {
            long nanos = hasRoom() ? nowNanos.getAsLong() - beganNanos : -1;
            return new LoadReport.Transfer("replica", partition, takenBytes, takenBytes + leftBytes, nanos);
        }

        @Override
        public void end() {
            underWay.remove(this);
        }

        /// The replica has been dropped.
        public void close() {
            isClosed = true;
            end();
        }
    }
}
