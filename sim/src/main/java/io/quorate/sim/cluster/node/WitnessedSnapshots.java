package io.quorate.sim.cluster.node;

import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.RollingHead;
import io.quorate.core.log.Snapshot;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.Snapshots;
import io.quorate.core.rule.Invariant;
import io.quorate.core.rule.Rules;
import java.util.Optional;
import java.util.function.Consumer;

/// Counts the events of a partition's snapshots.
final class WitnessedSnapshots implements Snapshots {
    /// Takes the events.
    interface Witness {
        void begun();

        /// A snapshot has completely replaced the state.
        void installed(Snapshot snapshot);

        /// The copy is dropped: its next entries are new to the replica.
        void dropped();

        void count(String rare);
    }

    private final Snapshots snapshots;
    private final Witness witness;
    private Optional<Snapshot> receiving = Optional.empty();
    /// True if the snapshot was begun by a former process.
    private boolean isUnfinished;

    /// Number of receipts that were begun or discarded.
    private long receiptCount;

    WitnessedSnapshots(Snapshots snapshots, Witness witness) {
        this.snapshots = snapshots;
        this.witness = witness;
    }

    /// True while a snapshot is being received.
    boolean isReceiving() {
        return receiving.isPresent();
    }

    @Override
    public boolean rolls() {
        return snapshots.rolls();
    }

    @Override
    public Chunks roll(ReplicaLog log, Rules rules) {
        return snapshots.roll(log, rules);
    }

    @Override
    public void open(Consumer<View> then) {
        snapshots.open(then);
    }

    @Override
    public Optional<Unfinished> unfinished() {
        Optional<Unfinished> unfinished = snapshots.unfinished();
        receiving = unfinished.map(Unfinished::snapshot);
        isUnfinished = unfinished.isPresent();
        return unfinished;
    }

    @Override
    public void begin(Snapshot snapshot) {
        receiving = Optional.of(snapshot);
        isUnfinished = false;
        receiptCount++;
        snapshots.begin(snapshot);
        witness.begun();
    }

    @Override
    public void receive(SnapshotChunk chunk, Runnable then) {
        if (isUnfinished && chunk.after().length > 0) witness.count("snapshot resumed");
        isUnfinished = false;
        receiving = receiving.map(
                its -> its.id().isRolling() ? RollingHead.of(chunk).revise(its) : its);
        long receipt = receiptCount;
        snapshots.receive(chunk, () -> {
            Invariant.check("a stored chunk belongs to the current receipt", receipt == receiptCount);
            then.run();
        });
    }

    @Override
    public void install(Runnable then) {
        snapshots.install(() -> {
            receiving.ifPresent(witness::installed);
            receiving = Optional.empty();
            then.run();
        });
    }

    @Override
    public void discard() {
        receiving = Optional.empty();
        receiptCount++;
        snapshots.discard();
    }

    @Override
    public void drop(Runnable then) {
        witness.dropped();
        snapshots.drop(then);
    }
}
