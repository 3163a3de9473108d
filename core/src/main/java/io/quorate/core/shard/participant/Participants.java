package io.quorate.core.shard.participant;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Refusal;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.Fetches;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.pieces.Reservations;
import io.quorate.core.shard.stamp.CommitWait;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.Grant;
import io.quorate.core.txn.TxnLimits;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnMessage.Why;
import io.quorate.core.txn.TxnNetwork;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The [Participant]s of the partitions that this node leads. Restores them at the start of a reign, hands them their
/// messages, and repeats a message that has to wait for the disk.
public final class Participants implements PartitionObserver {
    /// Delay before a record that has found no room is tried again.
    private static final long ROOM_NANOS = 5_000_000;
    /// Delay before intents that could not be read are tried again.
    private static final long UNREADABLE_NANOS = 100_000_000;
    /// Most aborted grants that are remembered.
    private static final int ABORTED_MAX = 16_384;

    private static final int RESTORED_ROWS = 256;
    private static final String NOT_SERVING = "no leader of a partition serves now";

    /// The services of the shard.
    ///
    /// @param serveKeys runs the blocked requests whose keys have got data
    /// @param isAwaited true for a row in which a request of this shard waits for data
    public record Surroundings(
            ShardEnv env,
            Rules rules,
            Partitions partitions,
            Backpressure backpressure,
            Watches watches,
            Reservations reservations,
            CommitWait commitWait,
            FeedStamps stamps,
            LargeAnswers answers,
            Runnable serveKeys,
            Predicate<RowKey> isAwaited) {}

    private record GrantOf(int partition, Grant grant) {}

    private final Surroundings shard;
    private final TxnNetwork network;
    private final Interests interests;
    /// By partition.
    private final SortedMap<Integer, Participant> led = new TreeMap<>();
    /// Recent grants that have ended without a record, also in former reigns. A decision under one of them is refused
    /// for certain. Any other grant that is gone may have been used by a copy of the same message.
    private final Set<GrantOf> aborted = new LinkedHashSet<>();

    /// The reads that wait for the disk.
    private final Set<TxnMessage.Header> fetching = new LinkedHashSet<>();

    public Participants(Surroundings shard, TxnNetwork network) {
        this.shard = shard;
        this.network = network;
        interests = new Interests(network);
    }

    /// The participant of a partition; null if this node does not lead it.
    @Nullable
    Participant of(int partition) {
        return led.get(partition);
    }

    /// The waits in the partitions that this node leads.
    ///
    /// @param intentCount prepared transactions, counted in each of their partitions
    /// @param inDoubtCount those among them that an operator has to settle
    /// @param waitingCount requests and transactions that wait for held keys
    /// @param oldestNanos time since the oldest intent began, or this reign did
    public record Waits(int intentCount, int inDoubtCount, int waitingCount, long oldestNanos) {}

    public Waits waits() {
        int intents = 0;
        int inDoubt = 0;
        int waiting = 0;
        long oldest = 0;
        for (Participant participant : led.values()) {
            waiting += participant.leader().locks().waiterCount();
            for (Branch branch : participant.branches()) {
                if (branch.hold.isWaiting()) waiting++;
                if (branch.intent == null) continue;
                intents++;
                if (branch.isInDoubt) inDoubt++;
                oldest = Math.max(oldest, shard.env().monotonicNanos() - branch.beganNanos);
            }
        }
        return new Waits(intents, inDoubt, waiting, oldest);
    }

    // ---- Reigns ----

    @Override
    public void leads(Partition partition) {
        deposed(partition);
        var participant =
                new Participant(new Leadership(partition, shard, network), branch -> aborted(partition, branch));
        led.put(partition.number(), participant);
        partition.locks().restoring();
        shard.env().schedule(0, () -> restore(participant, TransactionRows.FROM, RESTORED_ROWS, new Fetches.Reader()));
    }

    private void restore(Participant participant, RowKey from, int count, Fetches.Reader reader) {
        Partition partition = participant.leader().partition;
        Page page;
        try {
            if (participant.leader().isOver) {
                reader.release();
                return;
            }
            page = HeldReads.page(
                    partition.beginReading(reader.rows(), Long.MAX_VALUE),
                    new Scan(from, TransactionRows.MARKER, count, Scan.ALL));
        } catch (NotResidentException missing) {
            partition.fetches().fetch(reader, missing, error -> {
                if (error == null) restore(participant, from, count, reader);
                else restoreLater(participant, from, reader);
            });
            return;
        } catch (TooLargeException _) {
            restoreLater(participant, from, reader);
            return;
        }
        reader.release();
        page.rows().forEach(participant::inherit);
        if (page.next().isPresent()) restore(participant, page.next().get(), count, new Fetches.Reader());
        else partition.locks().restored();
    }

    private void restoreLater(Participant participant, RowKey from, Fetches.Reader failed) {
        failed.release();
        shard.env().schedule(UNREADABLE_NANOS, () -> restore(participant, from, 1, new Fetches.Reader()));
    }

    @Override
    public void deposed(Partition partition) {
        Participant former = led.remove(partition.number());
        if (former == null) return;
        former.deposed();
        shard.env().schedule(0, partition.locks().clear());
    }

    private void aborted(Partition partition, Branch branch) {
        if (branch.build != null) branch.build.end();
        if (branch.hold.kind() != Hold.Kind.WRITE) return;
        aborted.add(new GrantOf(partition.number(), branch.grant));
        if (aborted.size() > ABORTED_MAX) aborted.remove(aborted.iterator().next());
    }

    // ---- Messages ----

    /// Takes a message for the leader of a partition.
    public void receive(TxnMessage.ToLeader message) {
        if (message instanceof TxnMessage.Release release)
            interests.add(release, shard.env().monotonicNanos());
        // A copy of a question whose rows are being fetched would only fetch them again.
        boolean isCopy = message instanceof TxnMessage.Read && fetching.contains(message.header());
        TxnMessage.Header header = message.header();
        handle(
                led.get(header.partition()),
                isCopy ? new TxnMessage.Renew(TxnMessage.Header.of(header.id(), header.partition())) : message);
    }

    /// @param participant the one that has first got the message: a later reign does not go on with it
    private void handle(@Nullable Participant participant, TxnMessage.ToLeader message) {
        if (participant == null) {
            refuse(null, message, Why.LATER, Refusing.later(NOT_SERVING).error());
            return;
        }
        boolean needsLog = !(message instanceof TxnMessage.Forget || message instanceof TxnMessage.Renew);
        var reader = new Fetches.Reader();
        LargeAnswers.Fetch room = shard.answers().new Fetch();
        run(
                participant,
                reader,
                fetched -> {
                    if (!fetching.isEmpty()) fetching.remove(message.header());
                    if (room.isRefused()) return;
                    requireReady(participant, needsLog);
                    if (message instanceof TxnMessage.Read read && read.isShared()) refuseIfAwaited(read);
                    try {
                        participant.handle(message, fetched, () -> handle(participant, message));
                    } catch (NotResidentException missing) {
                        if (message instanceof TxnMessage.Read) {
                            fetching.add(message.header());
                            reader.countWith(room);
                        }
                        throw missing;
                    }
                },
                (why, error) -> {
                    fetching.remove(message.header());
                    refuse(participant, message, why, error);
                });
    }

    /// Refuses a shared transaction if a client waits for data in one of its keys. That client has to be served between
    /// two of the requests.
    private void refuseIfAwaited(TxnMessage.Read read) {
        if (read.kind() != Hold.Kind.WRITE || !shard.rules().hold(Rule.SHARING_SPARES_WAITERS)) return;
        for (RowKey row : read.needs().held())
            if (interests.has(row) || shard.isAwaited().test(row)) throw Refusing.later("a client waits for a key");
    }

    /// Runs a step, and again whenever it has waited for rows or for room.
    ///
    /// @param refused takes the reason and the error if the step is refused
    void run(Participant participant, Fetches.Reader reader, Consumer<Fetched> step, BiConsumer<Why, String> refused) {
        try {
            step.accept(reader.rows());
        } catch (NotResidentException missing) {
            participant.leader().partition.fetches().fetch(reader, missing, error -> {
                if (error == null) {
                    run(participant, reader, step, refused);
                    return;
                }
                reader.release();
                refused.accept(Why.FINAL, error);
            });
            return;
        } catch (Leadership.NoRoom _) {
            shard.env().schedule(ROOM_NANOS, () -> run(participant, new Fetches.Reader(), step, refused));
        } catch (Refusing refusing) {
            refused.accept(refusing.why, refusing.error());
        } catch (Refusal closedTable) {
            refused.accept(Why.LATER, String.valueOf(closedTable.getMessage()));
        } catch (TooLargeException tooLarge) {
            refused.accept(Why.TOO_LARGE, String.valueOf(tooLarge.getMessage()));
        }
        reader.release();
    }

    /// @param needsLog whether the step appends or confirms
    static void requireReady(Participant participant, boolean needsLog) {
        Leadership leader = participant.leader();
        if (leader.isOver || leader.locks().mark() < 0 || needsLog && !leader.isServing())
            throw Refusing.later(NOT_SERVING);
    }

    private void refuse(@Nullable Participant participant, TxnMessage.ToLeader message, Why why, String error) {
        TxnMessage.Header header = message.header();
        boolean isRepeated = message instanceof TxnMessage.Finish || message instanceof TxnMessage.Ask;
        if (header.step() == 0 || isRepeated) return;
        boolean isCertain = true;
        if (message instanceof TxnMessage.Decide decide) {
            if (participant != null) participant.revoke(header.id(), decide.grant());
            isCertain = aborted.contains(new GrantOf(header.partition(), decide.grant()));
        }
        network.send(header.id().coordinator(), new TxnMessage.Refused(header, isCertain ? why : Why.UNKNOWN, error));
    }

    @Override
    public void wrote(WriteSet writeSet, @Nullable Caller writer) {
        interests.wrote(writeSet);
    }

    /// To be called several times a second.
    public void tick() {
        if (led.isEmpty()) return;
        long now = shard.env().monotonicNanos();
        interests.tick(now);
        for (Participant participant : List.copyOf(led.values())) {
            LockTable locks = participant.leader().locks();
            if (locks.mark() >= 0) participant.tick(now);
            locks.giveUp(now - TxnLimits.PATIENCE_NANOS);
        }
    }

    /// Wakes the requests that wait for held rows, because the shard has stopped.
    public void stopped() {
        for (Participant participant : List.copyOf(led.values())) deposed(participant.leader().partition);
    }
}
