package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.PartObserver;
import io.quorate.core.command.Prebuilt;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.RowSource;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Transaction;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Makes the [Execution] of a request, and runs the request's command in it, inside its prefixes.
final class Executions {
    /// Most words of a request that runs before it is known that its keys are in memory.
    private static final int UNCHECKED_ARGUMENTS_MAX = 8;

    private final ShardContext shard;
    private final Features features;
    private final LongScript longScript;
    private final Function<Request, @Nullable Prebuilt> prebuilt;
    /// True for the keys whose values are stamped with their arrival.
    private final Predicate<Key> stamped;

    /// @param prebuilt finds the large values that a script or an `EXEC` has ordered; null if it cannot order
    ///     any
    Executions(ShardContext shard, Features features, Function<Request, @Nullable Prebuilt> prebuilt) {
        this.shard = shard;
        this.features = features;
        this.prebuilt = prebuilt;
        longScript = features.longScript;
        stamped = key -> shard.partitions().keepsArrivals(key.bytes());
    }

    /// Begins a transaction for a request.
    Execution begin(Request request, PartObserver parts) {
        return begin(request, parts, shard.env().monotonicNanos());
    }

    /// @param nowNanos the monotonic time, which was just read
    Execution begin(Request request, PartObserver parts, long nowNanos) {
        var execution = new Execution(
                request.arguments(),
                transactionOf(request, nowNanos),
                request.connection(),
                request.seed(),
                request.options().database());
        execution.runsIn(request.target().number());
        execution.observeParts(parts);
        features.sampler.prepare(request, execution.transaction());
        features.idleTimes.prepare(request, execution.transaction());
        if (request.isExec() || request.command().isScripting()) execution.buildWith(() -> prebuilt.apply(request));
        if (shard.partitions().hasSalt()) {
            execution.interceptWith(features.salt);
            execution.transaction().showing(features.salt::isShown);
        }
        return execution;
    }

    private Transaction transactionOf(Request request, long nowNanos) {
        RowSource source = request.source();
        if (source != null) return source.begin();
        Partition partition = request.target().partition();
        if (!request.readsNewest()) {
            // Asked only here, because the JIT does not inline this call while no read has ever been confirmed.
            Request.Confirmed confirmed = request.confirmed();
            return confirmed == null
                    ? partition.beginReading(request.fetched(), request.shownOffset())
                    : partition.beginReading(request.fetched(), request.shownOffset(), confirmed.time());
        }
        // Beside a long script nothing may write, be it only the deletion of an expired key that WATCH has found.
        boolean mayWrite = !longScript.keeps(request.target().number()) || longScript.isOf(request.connection());
        return mayWrite
                ? partition
                        .begin(request.fetched(), accessOf(request), shard.env().wallMillis(nowNanos))
                        .stamping(stamped)
                        .ordering(partition.ordered())
                : partition.beginReading(request.fetched(), Long.MAX_VALUE);
    }

    private static LockTable.Access accessOf(Request request) {
        Target target = request.target();
        if (target.mayWrite()) return LockTable.Access.WRITE;
        boolean isWeak = !target.demand().isLinearizable() && target.mayBeStale();
        return isWeak || LocalRun.isReadOfAll(request) ? LockTable.Access.STALE : LockTable.Access.READ;
    }

    /// Runs a request, or its next piece.
    Reply run(Request request, Execution execution) {
        Reply known = features.blocking.remote().knownReply(request, execution);
        if (known != null) return known;
        if (BlockingRequests.mayHaveWaited(request)) features.authorizer.checkWoken(request, execution);
        List<Prefix> prefixes = features.parser.prefixesOf(request);
        // EXEC ends its transaction even if a prefix answers in its place.
        if (request.isExec() && !prefixes.isEmpty())
            execution.effect(() -> features.transactions.end(request.connection()));
        Reply reply = runInside(prefixes, request, execution);
        features.blocking.remote().keepReply(request, execution, reply);
        return reply instanceof Reply.Blocked blocked && BlockingRequests.isLastRun(request)
                ? blocked.nothing()
                : reply;
    }

    private Reply runInside(List<Prefix> prefixes, Request request, Execution execution) {
        if (prefixes.isEmpty()) return runCommand(request, execution);
        List<Prefix> inner = prefixes.subList(1, prefixes.size());
        return prefixes.getFirst().run(request, execution, () -> runInside(inner, request, execution));
    }

    private Reply runCommand(Request request, Execution execution) {
        Command command = request.command();
        Continuation rest = request.run().restOf(request);
        if (rest != null) return command.run(execution, () -> rest.run(execution));
        // Most requests find their few keys in memory, and would only look them up twice.
        boolean isShort = request.arguments().length <= UNCHECKED_ARGUMENTS_MAX
                && !command.isScripting()
                && request.source() == null;
        if (!isShort) requireKeys(request, execution.transaction());
        try {
            return execution.run(command);
        } catch (NotResidentException missing) {
            if (isShort) requireKeys(request, execution.transaction());
            throw missing;
        }
    }

    /// Has the heads of all keys fetched together. The command itself asks for a single key.
    private static void requireKeys(Request request, Transaction transaction) {
        if (request.command().keyPlaces(request.arguments()).length <= 1) return;
        List<Key> keys = request.invocation().keys();
        if (request.command().readsValues()) transaction.require(keys);
        else transaction.requirePrefixes(keys);
    }
}
