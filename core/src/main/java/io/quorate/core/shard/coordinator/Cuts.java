package io.quorate.core.shard.coordinator;

import io.quorate.core.bulk.Planning;
import io.quorate.core.command.Command;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Shortcut;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.TxnMessage;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Takes cuts: one moment of several partitions. All of them drain their transactions and pause their writes. When
/// all pause, each appends a marker and goes on. Every copy then opens a view at the marker (`CutViews`).
public final class Cuts {
    /// Longest pause of the first attempt. It doubles with each later one, so that a slow cluster gets its cut, too.
    private static final int PAUSE_MILLIS = 400;

    private static final int PAUSE_MILLIS_MAX = 3_200;
    /// Time for which attempts are made: longer than a failover.
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private static final long RETRY_NANOS = 100_000_000;

    /// The outcome of a cut.
    ///
    /// @param cut names the views; 0 if the cut has failed
    /// @param time the highest hybrid time of the partitions; it decides what has expired
    /// @param error the reason of a failure
    public record Taken(long cut, long time, String error) {}

    private final Attempts attempts;

    public Cuts(Attempts attempts) {
        this.attempts = attempts;
    }

    /// The command by which a plan has this node take a cut of all partitions. Its argument is the index of the
    /// tables that the plan knows.
    public Command command() {
        return Command.named(Planning.CUT).arity(2).internal().does(new Shortcut(this::takeForPlan));
    }

    private Verdict takeForPlan(Request request) {
        ShardContext shard = attempts.shard;
        byte[] index = request.arguments()[1];
        if (!shard.partitions().hasTransactions()
                || shard.partitions().knownTables().index() < Numbers.integer(index, 0, index.length)) {
            Reply refusal = Reply.error("TRYAGAIN the leader does not know the tables of the plan yet");
            return new Verdict.Answer(PendingReply.released(refusal).refuse(refusal));
        }
        var pending = PendingReply.waiting(Reply.OK, false);
        take(() -> withLeaders(shard.partitions().knownTables().areas()), taken -> {
            pending.replaceWith(
                    taken.cut() == 0
                            ? Reply.error(taken.error())
                            : Reply.array(List.of(Reply.integer(taken.cut()), Reply.integer(taken.time()))));
            shard.gate().deliver(request.connection());
        });
        return new Verdict.Answer(pending);
    }

    /// The numbers of those partitions that have leaders.
    public static List<Integer> withLeaders(List<Layout.Area> areas) {
        return areas.stream()
                .map(Layout.Area::partition)
                .filter(number -> !PartitionId.of(number).isLeaderless())
                .toList();
    }

    /// Takes a cut.
    ///
    /// @param partitions gives the partitions for each attempt; all have leaders
    /// @param then never from inside the call
    public void take(Supplier<List<Integer>> partitions, Consumer<Taken> then) {
        long untilNanos = attempts.shard.env().monotonicNanos() + PATIENCE_NANOS;
        attempt(partitions, PAUSE_MILLIS, untilNanos, then);
    }

    private void attempt(Supplier<List<Integer>> partitions, int pauseMillis, long untilNanos, Consumer<Taken> then) {
        ShardEnv env = attempts.shard.env();
        Attempt attempt = attempts.begin(Hold.Kind.PAUSE, pauseMillis, failure -> {
            if (env.monotonicNanos() - untilNanos >= 0) {
                then.accept(new Taken(0, 0, failure.error()));
                return;
            }
            boolean wasSlow = failure.waitedNanos() > 0 || failure.why() == TxnMessage.Why.BROKEN;
            int longer = wasSlow ? Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX) : pauseMillis;
            // Writes get at least as much time as the pause has taken from them.
            long delay = failure.waitedNanos() + RETRY_NANOS + Math.floorMod(env.random(), RETRY_NANOS);
            env.schedule(delay, () -> attempt(partitions, longer, untilNanos, then));
        });
        SortedMap<Integer, Needs> wanted = new TreeMap<>();
        for (int partition : partitions.get()) wanted.put(partition, Needs.none());
        long cut = env.random() | 1;
        long[] time = {0};
        attempt.read(
                wanted,
                _ -> true,
                (_, shown) -> time[0] = Math.max(time[0], shown.time()),
                () -> attempt.mark(cut, () -> then.accept(new Taken(cut, time[0], ""))));
    }
}
