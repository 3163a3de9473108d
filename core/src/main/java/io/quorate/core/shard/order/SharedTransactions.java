package io.quorate.core.shard.order;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import java.util.List;
import java.util.Objects;

/// Has neighbouring requests of a pipeline share one transaction over their partitions. They then take effect at one
/// moment, in their order, and need not wait for each other.
public final class SharedTransactions {
    /// The stages of the request path, for requests that do not pass them one by one.
    public interface Stages {
        /// @throws Refusal if the request is invalid
        Request parse(Connection connection, Connection.Incoming words);

        /// True if a request would be admitted now. Reports nothing.
        boolean allows(Request request);

        /// @throws Refusal if the request would be refused
        Target targetOf(Request request);

        /// Runs commands as those of a `MULTI`.
        Reply runAll(List<Invocation> parts, Execution execution);

        /// Reports a request that was carried out, to `MONITOR` and the statistics.
        ///
        /// @param nanos duration of its command
        void executed(Request request, Reply reply, long nanos);

        /// Counts a command or a `MULTI` for the figures of its tables.
        ///
        /// @param nanos time since the shared transaction began
        void answered(Target target, List<Request> commands, long nanos);
    }

    private static final Tag<Pace> STATE = new Tag<>();

    /// Most requests of a transaction: all that a connection has in progress by default. On 64 partitions, 64 requests
    /// would each need a record and messages of their own.
    private static final int REQUESTS_MAX = 1_024;

    /// After a refusal, so many requests run singly, and later transactions may have so many at least.
    private static final int REQUESTS_MIN = 64;

    /// Round trips that a transaction must save to wait for held keys. Fewer requests are faster one by one, where
    /// those of all connections share their commits.
    private static final int QUEUEING_TRIPS = 32;

    private static final Command COMMAND =
            Command.named("pipeline").arity(1).internal().does(SharedTransactions::run);
    private static final byte[][] WORDS = {{}};

    /// The state of a connection.
    static final class Pace {
        private int countMax = REQUESTS_MAX;

        /// The [Connection#dequeuedCount()] up to which requests run singly.
        private long singlyUntil;

        void committed(int requestCount) {
            if (2 * requestCount > countMax) countMax = Math.min(2 * countMax, REQUESTS_MAX);
        }

        /// @param next the number of the first request that runs again
        void refused(long next, int requestCount) {
            singlyUntil = next + Math.min(requestCount, REQUESTS_MIN);
            countMax = Math.max(requestCount / 4, REQUESTS_MIN);
        }
    }

    private final ShardContext shard;
    private final Stages stages;

    public SharedTransactions(ShardContext shard, Stages stages) {
        this.shard = shard;
        this.stages = stages;
    }

    /// The request to start for a routed one: one that stands for it and its queued neighbours, or else itself.
    public Request begunBy(Request first) {
        return first.connection().isBehind() && mayBegin(first) ? shareIfItPays(first) : first;
    }

    private Request shareIfItPays(Request first) {
        Connection connection = first.connection();
        Pace pace = connection.state(STATE, Pace::new);
        if (connection.dequeuedCount() < pace.singlyUntil) return first;
        boolean isSingleWrite = first.target().number() >= 0 && first.target().mayWrite();
        if (isSingleWrite && Candidates.isCrowded(shard, connection.incoming().size() + 1)) return first;
        var candidates = new Candidates(shard, stages, first, pace.countMax);
        Target terms = candidates.termsIfItPays();
        if (terms == null) {
            pace.singlyUntil = connection.dequeuedCount() + candidates.requestCount();
            return first;
        }
        var request = new Request(connection, COMMAND, WORDS, first.options(), null, first.address());
        request.routeTo(shard.partitions().several(terms));
        request.standFor(new SharedTransaction(
                shard, stages, pace, candidates.members(), candidates.tripCount() >= QUEUEING_TRIPS));
        return request;
    }

    private boolean mayBegin(Request first) {
        Connection connection = first.connection();
        if (connection.kind() != Connection.Kind.PLAIN
                || !shard.partitions().hasTransactions()
                || !first.hasTarget()
                || MultiState.isOpen(connection)
                || MultiState.isWatching(connection)) return false;
        if (Candidates.isMulti(first.command())) return true;
        // With the order `key`, requests for single partitions do not wait for each other.
        return (first.target().number() < 0 || connection.keepsOrder()) && Candidates.isShareable(first);
    }

    private static Reply run(Execution execution) {
        Request request = Objects.requireNonNull(((Connection) execution.caller()).parked());
        return ((SharedTransaction) Objects.requireNonNull(request.sharing())).run(execution);
    }
}
