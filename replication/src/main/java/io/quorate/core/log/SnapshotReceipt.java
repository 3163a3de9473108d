package io.quorate.core.log;

import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Receives a snapshot chunk by chunk: each is requested once the one before is on disk. A distant sender sends
/// some ahead, which wait in memory. State and log stay as they are
/// until the snapshot is complete.
final class SnapshotReceipt {
    /// The replica that receives the snapshot.
    interface Owner {
        /// True if installing a snapshot would bring the replica further.
        boolean isWanted(Coverage coverage);

        /// A snapshot has replaced the state.
        ///
        /// @param epoch epoch in which the snapshot was accepted
        void installed(Coverage coverage, long epoch);
    }

    private final Snapshots snapshots;
    private final Peers peers;
    private final Rules rules;
    private final Owner owner;

    /// The snapshot that is being received, or partly on disk; null if there is none.
    private @Nullable Snapshot snapshot;
    /// The snapshot that has chunks on disk. Its first chunk replaces an earlier snapshot there, not its offer: a
    /// leader may offer many in a row, and a disk is slow.
    private @Nullable SnapshotId onDisk;
    /// Beginning of the next chunk.
    private byte[] after = SnapshotChunk.BEGINNING;
    /// The node that sends it; null after a restart, until the snapshot is offered again.
    private @Nullable NodeId sender;
    /// Epoch of the last offer. Chunks are requested in this epoch only.
    private long epoch;
    /// True while a chunk is being written to disk.
    private boolean isWriting;
    /// True while the snapshot replaces the state.
    private boolean isInstalling;
    /// True if an offer or a chunk has arrived since the last tick.
    private boolean wasHeard;

    /// Ticks for which a distant sender's next chunk may still take.
    private int graceTicks;

    /// True if the last request was a repetition.
    private boolean isAskedAgain;

    /// The offset behind which a rolling snapshot needs the entries; negative until this process has a chunk of one.
    private long awaitedOffset = -1;

    /// Number of first chunks since the replica last had the whole log.
    private int attemptCount;

    /// Chunks of a distant sender that have arrived before their turn.
    private final List<Message.Chunk> early = new ArrayList<>();

    SnapshotReceipt(Snapshots snapshots, Peers peers, Rules rules, Owner owner) {
        this.snapshots = snapshots;
        this.peers = peers;
        this.rules = rules;
        this.owner = owner;
    }

    /// Resumes what an earlier process has received, once the snapshot is offered again.
    void recovered() {
        snapshots.unfinished().ifPresent(unfinished -> {
            snapshot = unfinished.snapshot();
            onDisk = unfinished.snapshot().id();
            after = unfinished.after();
        });
    }

    /// The number of the attempt that is under way, from 1; 0 if there is none.
    int attempt() {
        return snapshot == null ? 0 : attemptCount;
    }

    /// Learns that the replica needs no snapshot.
    void needless() {
        attemptCount = 0;
    }

    /// Asks the sender and the leader to keep the entries that come next, also while the disk is busy.
    void remind(long promised, Optional<NodeId> leader) {
        if (snapshot == null || sender == null || awaitedOffset < 0) return;
        var awaits = new Message.Awaits(promised, awaitedOffset);
        peers.send(sender, awaits);
        if (leader.isPresent() && !leader.get().equals(sender)) peers.send(leader.get(), awaits);
    }

    boolean isInstalling() {
        return isInstalling;
    }

    /// True if something of the snapshot has arrived in this epoch since the last call of [#tick].
    boolean isComing(long inEpoch) {
        return snapshot != null && epoch == inEpoch && (wasHeard || graceTicks > 0 && !isAskedAgain);
    }

    /// True if the snapshot ends before a rebuild that precedes an epoch: the log of that epoch may lack its entries.
    boolean precedesRebuild(long inEpoch) {
        return snapshot != null
                && Lineage.endsBetween(snapshot.coverage().last().epoch(), inEpoch)
                && rules.hold(Rule.REBUILD_DROPS_OLD_COPY);
    }

    /// Handles an offer in the promised epoch.
    void offered(NodeId from, Message.Offer offer) {
        if (isInstalling || !owner.isWanted(offer.snapshot().coverage())) return;
        boolean isSame = snapshot != null && snapshot.id().fits(offer.snapshot().id());
        // While one sender's snapshot is arriving, another sender's might start over.
        if (isComing(offer.epoch()) && !from.equals(sender)) return;
        // A distant sender repeats its offer while chunks are on their way.
        if (isSame && graceTicks > 0 && epoch == offer.epoch() && from.equals(sender)) return;
        // The disk is given one task at a time; the snapshot will be offered again.
        if (!isSame && isWriting) return;
        if (!isSame) begin(offer.snapshot());
        else if (offer.snapshot().id().isRolling()) snapshot = offer.snapshot();
        sender = from;
        epoch = offer.epoch();
        wasHeard = true;
        fetch();
    }

    private void begin(Snapshot offered) {
        snapshot = offered;
        awaitedOffset = -1;
        early.clear();
        after = SnapshotChunk.BEGINNING;
    }

    private void fetch() {
        if (snapshot == null || sender == null || isWriting) return;
        peers.send(sender, new Message.Fetch(epoch, snapshot.id(), after));
        graceTicks = 2 * peers.ticksTo(sender);
        isAskedAgain = false;
    }

    private void takeEarly() {
        Optional<Message.Chunk> next = early.stream()
                .filter(each -> Arrays.equals(each.chunk().after(), after))
                .findFirst();
        next.ifPresent(early::remove);
        next.ifPresent(this::chunk);
    }

    private void keepEarly(Message.Chunk message) {
        if (sender == null || peers.ticksTo(sender) == 0) return;
        if (early.size() == ChunkWindow.SIZE_MAX) early.removeFirst();
        early.add(message);
    }

    /// Handles a chunk in the promised epoch: the expected one, or one that is late or repeated.
    void chunk(Message.Chunk message) {
        Snapshot receiving = snapshot;
        if (receiving == null || isInstalling || message.epoch() != epoch) return;
        SnapshotChunk chunk = message.chunk();
        if (!message.snapshot().fits(receiving.id())) return;
        if (!Arrays.equals(chunk.after(), after)) {
            keepEarly(message);
            return;
        }
        if (isWriting) return;
        wasHeard = true;
        isWriting = true;
        RollingHead head = receiving.id().isRolling() ? RollingHead.of(chunk) : null;
        if (head != null) awaitedOffset = head.mark().redone();
        if (head != null ? head.isFirst() : !receiving.id().equals(onDisk)) {
            attemptCount++;
            snapshots.begin(receiving);
            onDisk = receiving.id();
        }
        snapshots.receive(chunk, () -> {
            isWriting = false;
            if (chunk.isLast()) {
                install(head == null ? receiving : head.revise(receiving));
            } else {
                after = chunk.next();
                fetch();
                takeEarly();
            }
        });
        if (rules.strikes(Fault.ABANDONED_SNAPSHOT)) giveUp();
    }

    private void install(Snapshot whole) {
        early.clear();
        if (!owner.isWanted(whole.coverage())) {
            giveUp();
            return;
        }
        snapshot = whole;
        isInstalling = true;
        boolean waits = rules.hold(Rule.SNAPSHOT_IS_ON_DISK);
        if (!waits) owner.installed(whole.coverage(), epoch);
        snapshots.install(() -> {
            snapshot = null;
            onDisk = null;
            isInstalling = false;
            if (waits) owner.installed(whole.coverage(), epoch);
        });
    }

    /// Requests again what may be lost.
    ///
    /// @param promised the promised epoch; if it is not that of the last offer, nothing is requested
    void tick(long promised) {
        if (snapshot == null || isInstalling) return;
        if (!owner.isWanted(snapshot.coverage())) {
            if (!isWriting) giveUp();
            return;
        }
        if (graceTicks > 0) {
            graceTicks--;
        } else if (epoch == promised && !wasHeard) {
            fetch();
            isAskedAgain = true;
        }
        wasHeard = false;
    }

    /// True if [#tick] has nothing to do.
    boolean isAtRest() {
        return snapshot == null;
    }

    /// Drops what was received, unless it is already replacing the state.
    void giveUp() {
        if (snapshot == null || isInstalling) return;
        snapshot = null;
        early.clear();
        isWriting = false;
        if (onDisk != null) snapshots.discard();
        onDisk = null;
    }

    @Override
    public String toString() {
        if (snapshot == null) return onDisk == null ? "" : "has of " + onDisk;
        return "receives " + snapshot + " from n" + sender + " in epoch " + epoch + " after " + Arrays.hashCode(after)
                + " on disk " + onDisk + (isWriting ? " writing" : "") + (isInstalling ? " installing" : "")
                + (wasHeard ? " heard" : "");
    }
}
