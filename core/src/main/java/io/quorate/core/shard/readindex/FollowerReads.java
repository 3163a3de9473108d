package io.quorate.core.shard.readindex;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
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
import java.util.function.Function;
import java.util.function.Predicate;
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
        /// True if its last read was one of a pipeline.
        private boolean isPipelining;
    }

    private final ShardContext shard;
    private final KeyEvents events;

    /// Null on a single node.
    private @Nullable ReadIndexes indexes;

    public FollowerReads(ShardContext shard, KeyEvents events) {
        this.shard = shard;
        this.events = events;
    }

    /// Connects this shard to those of other nodes.
    ///
    /// @param isNear true for the nodes that answer such questions, and quickly: a refusal adds a round trip
    public void join(
            ProcessId process, ShardId self, Predicate<NodeId> isNear, Function<PeerService, PeerChannel> carriage) {
        indexes = new ReadIndexes(shard, process, self, isNear, carriage);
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
        if (leader == null || !isPlainRead(request) || isInPipeline(request.connection())) return CONTINUE;
        List<byte[]> keys = request.command().keysOf(request.arguments());
        if (keys.isEmpty() || keys.getFirst().length > KEY_BYTES_MAX) return CONTINUE;
        long now = shard.env().monotonicNanos();
        if (!asking.mayAsk(leader, now)) return CONTINUE;
        Progress asked =
                request.state(PROGRESS, () -> new Progress(request.target().version(), now));
        var wish = new ReadIndexes.Wish(request.target().number(), keys.getFirst(), index -> {
            asked.index = index;
            shard.scheduler().wake(request, null);
        });
        return new Verdict.Wait(WaitReason.LEADER, () -> asking.ask(leader, wish));
    }

    private boolean isPlainRead(Request request) {
        Target target = request.target();
        Command command = request.command();
        return request.connection().kind() == Connection.Kind.PLAIN
                && target.demand().isLinearizable()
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
    /// is known only by the read before it.
    private static boolean isInPipeline(Connection connection) {
        Habit habit = connection.state(HABIT, Habit::new);
        boolean was = habit.isPipelining;
        habit.isPipelining =
                connection.heldCount() > 0 || !connection.incoming().isEmpty();
        return was || habit.isPipelining;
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
        if (request.confirmed() == null) return false;
        boolean hasExpired = run.hasMetExpired() && shard.rules().hold(Rule.FOLLOWER_SHOWS_NO_EXPIRY);
        if (!hasExpired && !(reply instanceof Reply.Continued)) return false;
        Objects.requireNonNull(request.find(PROGRESS)).index = ReadIndex.NONE;
        return true;
    }
}
