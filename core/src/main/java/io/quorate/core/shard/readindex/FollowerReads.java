package io.quorate.core.shard.readindex;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs linearizable reads on a follower's own copy, which takes one round trip. A forwarded read takes two.
///
/// The follower asks the leader for a [ReadIndex]. The two are a majority, so nobody else has to confirm the leader.
/// The read then runs on exactly the state, and at the time, that the leader named. In any other case it is forwarded.
public final class FollowerReads {
    private static final Tag<Progress> PROGRESS = new Tag<>();
    private static final Tag<Habit> HABIT = new Tag<>();

    /// With more replicas, a leader and a follower are no majority.
    private static final int REPLICAS_MAX = 3;

    /// Reads of a connection that are forwarded after one of a pipeline.
    private static final int PIPELINED_READS = 64;

    /// Keeps a question small.
    private static final int KEY_BYTES_MAX = 512;

    /// The state of a read that has asked.
    private static final class Progress {
        /// The version of the tables by which it was routed.
        private final long version;

        private final long askedNanos;
        private ReadIndex index = ReadIndex.NONE;

        Progress(long version, long askedNanos) {
            this.version = version;
            this.askedNanos = askedNanos;
        }
    }

    /// The state of a connection.
    private static final class Habit {
        /// Number of its next reads that are taken for parts of pipelines.
        private int pipelinedCount;
    }

    private final ShardContext shard;
    private final KeyEvents events;
    private final BooleanSupplier isAnyTaking;

    /// Null on a single node.
    private @Nullable ReadIndexes indexes;

    /// @param isAnyTaking true while a blocking command is about to take data that reads must not see
    public FollowerReads(ShardContext shard, KeyEvents events, BooleanSupplier isAnyTaking) {
        this.isAnyTaking = isAnyTaking;
        this.shard = shard;
        this.events = events;
    }

    /// Connects this shard to those of other nodes.
    public void join(ClusterFacts cluster, Function<PeerService, PeerChannel> carriage) {
        indexes = new ReadIndexes(shard, cluster, isAnyTaking, carriage);
    }

    /// Has a request that needs the leader wait for a read index, and then shows it this copy. It goes on unchanged
    /// if it has no index.
    public Verdict confirm(Request request) {
        ReadIndexes asking = indexes;
        if (asking == null || request.target().mayWrite()) return CONTINUE;
        Progress progress = request.find(PROGRESS);
        if (progress != null) {
            if (isAtIndex(request, progress))
                request.show(new Request.Confirmed(progress.index.time(), progress.askedNanos));
            return CONTINUE;
        }
        NodeId leader = request.log().leaderToAsk();
        return leader == null ? CONTINUE : askIfItPays(request, asking, leader);
    }

    private Verdict askIfItPays(Request request, ReadIndexes asking, NodeId leader) {
        if (!isPlainRead(request) || isInPipeline(request.connection())) return CONTINUE;
        List<byte[]> keys = request.command().keysOf(request.arguments());
        if (keys.isEmpty() || keys.getFirst().length > KEY_BYTES_MAX) return CONTINUE;
        long now = shard.env().monotonicNanos();
        if (!asking.mayAsk(leader, now)) return CONTINUE;
        Progress asked =
                request.state(PROGRESS, () -> new Progress(request.target().version(), now));
        var wish = new ReadIndexes.Wish(request.target().number(), keys.getFirst(), index -> {
            asked.index = index;
            notePipeline(request.connection());
            shard.scheduler().wake(request, null);
        });
        return new Verdict.Wait(WaitReason.LEADER, () -> asking.ask(leader, wish));
    }

    private boolean isPlainRead(Request request) {
        Target target = request.target();
        Command command = request.command();
        return request.connection().kind() == Connection.Kind.PLAIN
                && target.demand().isLinearizable()
                && !target.demand().mayLease() // the leader then needs no round
                && !target.mayBeStale()
                && !target.isCausal()
                && command.is(Command.Flag.READONLY)
                && !command.is(Command.Flag.BLOCKING)
                && !command.runsScript()
                && request.options().prefixes().isEmpty()
                && !MultiState.isWatching(request.connection())
                && !events.want(KeyEvents.Type.MISSED) // only leaders announce events
                && shard.partitions().replicaCount(target.number()) <= REPLICAS_MAX;
    }

    /// A read that waits holds up those behind it, while forwarded ones are under way together. The first of a pipeline
    /// is known only by earlier ones.
    private static boolean isInPipeline(Connection connection) {
        Habit habit = connection.state(HABIT, Habit::new);
        notePipeline(connection);
        if (habit.pipelinedCount == 0) return false;
        habit.pipelinedCount--;
        return true;
    }

    private static void notePipeline(Connection connection) {
        if (connection.heldCount() > 0 || !connection.incoming().isEmpty())
            connection.state(HABIT, Habit::new).pipelinedCount = PIPELINED_READS;
    }

    private static boolean isAtIndex(Request request, Progress progress) {
        ReadIndex index = progress.index;
        return index.epoch() != 0
                && request.target().version() == progress.version
                && request.log().reaches(index.epoch(), index.offset())
                && request.target().partition().ownership().isSettled();
    }

    /// True if a run on this copy does not count, and the request must go to the leader: it has met something expired,
    /// whose deletion must be logged, or it needs more than one turn.
    public boolean leavesToLeader(Request request, Transaction run, Reply reply) {
        // The first test is for speed: the JIT does not inline the second while no read has ever been confirmed.
        if (request.readsNewest() || request.confirmed() == null) return false;
        boolean hasExpired = run.hasMetExpired() && shard.rules().hold(Rule.FOLLOWER_SHOWS_NO_EXPIRY);
        if (!hasExpired && !(reply instanceof Reply.Continued)) return false;
        Objects.requireNonNull(request.find(PROGRESS)).index = ReadIndex.NONE;
        return true;
    }
}
