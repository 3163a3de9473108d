package io.quorate.sim.machine;

import io.quorate.core.log.Coverage;
import io.quorate.core.log.Snapshot;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The disk for the states of a node's partitions, beside its commit log; it takes the place of a store. Changes take
/// effect in the order of the calls, each completely or not at all. A change that has taken effect survives everything
/// but the loss of the folder.
public final class SimStateDisk {
    /// A partition's state.
    public record Kept(Coverage coverage, SortedMap<String, String> rows) {
        public static final Kept NOTHING = new Kept(Coverage.NOTHING, Collections.emptySortedMap());
    }

    /// A snapshot that is being received.
    ///
    /// @param after the beginning of its next piece
    public record Receipt(Snapshot snapshot, List<byte[]> pieces, byte[] after) {
        Receipt with(byte[] piece, byte[] next) {
            List<byte[]> more = new ArrayList<>(pieces);
            more.add(piece);
            return new Receipt(snapshot, more, next);
        }
    }

    private final Chance chance;
    private final Trace trace;
    private final long latencyNanosMax;
    private final Map<Integer, Kept> states = new TreeMap<>();
    private final Map<Integer, Receipt> receipts = new TreeMap<>();
    /// Changes that have not taken effect, oldest first.
    private final Deque<Runnable> underWay = new ArrayDeque<>();

    private Life life;
    private long busyUntilNanos;
    /// The newest record of the commit log that is not needed: all records up to it are in the states, or were recorded
    /// again.
    private long flushedLsn;

    public SimStateDisk(Life life, Chance chance, Trace trace) {
        this.life = life;
        this.chance = chance;
        this.trace = trace;
        latencyNanosMax = chance.oneOf(List.of(1_000_000L, 20_000_000L, 300_000_000L));
    }

    /// A new process starts on this disk.
    public void attach(Life newLife) {
        life = newLife;
        busyUntilNanos = 0;
    }

    /// The process has ended: some of its last changes still take effect, and nobody is told.
    public void processEnds() {
        while (!underWay.isEmpty() && chance.oneIn(2)) {
            trace.count("state changed after the process had ended");
            underWay.remove().run();
        }
        underWay.clear();
    }

    // ---- Contents ----

    public Kept state(int partition) {
        return states.getOrDefault(partition, Kept.NOTHING);
    }

    public Optional<Receipt> receipt(int partition) {
        return Optional.ofNullable(receipts.get(partition));
    }

    public long flushedLsn() {
        return flushedLsn;
    }

    // ---- Changes ----

    /// Writes the states of partitions.
    ///
    /// @param then runs once they survive everything
    public void keep(SortedMap<Integer, Kept> newStates, Runnable then) {
        change(() -> states.putAll(newStates), then);
    }

    public void noteFlushed(long lsn, Runnable then) {
        change(() -> flushedLsn = lsn, then);
    }

    public void begin(int partition, Snapshot snapshot) {
        change(() -> receipts.put(partition, new Receipt(snapshot, List.of(), new byte[0])), () -> {});
    }

    public void receive(int partition, byte[] piece, byte[] next, Runnable then) {
        change(() -> receipts.computeIfPresent(partition, (_, receipt) -> receipt.with(piece, next)), then);
    }

    /// Replaces the state by the received snapshot.
    public void install(int partition, Runnable then) {
        change(
                () -> {
                    Receipt receipt = receipts.remove(partition);
                    if (receipt == null) throw new IllegalStateException("no snapshot was received");
                    states.put(partition, whole(receipt));
                },
                then);
    }

    public void discard(int partition) {
        change(() -> receipts.remove(partition), () -> {});
    }

    public void drop(int partition, Runnable then) {
        change(() -> states.remove(partition), then);
    }

    private void change(Runnable effect, Runnable then) {
        long now = life.nowNanos();
        busyUntilNanos = Math.max(now, busyUntilNanos) + chance.between(10_000, latencyNanosMax);
        underWay.add(effect);
        life.after(busyUntilNanos - now, () -> {
            underWay.remove().run();
            then.run();
        });
    }

    /// The state that consists of all pieces of a snapshot.
    static Kept whole(Receipt receipt) {
        SortedMap<String, String> rows = new TreeMap<>();
        for (byte[] piece : receipt.pieces()) {
            var source = new ByteSource(piece);
            while (source.remaining() > 0) rows.put(source.getText(), source.getText());
        }
        return new Kept(receipt.snapshot().coverage(), Collections.unmodifiableSortedMap(rows));
    }
}
