package io.quorate.core.log;

import io.quorate.core.identity.Distances;
import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The replica of a partition on one node: its [Promise], its copy of the log, and its part in the [Leadership].
///
/// Each input is passed to the part that knows the rules for it. The replica itself decides in which epoch it takes
/// part, and whether it leads or follows.
///
/// All methods are called on one thread, and none blocks. [#endTurn()] ends a run of calls: its messages and records
/// leave together.
public final class Replica {
    /// Callbacks to the layer above, made from inside calls of the replica.
    public interface Listener {
        /// An entry was appended to the log.
        default void appended(Entry entry) {}

        /// The entries above an offset were cut.
        default void cut(long after) {}

        /// The log is committed up to an offset, as far as this replica knows.
        default void committed(long offset) {}

        /// The replica serves as leader from now on: everything that earlier leaders committed is in its log,
        /// and committed.
        default void serving(long epoch) {}

        /// Another node has promised a newer epoch, instead of confirming this reign; [#deposed] follows.
        default void refusedConfirmation(long newer) {}

        /// The reign, or the attempt at one, is over.
        default void deposed(long epoch) {}

        /// The results of [Reign#held] or [Reign#confirmedRound] may have changed.
        default void reached() {}

        /// The reply to the write at an offset is about to leave.
        default void acknowledged(long offset) {}

        /// The digest to keep of an entry that is cut although its reply may have left.
        ///
        /// @param payload payload of the entry, or an earlier digest
        /// @param valueBytesMax most bytes of values to keep
        default byte[] digest(byte[] payload, int valueBytesMax) {
            return payload;
        }
    }

    private final ProcessId self;
    private final Peers peers;
    private final Listener listener;
    private final LogLimits limits;
    private final Rules rules;
    private final LossLedger ledger;
    private final ReplicaLog log;
    private final SnapshotSource source;
    private final RollingSource rolling;
    private final Backlogs backlogs;
    private final SnapshotReceipt receipt;
    private final Checkpoints checkpoints;

    /// The voters, where epochs are won by vote; null where the control plane assigns them.
    private final @Nullable Electorate electorate;

    private final Promise promise;
    private final Orders orders;
    private final Following following;
    private final Retirement retirement;

    private final Leadership leadership;

    /// A replica without a log.
    public Replica(ReplicaPorts ports, Listener listener, Snapshots snapshots, LogLimits limits, Rules rules) {
        this(ports, listener, snapshots, limits, Optional.empty(), rules);
    }

    /// A replica without a log, in a partition whose epochs are won by vote; [Election] decides when it stands.
    ///
    /// @param founders voters until the log names a replica set; empty if this node joined later
    public static Replica voting(
            ReplicaPorts ports,
            Listener listener,
            Snapshots snapshots,
            LogLimits limits,
            List<NodeId> founders,
            Rules rules) {
        return new Replica(ports, listener, snapshots, limits, Optional.of(founders), rules);
    }

    private Replica(
            ReplicaPorts ports,
            Listener listener,
            Snapshots snapshots,
            LogLimits limits,
            Optional<List<NodeId>> founders,
            Rules rules) {
        self = ports.self();
        peers = ports.peers();
        this.listener = listener;
        this.limits = limits;
        this.rules = rules;
        Journal journal = ports.journal();
        ledger = new LossLedger(journal, listener::digest, rules);
        log = new ReplicaLog(journal, ledger, rules);
        source = new SnapshotSource(self, snapshots, log, peers, limits, rules);
        receipt = new SnapshotReceipt(snapshots, peers, rules, new ReceiptOwner());
        checkpoints = new Checkpoints(journal, log, ledger, rules);
        promise = new Promise(ports.partition(), ports.confirmations(), journal, rules);
        backlogs = new Backlogs(log, limits);
        rolling = new RollingSource(() -> snapshots.roll(log, rules), promise::epoch, backlogs, peers, limits);
        orders = new Orders(self, rules);
        following = new Following(self.start(), log, listener, rules);
        retirement = new Retirement(journal, snapshots);
        electorate = founders.map(nodes -> new Electorate(log, nodes, rules)).orElse(null);
        leadership = new Leadership(ports, listener, log, source, electorate, limits, rules);
    }

    /// Restores the replica from its journal: all records in order, before any other call.
    ///
    /// @throws ReplicaDamage if the records contradict each other
    public void recover(JournalRecord record, long lsn) {
        if (record instanceof JournalRecord.Promise(long epoch, Optional<ProcessId> to)) {
            promise.recover(epoch, to, lsn);
            return;
        }
        log.recover(record, lsn);
        if (record instanceof JournalRecord.Checkpoint checkpoint) {
            promise.recover(checkpoint.promised(), checkpoint.promisedTo(), lsn);
            checkpoints.recover(lsn);
        }
    }

    /// Ends the recovery with an empty state above the log.
    public void recovered() {
        recovered(Coverage.NOTHING);
    }

    /// Ends the recovery.
    ///
    /// The state may be ahead of the journal: an entry that other replicas had made durable may have been applied
    /// before this journal was synced, or the power failed after a snapshot was installed and before that was
    /// recorded. Everything in a state is committed, so the log continues from there.
    ///
    /// @param applied the part of the log that the state contains
    /// @throws ReplicaDamage if entries between the state and the log are missing
    public void recovered(Coverage applied) {
        log.recovered(applied);
        if (log.has(applied.last())) log.commit(applied.last().offset());
        else goOnFrom(applied);
        if (applied.last().epoch() > promise.epoch()) promise(applied.last().epoch(), Optional.empty());
        ledger.committed(log);
        receipt.recovered();
        following.recovered();
    }

    private void goOnFrom(Coverage coverage) {
        following.goOnFrom(coverage);
        checkpoint();
    }

    public NodeId node() {
        return self.node();
    }

    Distances distances() {
        return peers.distances();
    }

    /// The local copy of the log.
    public ReplicaLog log() {
        return log;
    }

    /// Entries that the log has lost although their replies may have left.
    public LossLedger ledger() {
        return ledger;
    }

    /// The entries that this replica keeps for receivers of snapshots.
    public Backlogs backlogs() {
        return backlogs;
    }

    /// How often the snapshot that this replica receives has begun; 0 if it receives none.
    public int snapshotAttempt() {
        return receipt.attempt();
    }

    /// The newest promised epoch; older ones are refused.
    public long promised() {
        return promise.epoch();
    }

    /// The reign, if this replica leads. It serves only once its opening entry is committed.
    public @Nullable Reign reign() {
        return leadership.reign();
    }

    /// True if this process is taking an epoch over.
    public boolean isTakingOver() {
        return leadership.isTakingOver();
    }

    /// Leader of the promised epoch, if known. Never this node once its reign is over.
    public Optional<NodeId> leader() {
        return leadership.leader();
    }

    /// Learns that the reply to the write at an offset leaves.
    void acknowledged(long offset) {
        if (offset > log.committed()) acknowledgedEarly(offset);
        listener.acknowledged(offset);
    }

    /// Learns that the reply to a command leaves before the command's write is committed.
    ///
    /// @param offset offset of the entry with the write
    void acknowledgedEarly(long offset) {
        ledger.acknowledged(log.positionAt(offset));
    }

    /// Takes the commit offset of the promised epoch's leader, which has come in another message than an append.
    ///
    /// @return true if this log is known to match the leader's up to there
    public boolean commitAsFollower(long offset) {
        if (!leadership.isFollowing() || isStateChanging()) return false;
        following.commit(offset);
        return following.committable(offset) == offset;
    }

    // ---- Truncation ----
    //
    // To recycle segments of the journal, its owner repeats these steps: (1) make the state durable; (2) tell each
    // replica by `release` how far its state has come, and let it record a `checkpoint`; (3) once these are synced,
    // take the least `oldestNeededLsn()` of all replicas; (4) note it durably where the next recovery finds it; (5)
    // tell the commit log that everything below is flushed.

    /// Releases entries that the durable state contains, except for those that slow followers may need.
    ///
    /// @param applied last entry in the durable state
    /// @param recentLsn entries recorded after this LSN are kept: what a follower lacks after some seconds. It is
    ///     the same for all partitions, so that the memory of all together is bounded
    public void release(Position applied, long recentLsn) {
        long keptLsn = rules.strikes(Fault.EARLY_RELEASE) ? Long.MAX_VALUE : recentLsn;
        Reign reign = leadership.reign();
        long viewOffset = Math.min(source.viewOffset(), reign == null ? Long.MAX_VALUE : reign.delegatedOffset());
        long needed = backlogs.neededOffset();
        if (log.base().offset() <= needed && needed < log.end().offset())
            keptLsn = Math.min(keptLsn, log.lsnAbove(needed, keptLsn) - 1);
        log.release(applied, keptLsn, viewOffset, limits.viewBytesMax());
    }

    /// Records a checkpoint: the whole replica except for its newest entries. Once it is synced, older records are
    /// no longer needed.
    public void checkpoint() {
        checkpoints.record(promise.epoch(), promise.to());
    }

    /// LSN of the oldest record needed to restore this replica after a restart.
    public long oldestNeededLsn() {
        return checkpoints.oldestNeededLsn();
    }

    // ---- Decisions of the control plane ----

    /// Drops log and state, because this node is in no set of the partition any more. The promise stays. Entries
    /// whose replies may have left are listed in the ledger first.
    ///
    /// May be called repeatedly, and must be called after a restart, which may have interrupted it. It does nothing
    /// if a newer reign, or the leader of this one, has already sent something: then the node is in a set again.
    /// Nothing is appended until the state is gone.
    ///
    /// @param epoch the partition's newest epoch in the committed metadata in which this node is in no set: neither
    ///     established nor planned, and no learner
    public void retire(long epoch) {
        if (electorate != null) throw new IllegalStateException("a log with its own replica set is never retired");
        boolean isOfThisReign = promise.epoch() == epoch && (following.hasBegun() || !leadership.isFollowing());
        if (promise.epoch() > epoch || isOfThisReign || isStateChanging()) return;
        if (promise.epoch() < epoch && !promise.mayBeGiven(self.node())) return;
        source.close();
        receipt.giveUp();
        receipt.needless();
        orders.leave();
        if (log.end().equals(Position.START)) return;
        if (promise.epoch() < epoch) promise(epoch, Optional.empty());
        drop();
    }

    /// True if the partition was rebuilt after the last entry of this log, perhaps from a copy with fewer entries.
    private boolean precedesRebuild(long epoch) {
        return Lineage.endsBetween(log.end().epoch(), epoch)
                && leadership.isFollowing()
                && rules.hold(Rule.REBUILD_DROPS_OLD_COPY);
    }

    /// Drops a copy with committed entries that the rebuilt partition lacks. The leader then fills it anew.
    private Reception dropOldCopy() {
        if (isStateChanging()) return Reception.RETIRING;
        source.close();
        receipt.giveUp();
        drop();
        return Reception.RETIRING;
    }

    private void drop() {
        rolling.close();
        backlogs.clear();
        log.drop();
        following.end();
        if (!rules.hold(Rule.REMOVED_KEEPS_PROMISE)) promise.forget();
        checkpoint();
        retirement.begin(checkpoints.lsn());
    }

    /// Stops following in an epoch, whatever its leader has sent: [#retire] may then drop that too.
    ///
    /// To be called only if the metadata that excludes this node is newer than the start of this process, and than
    /// the leader's last message (see [#heardCount()]). Otherwise a replica that is being filled would start over.
    public void dismiss(long epoch) {
        if (promise.epoch() == epoch && leadership.isFollowing()) following.beginAnew();
    }

    /// Appends an entry without effects if a learner needs one: see [Reign#awaitsEntry()]. The layer above calls this
    /// from time to time, at a moment when it could append a write.
    ///
    /// @return the entry's offset; 0 if none was needed
    public long appendIfAwaited() {
        Reign reign = leadership.reign();
        if (reign == null || !reign.awaitsEntry()) return 0;
        Entry empty = reign.appendEmpty();
        listener.appended(empty);
        return empty.offset();
    }

    /// True if this replica has no entry, and no part of a snapshot.
    public boolean isEmpty() {
        return log.end().equals(Position.START) && receipt.isAtRest();
    }

    /// Number of appends and snapshot offers that this process has received from leaders of the partition.
    public long heardCount() {
        return following.heardCount();
    }

    /// True while the state is being dropped or installed: nothing builds on it until that is done.
    private boolean isStateChanging() {
        return retirement.isUnderWay() || receipt.isInstalling();
    }

    /// Learns of an epoch, from committed metadata only. If it is assigned to this process, takes it over.
    public void assign(Assignment assignment) {
        long epoch = assignment.epoch();
        Reign reign = leadership.reign();
        if (reign != null && reign.epoch() == epoch) {
            reign.reassign(assignment); // the learners may change within an epoch
            return;
        }
        boolean isNews = orders.take(assignment);
        if (epoch < promise.epoch() || epoch < orders.epoch()) return;
        if (!isNews) {
            // The node may have become a learner within the epoch, perhaps for the second time.
            if (!orders.isOwn(assignment)) orders.follow(assignment);
            return;
        }
        if (orders.isOwn(assignment)) {
            takeOver(assignment);
            return;
        }
        leadership.stepDown();
        orders.follow(assignment);
        join();
    }

    private void takeOver(Assignment assignment) {
        if (!mayPromiseItself()) {
            orders.postpone(assignment);
            return;
        }
        promise(assignment.epoch(), Optional.of(self));
        leadership.takeOver(assignment);
        goOnWithTakeover();
    }

    /// The replica's part in an election.
    ///
    /// @throws IllegalStateException if the control plane assigns the epochs
    Candidate candidate() {
        if (electorate == null) throw new IllegalStateException("the control plane assigns this partition's epochs");
        return new Candidate(self, this, electorate, listener);
    }

    /// True if no lease keeps this process from promising itself a newer epoch.
    boolean mayPromiseItself() {
        return promise.mayBeGiven(self.node());
    }

    /// Stops leading, because the others may have found another leader.
    void resign() {
        leadership.beginAnew();
    }

    /// Learns that the replicas hold more of the log, or that a majority is another one now.
    void reached() {
        leadership.reached();
    }

    // ---- Joining a leader ----

    /// Takes the postponed epoch over, unless a newer one was promised since.
    private void goOnWithPostponed() {
        orders.resume().filter(waiting -> waiting.epoch() >= promise.epoch()).ifPresent(this::takeOver);
    }

    /// Asks the assigned leader for missing entries: after a restart, the leader may have nothing else to send for
    /// a long time.
    private void join() {
        long epoch = orders.epoch();
        if (isHeard() || receipt.isComing(epoch)) return;
        orders.leader().ifPresent(node -> peers.send(node, following.mismatch(epoch)));
    }

    /// True if the leader of the newest known epoch, or of a newer one, has sent what this process needs.
    private boolean isHeard() {
        long epoch = orders.epoch();
        return promise.epoch() > epoch || promise.epoch() == epoch && following.hasBegun() && !following.awaitsCommit();
    }

    // ---- Messages ----

    /// Takes a message from another node.
    public Reception receive(NodeId from, Message message) {
        Reception reception = take(from, message);
        log.checkInvariants();
        return reception;
    }

    private Reception take(NodeId from, Message message) {
        return switch (message) {
            case Message.Fence fence -> fence(from, fence);
            case Message.Append append -> append(from, append);
            case Message.Pull pull -> pull(from, pull);
            case Message.Offer offer -> offer(from, offer);
            case Message.Chunk chunk -> chunk(chunk);
            case Message.Fetch fetch -> fetch(from, fetch);
            case Message.Delegate delegate -> {
                Reception reception = snapshotReception(delegate.epoch());
                if (reception == Reception.TAKEN && following.hasBegun())
                    source.offerFrom(delegate.base(), delegate.to(), delegate.epoch());
                yield reception;
            }
            case Message.Promised answer -> {
                Reception reception = leadership.promised(from, answer);
                if (reception == Reception.TAKEN) goOnWithTakeover();
                yield reception;
            }
            case Message.Tail tail -> {
                if (!leadership.isTakingOver(tail.epoch())) yield Reception.NOT_TAKING_OVER;
                if (!takesEntries(tail.epoch())) yield Reception.RETIRING;
                following.fetched(tail);
                goOnWithTakeover();
                yield Reception.TAKEN;
            }
            case Message.Awaits(long epoch, long offset) -> {
                Reception reception = requestReception(epoch);
                if (reception == Reception.TAKEN) backlogs.awaits(from, offset);
                yield reception;
            }
            case Message.Accepted answer -> {
                Reception reception = leadership.accepted(from, answer);
                if (reception == Reception.TAKEN) backlogs.accepted(from, answer.written());
                yield reception;
            }
            case Message.Mismatched answer -> leadership.mismatched(from, answer);
            case Message.Refused answer -> leadership.refused(answer);
            case Message.LeaseGivenUp(long epoch) -> {
                if (epoch != promise.epoch()) yield Reception.OTHER_EPOCH;
                promise.leaseGivenUp(from);
                goOnWithPostponed();
                yield Reception.TAKEN;
            }
            // Election handles these, where epochs are won by vote.
            case Message.PreVote _, Message.PreVoted _ -> Reception.NO_VOTE;
        };
    }

    private Reception fence(NodeId from, Message.Fence fence) {
        boolean hasVoted =
                electorate != null && fence.epoch() == promise.epoch() && promise.isVoteAgainst(fence.leader());
        if (fence.epoch() < promise.epoch() || hasVoted) {
            peers.send(from, new Message.Refused(fence.epoch(), promise.epoch()));
            return Reception.TAKEN;
        }
        if (fence.epoch() > promise.epoch()) {
            // The fence will be repeated; until then the lease is waited out.
            if (!promise.mayBeGiven(from)) return Reception.LEASED;
            promise(fence.epoch(), Optional.of(fence.leader()));
        }
        // An assigned epoch can be won by no other process; in a vote, the candidate may yet lose.
        if (electorate == null) leadership.ledBy(from);
        promise.askedBy(fence.leader());
        answerFence();
        return Reception.TAKEN;
    }

    private void answerFence() {
        promise.toTell().ifPresent(to -> peers.send(to.node(), new Message.Promised(promise.epoch(), to, log.end())));
    }

    private void promise(long epoch, Optional<ProcessId> to) {
        if (receipt.precedesRebuild(epoch)) receipt.giveUp();
        leadership.beginAnew();
        promise.give(epoch, to);
        following.beginAnew();
    }

    private Reception append(NodeId from, Message.Append append) {
        if (append.epoch() < promise.epoch() && rules.hold(Rule.FENCED_APPEND_IS_REFUSED)) {
            peers.send(from, new Message.Refused(append.epoch(), promise.epoch()));
            return Reception.TAKEN;
        }
        // A majority has promised this leader its epoch. This replica missed the fence, and promises now.
        if (append.epoch() > promise.epoch()) {
            if (!promise.mayBeGiven(from)) return Reception.LEASED;
            promise(append.epoch(), Optional.empty());
        }
        // Another candidate has won the epoch that this replica stood for.
        if (leadership.isTakingOver() && electorate != null) leadership.stepDown();
        if (!leadership.isFollowing()) {
            throw new ReplicaDamage(
                    "L1: " + from + " leads in epoch " + append.epoch() + ", and so does " + self, true);
        }
        leadership.ledBy(from);
        following.heard();
        if (!takesEntries(append.epoch())) return Reception.RETIRING;
        if (precedesRebuild(append.epoch()) && following.contradictsCommitted(append.entries())) return dropOldCopy();
        if (following.append(append)) following.commit(append.committed());
        else peers.send(from, following.mismatch(append.epoch()));
        if (log.committed() >= append.committed()) receipt.needless();
        return Reception.TAKEN;
    }

    /// The installation of a snapshot from before a rebuild cannot be given up, and would replace newer entries.
    private boolean takesEntries(long epoch) {
        return !retirement.isUnderWay() && !(receipt.isInstalling() && receipt.precedesRebuild(epoch));
    }

    private Reception pull(NodeId from, Message.Pull pull) {
        Reception reception = requestReception(pull.epoch());
        if (reception == Reception.TAKEN) source.pull(from, pull);
        return reception;
    }

    private Reception fetch(NodeId from, Message.Fetch fetch) {
        Reception reception = requestReception(fetch.epoch());
        if (reception != Reception.TAKEN) return reception;
        if (fetch.snapshot().isRolling()) rolling.fetch(from, fetch);
        else source.fetch(from, fetch);
        Reign reign = leadership.reign();
        if (reign != null) reign.fetched(from);
        return Reception.TAKEN;
    }

    /// Tells if requests for parts of the log, or of the state, are answered in an epoch.
    private Reception requestReception(long epoch) {
        if (epoch != promise.epoch()) return Reception.OTHER_EPOCH;
        return retirement.isUnderWay() ? Reception.RETIRING : Reception.TAKEN;
    }

    private Reception chunk(Message.Chunk chunk) {
        Reception reception = snapshotReception(chunk.epoch());
        if (reception == Reception.TAKEN) receipt.chunk(chunk);
        return reception;
    }

    private Reception offer(NodeId from, Message.Offer offer) {
        if (offer.epoch() < promise.epoch()) {
            peers.send(from, new Message.Refused(offer.epoch(), promise.epoch()));
            return Reception.TAKEN;
        }
        // The sender has promised the epoch in which it offers the snapshot, so every other replica may do so too.
        if (offer.epoch() > promise.epoch()) promise(offer.epoch(), Optional.empty());
        following.heard();
        Coverage offered = offer.snapshot().coverage();
        if (precedesRebuild(offer.epoch()) && following.contradictsCommitted(offered)) return dropOldCopy();
        Reception reception = snapshotReception(offer.epoch());
        if (reception == Reception.TAKEN) receipt.offered(from, offer);
        return reception;
    }

    /// Tells if snapshots are taken in an epoch. They come from the leader of the promised epoch, from a follower
    /// that it has asked or, during a takeover, from any replica that has promised it.
    private Reception snapshotReception(long epoch) {
        boolean isLeading = epoch == promise.epoch() && leadership.reign() != null;
        return isLeading ? Reception.LEADING : requestReception(epoch);
    }

    private final class ReceiptOwner implements SnapshotReceipt.Owner {
        @Override
        public boolean isWanted(Coverage coverage) {
            boolean isOldCopy =
                    Lineage.endsBetween(coverage.last().epoch(), log.history().epochAt(log.committed()));
            if (isOldCopy && rules.hold(Rule.REBUILD_DROPS_OLD_COPY)) return false;
            boolean isNewer = coverage.last().offset() > log.committed();
            return (isNewer || !rules.hold(Rule.SNAPSHOT_IS_NEWER))
                    && leadership.reign() == null
                    && !retirement.isUnderWay();
        }

        /// A snapshot contains committed entries only, so it stays valid if a newer epoch was promised since it
        /// was accepted. After a rebuild it is an old copy like any other.
        @Override
        public void installed(Coverage coverage, long epoch) {
            goOnFrom(coverage);
            ledger.committed(log);
            if (epoch == promise.epoch() && !leadership.isTakingOver()) following.installed(coverage);
            goOnWithTakeover();
        }
    }

    // ---- Time and completions ----

    /// Learns that the journal has written or synced more records.
    public void progressed() {
        boolean hasMore = log.progressed();
        answerFence();
        retirement.progressed(this::goOnWithTakeover);
        goOnWithTakeover();
        if (hasMore && leadership.reign() == null) following.progressed();
        leadership.reached();
        log.checkInvariants();
    }

    /// Resends messages that may be lost; to be called every few round trips. Sends nothing while nothing is
    /// missing.
    public void tick() {
        goOnWithPostponed();
        join();
        source.tick();
        rolling.tick();
        backlogs.tick(leadership.reign() != null);
        receipt.tick(promise.epoch());
        receipt.remind(promise.epoch(), leadership.isFollowing() ? leadership.leader() : Optional.empty());
        leadership.tick(promise.isCounted());
        if (leadership.reign() == null) following.tick();
    }

    /// True if [#tick()] has nothing to do until the next input.
    public boolean isAtRest() {
        Reign reign = leadership.reign();
        return !leadership.isTakingOver()
                && (reign == null ? following.isAtRest() : reign.isAtRest())
                && (isHeard() || orders.leader().isEmpty())
                && !orders.isPostponed()
                && source.isAtRest()
                && rolling.isAtRest()
                && backlogs.isAtRest()
                && receipt.isAtRest();
    }

    /// Sends gathered messages, and the new commit offset.
    public void endTurn() {
        sendGathered();
        Reign reign = leadership.reign();
        if (reign != null) reign.tellCommitted();
    }

    /// True if another replica has yet to be sent the newest commit offset.
    public boolean isCommitUntold() {
        Reign reign = leadership.reign();
        return reign != null && reign.isCommitUntold();
    }

    /// Sends gathered messages. The commit offset travels with them; otherwise it waits for the next entries or for
    /// [#endTurn()], because no client waits until a follower knows it.
    public void sendGathered() {
        Reign reign = leadership.reign();
        if (reign != null) reign.sendEntries();
        NodeId leader = leadership.named();
        if (following.isAnswerDue() && leader != null) peers.send(leader, following.answer(promise.epoch()));
    }

    private void goOnWithTakeover() {
        if (isStateChanging() || !leadership.isWon(promise.isCounted())) return;
        receipt.giveUp();
        receipt.needless();
        leadership.lead();
    }

    /// All state that determines future behaviour: replicas with equal texts react alike to every input.
    @Override
    public String toString() {
        return self + " " + promise + " " + leadership + " " + following + " " + orders + " " + log + " " + ledger + " "
                + source + " " + receipt + " " + retirement + (electorate == null ? "" : " " + electorate);
    }
}
