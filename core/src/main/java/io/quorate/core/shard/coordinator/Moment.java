package io.quorate.core.shard.coordinator;

import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnMessage.Why;
import io.quorate.core.txn.Whole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Has all parts of a split read see one moment. Each partition is held whole, and shared, from its first part until
/// the read has its reply. So writes to it wait, and other reads do not.
///
/// A part runs on this shard, on rows that are fetched from the leader and dropped afterwards. So the read is bounded
/// by its own reply, and not by the limits of a transaction.
public final class Moment {
    /// The read.
    public interface Reader {
        Request request();

        /// A connection as that of another node.
        Connection caller();

        /// Has the leader carry out a part.
        void askLeader(Course.Part part, SlotMap map, Consumer<Reply> then);

        /// Starts the read again from its first part.
        void again();

        void fail(Reply error);
    }

    /// Most parts whose rows are in memory together.
    private static final int BATCH_PARTS = 16;

    /// Bytes of an answer that need no announcement: a page of a thousand short keys.
    private static final long ANSWER_BYTES = 256 << 10;

    /// Time for which held partitions wait for the hold of another one. It doubles, so that a slow cluster gets
    /// through.
    private static final long HOLD_NANOS = 250_000_000;

    private static final long HOLD_NANOS_MAX = 2_000_000_000;

    private final Moments owner;
    private final ShardContext shard;
    private final Reader reader;
    private final Retries retries;

    /// The partitions that any attempt has needed. Each attempt holds them from its start, in their order.
    private final NavigableSet<Integer> known = new TreeSet<>();

    private final SortedMap<Integer, TxnMessage.Shown> grants = new TreeMap<>();

    /// The held partitions in which a key was taken for expired.
    private final SortedSet<Integer> expiring = new TreeSet<>();

    private @Nullable Attempt attempt;
    private long holdNanos = HOLD_NANOS;

    /// Repeats the work since the start of the attempt.
    private Runnable repetition = () -> {};

    /// Changes with each attempt's end. Replies and timers of before are ignored.
    private long version;

    Moment(Moments owner, Reader reader) {
        this.owner = owner;
        this.reader = reader;
        shard = owner.attempts.shard;
        retries = new Retries(shard);
    }

    /// Carries out one round of the read.
    ///
    /// @param map the map of the plan
    /// @param parts for partitions with leaders
    /// @param then takes their replies, never from inside this call
    public void read(SlotMap map, List<Course.Part> parts, Consumer<List<Reply>> then) {
        for (Course.Part part : parts) known.add(part.partition());
        Runnable round = () -> hold(map, () -> new Round(map, parts, then).goOn());
        if (attempt != null) {
            round.run();
            return;
        }
        known.retainAll(map.partitions().stream().map(area -> area.partition()).toList());
        repetition = () -> {
            if (map.layoutDigest() == shard.partitions().map().orElseThrow().layoutDigest()) read(map, parts, then);
            else reader.again();
        };
        // A leader may first have to read much from its disk, which it can do without stopping the writers.
        askLeaders(map, parts.stream().filter(owner::needsLeader).toList(), _ -> passObstacle(map, round));
    }

    private void askLeaders(SlotMap map, List<Course.Part> parts, Consumer<List<Reply>> then) {
        long began = version;
        var replies = new Reply[parts.size()];
        int[] missing = {replies.length};
        if (parts.isEmpty()) then.accept(List.of());
        for (int i = 0; i < replies.length; i++) {
            int place = i;
            reader.askLeader(parts.get(i), map, reply -> {
                replies[place] = reply;
                if (--missing[0] == 0 && version == began) then.accept(Arrays.asList(replies));
            });
        }
    }

    // ---- Holds ----

    /// Waits for a partition that has given no hold before, while nothing else is held. So a client that polls beside
    /// a silent leader or a long script does not stop the writers of the other partitions.
    private void passObstacle(SlotMap map, Runnable then) {
        Integer obstacle =
                owner.obstacles.stream().filter(known::contains).findFirst().orElse(null);
        attempt = owner.attempts.begin(Hold.Kind.READ, retries.patienceMillis(), this::failed);
        if (obstacle == null) {
            attempt.readInPages(ANSWER_BYTES, holdNanos);
            then.run();
            return;
        }
        attempt.read(firstNeeds(map, List.of(obstacle)), _ -> true, (_, _) -> {}, () -> {
            owner.obstacles.remove(obstacle);
            release();
            passObstacle(map, then);
        });
    }

    private static SortedMap<Integer, Needs> firstNeeds(SlotMap map, Collection<Integer> partitions) {
        SortedMap<Integer, Needs> wanted = new TreeMap<>();
        var whole = new Whole(partitions.isEmpty() ? 0 : map.layoutDigest(), Optional.empty());
        for (int partition : partitions) wanted.put(partition, Needs.of(whole));
        return wanted;
    }

    private void hold(SlotMap map, Runnable then) {
        List<Integer> missing =
                known.stream().filter(number -> !grants.containsKey(number)).toList();
        Objects.requireNonNull(attempt)
                .read(
                        firstNeeds(map, missing),
                        retries::isContended,
                        (_, shown) -> grants.put(shown.header().partition(), shown),
                        then);
    }

    /// Gives up the holds. The next round begins another attempt.
    public void release() {
        if (attempt != null) attempt.abort();
        attempt = null;
        grants.clear();
        expiring.clear();
        version++;
    }

    private void later(long nanos, Runnable task) {
        long began = version;
        shard.env().schedule(nanos, () -> {
            if (version == began) task.run();
        });
    }

    // ---- Parts ----

    /// The parts of one round, a batch after the other.
    private final class Round {
        private final SlotMap map;
        private final List<Course.Part> parts;
        private final Consumer<List<Reply>> then;
        private final Reply[] replies;

        /// The parts that wait for rows, by their places.
        private final SortedMap<Integer, PartRows> open = new TreeMap<>();

        private int begunCount;

        Round(SlotMap map, List<Course.Part> parts, Consumer<List<Reply>> then) {
            this.map = map;
            this.parts = parts;
            this.then = then;
            replies = new Reply[parts.size()];
        }

        void goOn() {
            if (owner.needsLeader(parts.getFirst()) && begunCount == 0) {
                askLeaders(map, parts, this::end);
                return;
            }
            Attempt now = Objects.requireNonNull(attempt);
            SortedMap<Integer, Needs> wanted = new TreeMap<>();
            Map<Integer, PartRows> asking = new TreeMap<>();
            while (wanted.isEmpty()) {
                if (open.isEmpty()) now.keepOnly(0);
                if (open.isEmpty() && !beginBatch()) {
                    later(0, () -> end(Arrays.asList(replies)));
                    return;
                }
                for (int place : new ArrayList<>(open.keySet())) run(place, wanted, asking);
            }
            now.read(
                    wanted,
                    _ -> false,
                    (needs, shown) -> Objects.requireNonNull(
                                    asking.get(shown.header().partition()))
                            .take(needs, shown),
                    this::goOn);
        }

        /// @return false if no part is left
        private boolean beginBatch() {
            for (; begunCount < parts.size() && open.size() < BATCH_PARTS; begunCount++) {
                TxnMessage.Shown grant = grants.get(parts.get(begunCount).partition());
                open.put(begunCount, new PartRows(Objects.requireNonNull(grant), owner.attempts.bytesMax));
            }
            return !open.isEmpty();
        }

        private void run(int place, Map<Integer, Needs> wanted, Map<Integer, PartRows> asking) {
            Course.Part part = parts.get(place);
            PartRows rows = Objects.requireNonNull(open.get(place));
            if (wanted.containsKey(part.partition())) return;
            try {
                replies[place] = owner.run(
                        part,
                        rows,
                        map,
                        reader.caller(),
                        reader.request().options().database());
                if (rows.hasMetExpired()) expiring.add(part.partition());
            } catch (NotResidentException missing) {
                wanted.put(part.partition(), PartRows.needsOf(missing, map.layoutDigest()));
                asking.put(part.partition(), rows);
                return;
            } catch (Refusal refused) {
                replies[place] = refused.reply();
            } catch (TooLargeException tooLarge) {
                replies[place] = tooLarge(String.valueOf(tooLarge.getMessage()));
            }
            open.remove(place);
        }

        private void end(List<Reply> all) {
            repetition = reader::again;
            then.accept(all);
        }
    }

    private Reply tooLarge(String bound) {
        return Reply.error(Errors.tooLarge(reader.request().command().name(), bound));
    }

    // ---- The end ----

    /// Frees the partitions. The parts have seen one moment if all leaders confirm their holds.
    ///
    /// A partition with an expired key also commits an empty record. No later leader's time is below that
    /// record's, so the key stays gone.
    ///
    /// @param then runs if the replies of the parts count
    public void confirm(Runnable then) {
        Attempt now = attempt;
        if (now == null) {
            later(0, then);
            return;
        }
        Request request = reader.request();
        var demand = new Demand(Ack.LEADER, false, false, true);
        for (int partition : grants.keySet())
            demand = demand.and(
                    shard.partitions().targetIn(partition, request.command()).demand());
        var nothing = new Share(
                new WriteSet(0, 0, 0, List.of()),
                0,
                DatabaseCounts.NONE,
                shard.partitions().feeds().digest());
        boolean isSafe = !demand.isEarly();
        now.confirm(demand, expiring, nothing, () -> {
            SessionState state = SessionState.of(request.connection());
            for (Part part : now.parts()) part.receipt("").ifPresent(got -> state.saw(part.number, got, isSafe, false));
            then.run();
        });
    }

    private void failed(Failure failure) {
        if (attempt == null) return;
        release();
        if (failure.waitedNanos() > 0) holdNanos = Math.min(2 * holdNanos, HOLD_NANOS_MAX);
        if (failure.why() == Why.LATER) owner.obstacles.add(failure.partition());
        if (failure.why() == Why.TOO_LARGE) {
            reader.fail(tooLarge(failure.error()));
        } else if (failure.why() == Why.FINAL || !retries.hasTime(failure, true, () -> {})) {
            reader.fail(Reply.error(failure.error()));
        } else {
            retries.learn(failure);
            later(retries.pauseNanos(), repetition);
        }
    }
}
