package io.quorate.sim.fault;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Election;
import io.quorate.core.log.EpochHistory;
import io.quorate.core.log.Journal;
import io.quorate.core.log.JournalRecord;
import io.quorate.core.log.LogLife;
import io.quorate.core.log.Message;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reception;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.SnapshotId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Checks each step of a replica against its journal and the [Statements] of the others.
///
/// A replica may state only what its disk holds. It may lead, commit and reply only on statements that were made for
/// that epoch. A stale message must leave it unchanged.
public final class ReplicaAudit {
    private final ReplicaPorts ports;
    private final NodeId self;
    private final Supplier<Replica> replica;
    private final Statements statements;
    private final LongSupplier nowNanos;
    private final Consumer<String> violate;

    /// LSNs of the entries that this process has appended.
    private final Map<Position, Long> entryLsns = new LinkedHashMap<>();

    private long promiseLsn;

    /// The newest life of each follower's log that the current reign has heard of.
    private final Map<NodeId, LogLife> lives = new TreeMap<>();

    private @Nullable Reign audited;
    private Message.@Nullable Fetch awaited;
    private @Nullable SnapshotId offered;
    private long preVoteRound;
    private boolean isTakingOldOffer;

    /// @param replica gives the replica, which is to be made with [#ports()]
    public ReplicaAudit(
            ReplicaPorts ports,
            Supplier<Replica> replica,
            Statements statements,
            LongSupplier nowNanos,
            Consumer<String> violate) {
        this.ports = ports;
        self = ports.self().node();
        this.replica = replica;
        this.statements = statements;
        this.nowNanos = nowNanos;
        this.violate = violate;
    }

    /// The replica's ports, with the audit listening in.
    public ReplicaPorts ports() {
        return new ReplicaPorts(
                ports.self(), ports.partition(), ports.confirmations(), new NotingJournal(), (to, message) -> {
                    sent(message);
                    ports.peers().send(to, message);
                });
    }

    private final class NotingJournal implements Journal {
        @Override
        public long record(JournalRecord record, boolean isUrgent) {
            long lsn = ports.journal().record(record, isUrgent);
            if (record instanceof JournalRecord.Appended appended)
                entryLsns.put(appended.entry().position(), lsn);
            if (record instanceof JournalRecord.Promise) promiseLsn = lsn;
            return lsn;
        }

        @Override
        public long writtenLsn() {
            return ports.journal().writtenLsn();
        }

        @Override
        public long syncedLsn() {
            return ports.journal().syncedLsn();
        }

        @Override
        public boolean isOverrun() {
            return ports.journal().isOverrun();
        }
    }

    // ---- Statements ----

    private void sent(Message message) {
        switch (message) {
            case Message.Promised promise -> promises(promise);
            case Message.Accepted answer -> accepts(answer);
            case Message.Fetch fetch -> {
                check(!isTakingOldOffer, "fetches a snapshot that its log has passed", fetch);
                awaited = fetch;
            }
            case Message.Offer offer -> offered = offer.snapshot().id();
            case Message.Chunk chunk ->
                check(chunk.snapshot().equals(offered), "sends a chunk under the name of a former view", chunk);
            case Message.PreVote question -> preVoteRound = question.round();
            default -> {}
        }
    }

    private void promises(Message.Promised promise) {
        check(isPromiseSynced(), "answers before its promise is synced", promise);
        Statements.InEpoch said = statements.of(self, promise.epoch());
        check(
                said.promises.stream().allMatch(other -> other.leader().equals(promise.leader())),
                "promises an epoch to two processes",
                promise);
        if (!said.promises.contains(promise)) said.promises.add(promise);
        said.promisedNanos = Math.min(said.promisedNanos, nowNanos.getAsLong());
    }

    private void accepts(Message.Accepted answer) {
        check(
                holds(answer.written(), false) && holds(answer.synced(), true),
                "acknowledges more than its disk has",
                answer);
        EpochHistory own = replica.get().log().history();
        EpochHistory leading = statements.leaderLogs.getOrDefault(answer.epoch(), own);
        check(
                own.epochAt(answer.written()) == leading.epochAt(answer.written()),
                "acknowledges entries of another log",
                answer);
        Statements.InEpoch said = statements.of(self, answer.epoch());
        said.written = Math.max(said.written, answer.written());
        said.synced = Math.max(said.synced, answer.synced());
    }

    private boolean isPromiseSynced() {
        return promiseLsn <= ports.journal().syncedLsn();
    }

    private boolean holds(long offset, boolean isSynced) {
        ReplicaLog log = replica.get().log();
        if (offset <= log.base().offset()) return true;
        long reachedLsn =
                isSynced ? ports.journal().syncedLsn() : ports.journal().writtenLsn();
        return offset <= log.end().offset() && entryLsns.getOrDefault(log.positionAt(offset), 0L) <= reachedLsn;
    }

    /// Checks that the replica still knows every promise that its node has given.
    public void checkPromise() {
        long promised = replica.get().promised();
        check(!statements.hasFenced(self, promised, Long.MAX_VALUE), "has forgotten a promise above epoch", promised);
    }

    // ---- Steps of a leader ----

    /// Checks the takeover, when a reign has appended its first entry; does nothing at later entries.
    public void leads(Reign reign) {
        if (reign.equals(audited)) return;
        audited = reign;
        lives.clear();
        check(
                statements.leaderLogs.put(reign.epoch(), replica.get().log().history()) == null,
                "opens an epoch again",
                reign);
        long count = count(
                reign,
                isPromiseSynced(),
                node -> statements.of(node, reign.epoch()).promises.stream()
                        .anyMatch(promise -> promise.leader().equals(ports.self())
                                && promise.end().compareTo(reign.inherited()) <= 0));
        check(count >= reign.assignment().majority(), "leads without the promises and logs of a majority", reign);
    }

    /// Checks that a leader which has appended a replica set has committed in its epoch, and all earlier sets.
    public void changesSet(Reign reign) {
        ReplicaLog log = replica.get().log();
        long openCount = log.sets().named().stream()
                .filter(set -> set.offset() > log.committed())
                .count();
        check(reign.isServing() && openCount == 1, "changes the replica set too early", log.sets());
    }

    public void commits(Reign reign, long offset) {
        check(
                replica.get().log().history().epochAt(offset) == reign.epoch(),
                "commits up to an entry of an older epoch",
                reign);
        checkHeld(reign, offset, reign.assignment().majority(), true);
    }

    /// Checks that some number of replicas have written or synced an entry.
    public void checkHeld(Reign reign, long offset, int needed, boolean isSynced) {
        long count = count(reign, holds(offset, isSynced), node -> {
            Statements.InEpoch said = statements.of(node, reign.epoch());
            return (isSynced ? said.synced : said.written) >= offset;
        });
        check(count >= needed, "relies on an entry that too few replicas have acknowledged", reign);
    }

    /// Checks that a majority stood behind the leader when it executed a linearizable read.
    ///
    /// @param vouches whether a node has confirmed since then, or need not
    public void checkRead(Reign reign, long readNanos, Predicate<NodeId> vouches) {
        long count =
                count(reign, true, node -> vouches.test(node) && !statements.hasFenced(node, reign.epoch(), readNanos));
        check(count >= reign.assignment().majority(), "answers a read that no majority has confirmed", reign);
    }

    private long count(Reign reign, boolean isSelfCounted, Predicate<NodeId> isCounted) {
        long count = 0;
        for (NodeId node : reign.assignment().replicas())
            if (node.equals(self) ? isSelfCounted : isCounted.test(node)) count++;
        return count;
    }

    /// Learns that the learners may have changed: a leader forgets those that leave.
    public void reassigned() {
        lives.clear();
    }

    // ---- Stale messages ----

    /// Lets the replica take a message, and checks that a stale one changes nothing.
    ///
    /// @param election null if epochs are handed out
    public Reception receive(NodeId from, Message message, @Nullable Election election, Supplier<Reception> take) {
        List<Object> untouched = new ArrayList<>(0);
        Reign reign = replica.get().reign();
        boolean isOld = message.epoch() < replica.get().promised();
        if (reign != null && isOfFormerLife(reign, from, message)) untouched.add(reign);
        if (election != null && isStaleForElection(message, isOld)) untouched.add(election);
        boolean isStale = message instanceof Message.Chunk chunk ? isOld || !takesAwaited(chunk) : isOld;
        if (isStale && !(message instanceof Message.PreVoted)) untouched.add(replica.get());
        String before = untouched.toString();
        ReplicaLog log = replica.get().log();
        isTakingOldOffer = message instanceof Message.Offer offer
                && offer.snapshot().coverage().last().offset() <= log.committed();
        Reception reception = take.get();
        isTakingOldOffer = false;
        log.sets()
                .newest()
                .ifPresent(set -> check(set.offset() <= log.end().offset(), "keeps a replica set that was cut", set));
        check(before.equals(untouched.toString()), "is changed by a stale message", message);
        return reception;
    }

    private boolean isStaleForElection(Message message, boolean isOld) {
        return switch (message) {
            case Message.PreVoted answer -> answer.round() != preVoteRound;
            case Message.Append _, Message.Fence _, Message.Accepted _, Message.Mismatched _, Message.Fetch _ -> isOld;
            default -> false;
        };
    }

    private boolean takesAwaited(Message.Chunk chunk) {
        Message.Fetch fetch = awaited;
        boolean isAwaited = fetch != null
                && fetch.epoch() == chunk.epoch()
                && fetch.snapshot().equals(chunk.snapshot())
                && Arrays.equals(fetch.after(), chunk.chunk().after());
        if (isAwaited) awaited = null;
        return isAwaited;
    }

    private boolean isOfFormerLife(Reign reign, NodeId from, Message message) {
        LogLife life = switch (message) {
            case Message.Accepted answer -> answer.life();
            case Message.Mismatched answer -> answer.life();
            default -> null;
        };
        if (life == null || message.epoch() != reign.epoch()) return false;
        if (life.compareTo(lives.getOrDefault(from, life)) < 0) return true;
        lives.put(from, life);
        return false;
    }

    private void check(boolean holds, String otherwise, Object detail) {
        if (!holds) violate.accept(ports.self() + " " + otherwise + ": " + detail);
    }
}
