package io.quorate.core.shard.coordinator;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.txn.Grant;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnId;
import io.quorate.core.txn.TxnLimits;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnMessage.Header;
import io.quorate.core.txn.TxnMessage.Why;
import io.quorate.core.txn.TxnNetwork;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// One attempt at a transaction or a cut: its rounds of messages. A round ends when all its partitions have answered.
/// The first refusal ends the attempt.
final class Attempt {
    /// Time after which a question is repeated, or a hold renewed.
    private static final long AGAIN_NANOS = 200_000_000;
    /// Time that a question gets for each byte that it carries or may fetch: a quarter of the speed of 1 Gbit/s.
    private static final long NANOS_A_BYTE = 32;

    /// Bytes that the partitions of a round may send together, and each at least, without announcing them.
    private static final long ROUND_BYTES = 256 << 10;
    private static final long ANSWER_BYTES = 8 << 10;

    /// Bytes of the questions that are under way together, unless one alone has more. A link between nodes drops what
    /// exceeds its queue, which also carries the logs.
    private static final long WINDOW_BYTES = 8L << 20;

    private enum Phase {
        /// Nothing can commit any more if the attempt is given up now.
        OPEN,
        /// The home is asked to decide.
        DECIDING,
        /// The decision is committed.
        FINISHING,
        OVER
    }

    static final Failure CROWDED = new Failure(
            Why.CROWDED,
            -1,
            "TRYAGAIN other large requests over several partitions take this node's memory: nothing was done");

    private final Attempts attempts;
    private final TxnNetwork network;
    private final Rules rules;
    private final TxnId id;
    private final Hold.Kind kind;
    private final int patienceMillis;
    private final Consumer<Failure> onFailure;
    private final SortedMap<Integer, Part> parts = new TreeMap<>();

    /// The parts whose questions wait for room in the window, and the bytes of those that are in it.
    private final ArrayDeque<Part> unsent = new ArrayDeque<>();

    private long underWayBytes;
    private Phase phase = Phase.OPEN;
    private long step;
    private int missing;
    private long roundNanos;
    private long againNanos;
    private BiConsumer<Part, TxnMessage.Shown> onShown = (_, _) -> {};
    private Runnable onRoundEnd = () -> {};
    private boolean isCommitted;
    private boolean isShared;

    /// True once the home was asked for its decision. It answers that as soon as a majority has the record.
    private boolean hasAskedHome;

    /// Bytes that were read, or are announced.
    private long readBytes;

    private long answerBytes = ANSWER_BYTES;

    /// Time for which a new hold is awaited; 0 for as long as any other answer.
    private long holdNanos;

    Attempt(Attempts attempts, TxnId id, Hold.Kind kind, int patienceMillis, Consumer<Failure> onFailure) {
        this.attempts = attempts;
        this.id = id;
        this.kind = kind;
        this.patienceMillis = patienceMillis;
        this.onFailure = onFailure;
        network = attempts.network;
        rules = attempts.shard.rules();
    }

    TxnId id() {
        return id;
    }

    /// Tells the leaders that several requests share the transaction.
    void share() {
        isShared = true;
    }

    /// Sets the terms of a [Moment].
    ///
    /// @param pageBytes bytes that each partition may send without announcing them
    /// @param holdNanosMax time for which a new hold is awaited
    void readInPages(long pageBytes, long holdNanosMax) {
        answerBytes = pageBytes;
        holdNanos = holdNanosMax;
    }

    Collection<Part> parts() {
        return parts.values();
    }

    /// True if the attempt may commit although its client leaves, or this node stops.
    boolean mayCommit() {
        return phase == Phase.DECIDING || isCommitted;
    }

    /// True once the decision is known to be committed.
    boolean isCommitted() {
        return isCommitted;
    }

    // ---- Holds ----

    /// Holds and reads rows. Partitions are asked at once and without waiting, except for contended ones: there the
    /// attempt queues, as long as it holds nothing in that or a higher partition. So no two attempts wait for each
    /// other.
    ///
    /// @param wanted by partition; emptied
    /// @param shown takes the data of each partition
    void read(
            SortedMap<Integer, Needs> wanted,
            IntPredicate isContended,
            BiConsumer<Needs, TxnMessage.Shown> shown,
            Runnable then) {
        if (wanted.isEmpty()) {
            then.run();
            return;
        }
        beginRound(() -> read(wanted, isContended, shown, then));
        onShown =
                (part, answer) -> shown.accept(((TxnMessage.Read) Objects.requireNonNull(part.asked)).needs(), answer);
        // A pause may wait everywhere, because nobody queues behind it.
        boolean waitsAnywhere = kind == Hold.Kind.PAUSE || !rules.hold(Rule.HOLDS_ARE_ORDERED);
        long bytesMax = Math.max(answerBytes, ROUND_BYTES / wanted.size());
        while (!wanted.isEmpty()) {
            int number = wanted.firstKey();
            boolean queues =
                    !waitsAnywhere && isContended.test(number) && (parts.isEmpty() || number > parts.lastKey());
            if (queues && missing > 0) return;
            Part part = partOf(number);
            if (part == null) return;
            Needs needs = Objects.requireNonNull(wanted.remove(number));
            long weight = needs.weight();
            readBytes += weight;
            ask(
                    part,
                    weight,
                    new TxnMessage.Read(
                            header(part),
                            part.grant,
                            kind,
                            queues || waitsAnywhere,
                            patienceMillis,
                            bytesMax,
                            needs,
                            isShared));
            if (queues) return;
        }
    }

    /// @return null if the partition has no leader: the attempt fails
    private @Nullable Part partOf(int number) {
        Part known = parts.get(number);
        if (known != null) return known;
        TxnNetwork.Leader leader = network.leaderOf(number);
        if (leader == null) {
            abort();
            var failure = new Failure(
                    Why.LATER, number, "CLUSTERDOWN no leader of " + nameOf(number) + " is known: nothing was done");
            attempts.shard.env().schedule(0, () -> onFailure.accept(failure));
            return null;
        }
        var part = new Part(number, leader);
        parts.put(number, part);
        return part;
    }

    /// Learns that a [Build] or a [Moment] has dropped what it has read, but for so many bytes.
    void keepOnly(long bytes) {
        readBytes = bytes;
        attempts.shrunk(id, bytes);
    }

    /// A round of a [Build].
    ///
    /// @param bytes those of a question
    void askEach(
            Collection<Part> some,
            long bytes,
            BiFunction<Header, Grant, TxnMessage.ToLeader> question,
            BiConsumer<Part, TxnMessage.Shown> shown,
            Runnable then) {
        beginRound(then);
        onShown = shown;
        for (Part part : some) ask(part, bytes, question.apply(header(part), part.grant));
        endRoundIfEmpty();
    }

    /// Frees all holds of a run that waits for data.
    ///
    /// @param awaited the rows of each partition whose next change this node is told
    void releaseFor(Map<Integer, List<RowKey>> awaited, Demand demand) {
        for (Part part : parts.values()) {
            network.send(
                    part.leader.shard(),
                    new TxnMessage.Release(
                            Header.of(id, part.number),
                            part.grant,
                            demand,
                            awaited.getOrDefault(part.number, List.of())));
        }
        end();
    }

    /// Gives the attempt up, unless it may commit.
    void abort() {
        if (phase != Phase.OPEN) return;
        for (Part part : parts.values()) {
            if (part.isReleased) continue;
            var abort = new TxnMessage.Abort(Header.of(id, part.number));
            network.send(part.leader.shard(), abort);
            if (!isLedAsBefore(part)) network.send(abort); // the successor may have inherited an intent
        }
        end();
    }

    // ---- The commit ----

    /// Commits the run. Partitions without a share confirm their holds, which they may give up now that all are taken.
    ///
    /// @param shares by partition
    /// @param demand that of the tables
    void commit(SortedMap<Integer, Share> shares, Demand demand, Runnable then) {
        Part home = shares.isEmpty() ? null : homeOf(shares.keySet());
        Runnable next = home == null ? () -> succeed(then) : () -> decide(home, shares, demand.ack(), then);
        long bytes = shares.values().stream()
                .mapToLong(share -> share.writes().bytes())
                .sum();
        if (!attempts.admits(id, readBytes + bytes)) {
            abort();
            attempts.shard.env().schedule(0, () -> onFailure.accept(CROWDED));
            return;
        }
        beginRound(next);
        for (Part part : parts.values()) {
            Share share = shares.get(part.number);
            if (share == null) release(part, demand);
            else if (home != null && part.number != home.number)
                ask(
                        part,
                        share.weight(),
                        new TxnMessage.Prepare(header(part), part.grant, home.number, home.grant.epoch(), share));
        }
        endRoundIfEmpty();
    }

    /// Ends an attempt that has only read. It changes no row, so it may fail at any step.
    ///
    /// @param recording the partitions that commit a record in place of a confirmation
    /// @param nothing a share without changes
    void confirm(Demand demand, Set<Integer> recording, Share nothing, Runnable then) {
        beginRound(() -> succeed(then));
        for (Part part : parts.values()) {
            if (recording.contains(part.number))
                ask(part, 0, new TxnMessage.Decide(header(part), part.grant, Ack.MAJORITY, List.of(), nothing));
            else release(part, demand);
        }
        endRoundIfEmpty();
    }

    private void release(Part part, Demand demand) {
        var confirming = new Demand(Ack.MAJORITY, demand.isSynced(), true, demand.mayLease());
        if (rules.hold(Rule.READ_IS_CONFIRMED))
            ask(part, 0, new TxnMessage.Release(header(part), part.grant, confirming, List.of()));
        else network.send(part.leader.shard(), new TxnMessage.Abort(Header.of(id, part.number)));
    }

    /// The partition with most replicas, since the others are blocked while it has no majority; best one that is led
    /// here.
    private Part homeOf(Set<Integer> written) {
        Part best = null;
        int bestRank = -1;
        for (int number : written) {
            Part part = Objects.requireNonNull(parts.get(number));
            boolean isHere = part.leader.shard().node().equals(id.node());
            int rank = 2 * attempts.shard.partitions().replicaCount(number) + (isHere ? 1 : 0);
            if (rank > bestRank) best = part;
            bestRank = Math.max(bestRank, rank);
        }
        return Objects.requireNonNull(best);
    }

    private void decide(Part home, SortedMap<Integer, Share> shares, Ack ack, Runnable then) {
        phase = Phase.DECIDING;
        Share own = Objects.requireNonNull(shares.get(home.number));
        List<Integer> others = new ArrayList<>(shares.keySet());
        others.remove(Integer.valueOf(home.number));
        beginRound(() -> finish(home, others, shares, ack, then));
        ask(home, own.weight(), new TxnMessage.Decide(header(home), home.grant, ack, others, own));
    }

    private void finish(Part home, List<Integer> others, Map<Integer, Share> shares, Ack ack, Runnable then) {
        phase = Phase.FINISHING;
        isCommitted = true;
        boolean repliesEarly = !rules.hold(Rule.REPLY_AFTER_FINISH);
        beginRound(() -> {
            network.send(new TxnMessage.Forget(Header.of(id, home.number)));
            succeed(repliesEarly ? () -> {} : then);
        });
        for (int number : others) {
            Part part = Objects.requireNonNull(parts.get(number));
            ask(
                    part,
                    Objects.requireNonNull(shares.get(number)).weight(),
                    new TxnMessage.Finish(header(part), home.number, ack));
        }
        if (hasAskedHome && ack == Ack.ALL) ask(home, 0, new TxnMessage.Finish(header(home), home.number, ack));
        endRoundIfEmpty();
        if (repliesEarly) attempts.shard.env().schedule(0, then);
    }

    /// Has all partitions of a cut append its marker.
    void mark(long cut, Runnable then) {
        beginRound(() -> succeed(then));
        for (Part part : parts.values()) ask(part, 0, new TxnMessage.Mark(header(part), part.grant, cut));
        endRoundIfEmpty();
    }

    private void succeed(Runnable then) {
        end();
        then.run();
    }

    private void end() {
        phase = Phase.OVER;
        attempts.ended(id);
    }

    // ---- Rounds ----

    private void beginRound(Runnable then) {
        step++;
        missing = 0;
        roundNanos = attempts.shard.env().monotonicNanos();
        againNanos = AGAIN_NANOS;
        onRoundEnd = then;
    }

    private void endRoundIfEmpty() {
        if (missing > 0) return;
        attempts.shard.env().schedule(0, () -> {
            if (phase != Phase.OVER) onRoundEnd.run();
        });
    }

    private Header header(Part part) {
        return new Header(id, part.number, step);
    }

    private void ask(Part part, long weight, TxnMessage.ToLeader question) {
        missing++;
        enqueue(part, weight, question);
    }

    private void enqueue(Part part, long weight, TxnMessage.ToLeader question) {
        part.asked = question;
        part.weight = weight;
        part.isUnsent = true;
        unsent.add(part);
        sendUnsent();
    }

    /// Sends questions as far as the window has room. The round's time counts from the last of them.
    private void sendUnsent() {
        while (!unsent.isEmpty() && (underWayBytes == 0 || underWayBytes + unsent.getFirst().weight <= WINDOW_BYTES)) {
            Part part = unsent.remove();
            part.isUnsent = false;
            part.sentEpoch = part.leader.epoch();
            underWayBytes += part.weight;
            againNanos = Math.max(againNanos, AGAIN_NANOS + underWayBytes * NANOS_A_BYTE);
            roundNanos = attempts.shard.env().monotonicNanos();
            send(part, Objects.requireNonNull(part.asked), roundNanos);
        }
    }

    void receive(ShardId from, TxnMessage.Answer answer) {
        Part part = parts.get(answer.header().partition());
        if (part == null || part.asked == null || answer.header().step() != step) return;
        if (part.isUnsent && !(answer instanceof TxnMessage.Refused)) return; // answers a copy of the former question
        switch (answer) {
            case TxnMessage.Refused refused -> {
                refused(part, refused);
                return;
            }
            case TxnMessage.Sized sized -> {
                makeRoom(part, (TxnMessage.Read) part.asked, sized.bytes());
                return;
            }
            case TxnMessage.Shown shown -> {
                if (!count(part, shown.bytes())) return;
                part.announcedBytes = 0;
                part.grant = shown.grant();
                onShown.accept(part, shown);
            }
            case TxnMessage.Done done -> {
                part.done = done;
                part.answeredBy = from.node();
                part.isReleased = !(part.asked instanceof TxnMessage.Prepare);
            }
        }
        part.asked = null;
        underWayBytes -= part.weight;
        sendUnsent();
        if (--missing == 0) onRoundEnd.run();
    }

    /// Asks again for an answer that was too large, if there is room for it.
    private void makeRoom(Part part, TxnMessage.Read asked, long bytes) {
        if (bytes <= asked.bytesMax() || !count(part, bytes)) return;
        underWayBytes -= part.weight;
        enqueue(part, asked.needs().weight() + bytes, asked.allowing(bytes));
    }

    /// Counts the bytes of a partition's answer, or fails the attempt.
    private boolean count(Part part, long bytes) {
        readBytes += bytes - part.announcedBytes;
        part.announcedBytes = bytes;
        if (readBytes > attempts.bytesMax) fail(tooLarge(part.number, attempts.bytesMax));
        else if (!attempts.admits(id, readBytes)) fail(CROWDED);
        return phase != Phase.OVER;
    }

    static Failure tooLarge(int partition, long bytesMax) {
        return new Failure(Why.TOO_LARGE, partition, "may read at most " + bytesMax + " bytes");
    }

    private void refused(Part part, TxnMessage.Refused refused) {
        if (phase == Phase.DECIDING && refused.why() == Why.UNKNOWN) {
            hasAskedHome = true;
            part.asked = new TxnMessage.Ask(refused.header(), 0, part.grant.epoch());
        } else if (phase == Phase.DECIDING && refused.why() == Why.UNDECIDED) {
            failUncertain(part, "the leader of " + nameOf(part.number) + " has changed");
        } else {
            phase = Phase.OPEN;
            fail(new Failure(refused.why(), part.number, refused.error()));
        }
    }

    private void fail(Failure failure) {
        abort();
        onFailure.accept(failure);
    }

    private void failUncertain(Part part, String why) {
        end();
        String outcome = isCommitted
                ? "the transaction is committed, but not applied everywhere yet: "
                : "the transaction may or may not be applied: ";
        boolean isRepeated = !isCommitted && !rules.hold(Rule.DECIDED_IS_UNCERTAIN);
        onFailure.accept(new Failure(isRepeated ? Why.LATER : Why.UNKNOWN, part.number, "UNCERTAIN " + outcome + why));
    }

    // ---- Silence ----

    /// Repeats questions, renews holds, and gives up partitions that stay silent.
    void tick(long nowNanos) {
        for (Part part : parts.values()) {
            if (phase == Phase.OVER) return;
            if (part.asked != null && !part.isUnsent) awaitAnswer(part, part.asked, nowNanos);
            else if (!part.isReleased && kind != Hold.Kind.PAUSE && nowNanos - part.sentNanos >= AGAIN_NANOS)
                send(part, new TxnMessage.Renew(Header.of(id, part.number)), nowNanos);
        }
    }

    private void awaitAnswer(Part part, TxnMessage.ToLeader asked, long nowNanos) {
        long patienceNanos = kind == Hold.Kind.PAUSE && asked instanceof TxnMessage.Read
                ? patienceMillis * 500_000L
                : TxnLimits.PATIENCE_NANOS + againNanos;
        if (holdNanos > 0 && part.grant.equals(Grant.NONE)) patienceNanos = holdNanos;
        boolean isOverdue = nowNanos - roundNanos > patienceNanos;
        boolean isDue = nowNanos - part.sentNanos >= againNanos;
        if (phase != Phase.OPEN) {
            if (isOverdue) failUncertain(part, "no leader of " + nameOf(part.number) + " answers");
            else askSuccessor(part, asked, isDue, nowNanos);
        } else if (!isLedAsBefore(part)) {
            fail(new Failure(
                    Why.LATER,
                    part.number,
                    "TRYAGAIN the leader of " + nameOf(part.number) + " has changed: nothing was done"));
        } else if (isOverdue) {
            fail(new Failure(
                    Why.LATER,
                    part.number,
                    "TRYAGAIN " + nameOf(part.number) + " is silent, or other transactions hold the keys:"
                            + " nothing was done (TRANSACTIONS tells what they wait for)",
                    nowNanos - roundNanos));
        } else if (isDue) {
            send(part, asked, nowNanos);
        }
    }

    /// Repeats a decision or a finish. Only the first leader can decide, but its successor knows if it has.
    private void askSuccessor(Part part, TxnMessage.ToLeader asked, boolean isDue, long nowNanos) {
        TxnNetwork.Leader now = network.leaderOf(part.number);
        if (now == null || !isDue && now.epoch() == part.sentEpoch) return;
        boolean isForFirst = asked instanceof TxnMessage.Decide;
        if (isForFirst && !isDue) return; // a deposed leader may still refuse, which is a certain outcome
        part.sentNanos = nowNanos;
        part.sentEpoch = now.epoch();
        hasAskedHome |= isForFirst && !now.equals(part.leader);
        network.send(
                now.shard(),
                isForFirst && !now.equals(part.leader)
                        ? new TxnMessage.Ask(asked.header(), 0, part.grant.epoch())
                        : asked);
    }

    private void send(Part part, TxnMessage.ToLeader message, long nowNanos) {
        part.sentNanos = nowNanos;
        network.send(part.leader.shard(), message);
    }

    private boolean isLedAsBefore(Part part) {
        return part.leader.equals(network.leaderOf(part.number));
    }

    private static String nameOf(int partition) {
        return "partition " + PartitionId.of(partition);
    }
}
