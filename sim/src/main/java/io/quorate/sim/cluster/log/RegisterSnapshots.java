package io.quorate.sim.cluster.log;

import io.quorate.core.log.Application;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.Replica;
import io.quorate.core.log.Snapshot;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.Snapshots;
import io.quorate.core.wire.ByteSink;
import io.quorate.sim.cluster.check.RegisterMachine;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimStateDisk;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/// Snapshots of one partition's registers, sent from and received on a simulated disk.
final class RegisterSnapshots implements Snapshots {
    /// Callbacks to the replica.
    interface Owner {
        Replica replica();

        Application application();

        /// A snapshot has replaced the state, but not yet the log.
        void installed(Coverage coverage, SortedMap<String, String> rows);

        /// The snapshot has replaced the log, too.
        void switchedIn(Coverage coverage);

        void dropped();

        /// The disk has completed an operation.
        void progressed();

        void count(String rare);
    }

    /// Time to read a piece.
    private static final long READ_NANOS = 200_000;

    private final int partition;
    private final RegisterMachine machine;
    private final SimStateDisk disk;
    private final Life life;
    private final Owner owner;

    /// Number of receipts; an answer of the disk for an earlier receipt is ignored.
    private long receiptCount;
    private boolean isReceiving;
    private boolean isChanging;
    /// True if the snapshot was begun by a former process.
    private boolean isUnfinished;

    RegisterSnapshots(int partition, RegisterMachine machine, SimStateDisk disk, Life life, Owner owner) {
        this.partition = partition;
        this.machine = machine;
        this.disk = disk;
        this.life = life;
        this.owner = owner;
    }

    /// True while a snapshot is being received.
    boolean isReceiving() {
        return isReceiving;
    }

    /// True while another state is replacing this one.
    boolean isChanging() {
        return isChanging;
    }

    // ---- Sending ----

    @Override
    public void open(Consumer<View> then) {
        life.after(READ_NANOS, () -> {
            then.accept(view());
            owner.progressed();
        });
    }

    private View view() {
        SimStateDisk.Kept seen = machine.kept();
        return new View() {
            private boolean isClosed;

            @Override
            public Coverage coverage() {
                return seen.coverage();
            }

            @Override
            public void read(byte[] after, int bytesMax, Consumer<SnapshotChunk> then) {
                life.after(READ_NANOS, () -> {
                    if (isClosed) return;
                    then.accept(piece(seen.rows(), after, bytesMax));
                    owner.progressed();
                });
            }

            @Override
            public void close() {
                isClosed = true;
            }
        };
    }

    /// The rows behind a key, as one piece; the next piece begins behind its last row.
    private static SnapshotChunk piece(SortedMap<String, String> rows, byte[] after, int bytesMax) {
        var sink = new ByteSink(64);
        String last = new String(after, StandardCharsets.UTF_8);
        Iterator<Map.Entry<String, String>> behind =
                rows.tailMap(last + '\0').entrySet().iterator();
        while (behind.hasNext() && sink.size() < bytesMax) {
            Map.Entry<String, String> row = behind.next();
            sink.putText(row.getKey());
            sink.putText(row.getValue());
            last = row.getKey();
        }
        byte[] next = behind.hasNext() ? last.getBytes(StandardCharsets.UTF_8) : new byte[0];
        return new SnapshotChunk(after, next, sink.toByteArray());
    }

    // ---- Receiving ----

    @Override
    public Optional<Unfinished> unfinished() {
        return disk.receipt(partition).map(receipt -> {
            isUnfinished = true;
            isReceiving = true;
            return new Unfinished(receipt.snapshot(), receipt.after());
        });
    }

    @Override
    public void begin(Snapshot snapshot) {
        receiptCount++;
        isReceiving = true;
        isUnfinished = false;
        disk.begin(partition, snapshot);
    }

    @Override
    public void receive(SnapshotChunk chunk, Runnable then) {
        if (isUnfinished && chunk.after().length > 0) owner.count("snapshot resumed");
        isUnfinished = false;
        long receipt = receiptCount;
        disk.receive(partition, Arrays.copyOf(chunk.bytes(), chunk.bytes().length), chunk.next(), () -> {
            if (receipt != receiptCount) return;
            then.run();
            owner.progressed();
        });
    }

    @Override
    public void install(Runnable then) {
        isChanging = true;
        owner.application().suspend();
        disk.install(partition, () -> {
            isChanging = false;
            isReceiving = false;
            SimStateDisk.Kept state = disk.state(partition);
            machine.become(state);
            owner.application().goOnAfter(state.coverage().last().offset());
            owner.installed(state.coverage(), state.rows());
            then.run();
            owner.switchedIn(state.coverage());
            owner.progressed();
        });
    }

    @Override
    public void discard() {
        receiptCount++;
        isReceiving = false;
        disk.discard(partition);
    }

    @Override
    public void drop(Runnable then) {
        isChanging = true;
        disk.drop(partition, () -> {
            isChanging = false;
            machine.become(SimStateDisk.Kept.NOTHING);
            owner.application().goOnAfter(0);
            owner.dropped();
            then.run();
            owner.progressed();
        });
    }
}
