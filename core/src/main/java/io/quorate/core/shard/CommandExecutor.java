package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.CutShort;
import io.quorate.core.command.Execution;
import io.quorate.core.command.PartObserver;
import io.quorate.core.command.Prebuilt;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.coordinator.SpanningRequests;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.RowSource;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowGate;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The stage *execute*: runs a request's command, inside its prefixes, in a transaction on its partition.
///
/// A run has no effect before the [Committer] applies all of it or nothing. So a run that misses rows is dropped, and
/// the request runs again later. A request with more work than fits into one turn runs in `Pieces`, and each piece
/// follows the same rules. A script that takes longer than a turn is dropped as well, and runs again beside the shard's
/// thread ([LongScript]).
final class CommandExecutor {
    private static final Tag<Prebuilt> ORDERS = new Tag<>();

    private final ShardContext shard;
    private final Features features;
    private final LongScript longScript;
    private final RequestRouter router;
    private final LookAhead lookAhead;
    private final Committer committer;
    /// True for the keys whose values are stamped with their arrival.
    private final Predicate<Key> stamped;

    private final PartObserver inTurn;
    private final PartObserver aside;

    CommandExecutor(
            ShardContext shard,
            Features features,
            RequestRouter router,
            Committer committer,
            CommandObserver observer) {
        this.shard = shard;
        this.features = features;
        this.router = router;
        lookAhead = new LookAhead(features.parser, router);
        this.committer = committer;
        longScript = features.longScript;
        stamped = key -> shard.partitions().keepsArrivals(key.bytes());
        inTurn = new Parts(shard.env(), observer, longScript::begins);
        aside = new Parts(shard.env(), observer, longScript::runs);
    }

    /// Runs a request, or its next piece, unless another request keeps its keys.
    Verdict execute(Request request) {
        boolean isAside = longScript.isOf(request.connection());
        if (isAside && longScript.isUnderWay()) return new Verdict.Wait(WaitReason.ASIDE);
        Verdict verdict = router.chooseRun(request).begin(request);
        if (!verdict.goesOn()) return verdict;
        if (isAside) return resumeAside(request);
        long beganNanos = shard.env().monotonicNanos();
        Execution execution = executionOf(request, inTurn);
        return runAndCommit(request, execution, null, beganNanos);
    }

    private static LockTable.Access accessOf(Request request) {
        Target target = request.target();
        if (target.mayWrite()) return LockTable.Access.WRITE;
        boolean isWeak = !target.demand().isLinearizable() && target.mayBeStale();
        return isWeak || LocalRun.isReadOfAll(request) ? LockTable.Access.STALE : LockTable.Access.READ;
    }

    private Execution executionOf(Request request, PartObserver parts) {
        var execution = new Execution(
                request.arguments(),
                transactionOf(request),
                request.connection(),
                request.seed(),
                request.options().database());
        execution.runsIn(request.target().number());
        execution.observeParts(parts);
        features.sampler.prepare(request, execution.transaction());
        features.idleTimes.prepare(request, execution.transaction());
        if (request.isExec() || request.command().isScripting()) execution.buildWith(() -> prebuiltOf(request));
        if (shard.partitions().hasSalt()) {
            execution.interceptWith(features.salt);
            execution.transaction().showing(features.salt::isShown);
        }
        return execution;
    }

    /// A run within one partition that orders a value starts again as a transaction, which can build it in pieces.
    private @Nullable Prebuilt prebuiltOf(Request request) {
        RowSource source = request.source();
        if (source != null) return source.prebuilt();
        boolean mayWiden = shard.partitions().hasTransactions()
                && !request.connection().seesCluster()
                && !SpanningRequests.changesLock(request);
        return mayWiden ? request.state(ORDERS, Prebuilt::new) : null;
    }

    private Transaction transactionOf(Request request) {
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
                        .begin(request.fetched(), accessOf(request))
                        .stamping(stamped)
                        .ordering(partition.ordered())
                : partition.beginReading(request.fetched(), Long.MAX_VALUE);
    }

    // ---- The run ----

    private Reply runInTurn(Request request, Execution execution) {
        try {
            return run(request, execution);
        } finally {
            execution.release();
        }
    }

    /// The reply of a run; throws the reason why there is none.
    private Reply outcome(Request request, Execution execution, LongScript.@Nullable Attempt ended) {
        try {
            return ended == null ? runInTurn(request, execution) : ended.outcome();
        } catch (RuntimeException | StackOverflowError thrown) {
            if (shard.errors().isUnexpected(thrown)) features.transactions.takeBack(request, execution);
            throw shard.errors().refusalFor(request.command(), thrown);
        }
    }

    private Reply run(Request request, Execution execution) {
        Reply known = features.blocking.remote().knownReply(request, execution);
        if (known != null) return known;
        if (BlockingRequests.mayHaveWaited(request)) features.authorizer.checkWoken(request, execution);
        List<Prefix> prefixes = features.parser.prefixesOf(request);
        // EXEC ends its transaction even if a prefix answers in its place.
        if (request.isExec() && !prefixes.isEmpty())
            execution.effect(() -> features.transactions.end(request.connection()));
        Reply reply = runInside(prefixes, request, execution);
        features.blocking.remote().keepReply(request, execution, reply);
        return reply;
    }

    private Reply runInside(List<Prefix> prefixes, Request request, Execution execution) {
        if (prefixes.isEmpty()) return runCommand(request, execution);
        List<Prefix> inner = prefixes.subList(1, prefixes.size());
        return prefixes.getFirst().run(request, execution, () -> runInside(inner, request, execution));
    }

    private Reply runCommand(Request request, Execution execution) {
        Command command = request.command();
        Continuation rest = features.pieces.restOf(request);
        if (rest != null) return command.run(execution, () -> rest.run(execution));
        boolean hasOneKey =
                command.keys().size() == 1 && command.keys().getFirst().isOneKey();
        List<Key> keys = hasOneKey ? List.of() : request.invocation().keys();
        if (keys.size() > 1) { // the command itself asks for a single key
            if (command.readsValues()) execution.transaction().require(keys);
            else execution.transaction().requirePrefixes(keys);
        }
        return execution.run(command);
    }

    /// Hands a run to the next stage, or drops it and has the request wait.
    ///
    /// @param ended the run if it was made beside the shard's thread; null to make it now
    private Verdict runAndCommit(
            Request request, Execution execution, LongScript.@Nullable Attempt ended, long beganNanos) {
        Reply reply;
        try {
            reply = outcome(request, execution, ended);
        } catch (Refusal refused) {
            reply = refused.reply();
        } catch (TooLargeException tooLarge) {
            Prebuilt orders = request.find(ORDERS);
            if (orders != null && orders.takeOrder() != null) {
                router.widen(request);
                return execute(request);
            }
            return request.run().tooLarge(request, execution, String.valueOf(tooLarge.getMessage()), beganNanos);
        } catch (NotResidentException missing) {
            if (!missing.isElsewhere()) return awaitRows(request, missing);
            router.widen(request);
            return execute(request);
        } catch (CutShort cut) {
            request.requireLeader();
            if (!request.readsNewest()) return shard.scheduler().delay(request, WaitReason.TURN, 0);
            if (longScript.take(request, cut)) return beginAside(request);
            request.run().release(request); // the script that has the place may wait for these holds
            return new Verdict.Wait(WaitReason.SCRIPT);
        }
        if (!request.readsNewest() && needsLeader(request, execution, reply)) {
            request.requireLeader();
            return shard.scheduler().delay(request, WaitReason.TURN, 0);
        }
        if (features.followerReads.leavesToLeader(request, execution.transaction(), reply))
            return shard.scheduler().delay(request, WaitReason.TURN, 0);
        long replyBytes = ReplyRoom.sizeOf(request, reply);
        Verdict verdict = replyBytes == 0 ? CONTINUE : admitReply(request, execution, reply, replyBytes, beganNanos);
        if (!verdict.goesOn()) return verdict;
        verdict = features.pieces.awaitBuilds(request, execution.transaction(), reply);
        if (verdict.goesOn()) verdict = features.idleTimes.conclude(request, execution, beganNanos);
        if (!verdict.goesOn()) features.longScript.free(request);
        else verdict = features.pieces.takePlace(request, reply);
        if (verdict.goesOn()) verdict = features.blocking.remote().awaitPresence(request, execution, reply);
        if (verdict.goesOn()) verdict = committer.commit(request, execution, reply, beganNanos);
        return verdict;
    }

    /// Drops a run whose reply is too large, or has no room yet.
    private Verdict admitReply(Request request, Execution execution, Reply reply, long bytes, long beganNanos) {
        if (isUnderWay(request)) return CONTINUE;
        String bound = features.replyRoom.exceededBy(reply, bytes);
        if (bound != null) return request.run().tooLarge(request, execution, bound, beganNanos);
        Verdict verdict = features.replyRoom.admit(request, bytes);
        if (!verdict.goesOn()) request.run().release(request);
        return verdict;
    }

    /// True for a long script, and for a request in pieces behind its first one. Others wait for these, and only one of
    /// each runs at a time, so they do not wait for memory.
    private boolean isUnderWay(Request request) {
        return longScript.isOf(request.connection()) || features.pieces.restOf(request) != null;
    }

    /// Only a leader's writes wake a request. And a session may see an expiry only once that is logged, or a replica
    /// whose clock is behind would show the key again.
    private static boolean needsLeader(Request request, Execution execution, Reply reply) {
        return reply instanceof Reply.Blocked
                || request.target().isCausal() && execution.transaction().hasMetExpired();
    }

    private Verdict awaitRows(Request request, NotResidentException missing) {
        if (request.source() == null && !isUnderWay(request)) {
            Verdict verdict = features.replyRoom.admitRows(request);
            if (!verdict.goesOn()) return verdict;
        }
        if (longScript.isOf(request.connection())) longScript.startAnew();
        return new Verdict.Wait(WaitReason.ROWS, () -> {
            shard.scheduler().fetch(request, missing);
            lookBehind(request);
        });
    }

    /// Has the store read the keys of the requests that are queued behind one that waits for rows.
    void lookBehind(Request waiting) {
        if (waiting.source() == null) lookAhead.behind(waiting);
    }

    // ---- Beside the shard's thread ----

    private Verdict beginAside(Request request) {
        // Nothing may write to the script's partition while it runs, so the transactions there end first.
        var all = new NotResidentException(List.of(RowGate.ALL_KEYS), List.of());
        if (request.target().partition().isHeld(all)) return awaitRows(request, all);
        Execution execution = executionOf(request, aside);
        return longScript.prepare(request, execution, () -> run(request, execution));
    }

    private Verdict resumeAside(Request request) {
        LongScript.Attempt ended = longScript.ended();
        return ended == null ? beginAside(request) : runAndCommit(request, ended.execution, ended, ended.beganNanos);
    }

    /// Reports the scripts and commands within a run.
    private record Parts(ShardEnv env, CommandObserver observer, BiConsumer<Boolean, String> scripts)
            implements PartObserver {
        @Override
        public void scriptBegins(boolean isFunction, String name) {
            scripts.accept(isFunction, name);
        }

        @Override
        public long nowNanos() {
            return env.monotonicNanos();
        }

        @Override
        public void executed(Command command, long nanos, boolean hasFailed) {
            observer.executedWithin(command, nanos, hasFailed);
        }
    }
}
