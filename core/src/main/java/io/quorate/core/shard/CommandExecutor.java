package io.quorate.core.shard;

import io.quorate.core.command.CutShort;
import io.quorate.core.command.Execution;
import io.quorate.core.command.PartObserver;
import io.quorate.core.command.Prebuilt;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.coordinator.SpanningRequests;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.RowSource;
import io.quorate.core.shard.request.Run;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Rows;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import org.jspecify.annotations.Nullable;

/// The stage *execute*: has a request's command run, and decides what follows if the run ends without a reply.
///
/// A run has no effect before the [Committer] applies all of it or nothing. So a run that misses rows is dropped, and
/// the request runs again later. A request with more work than fits into one turn runs in pieces
/// ([Run#restOf]), and each piece follows the same rules. A script that takes longer than a turn is dropped as
/// well, and runs again as a [LongScriptRun].
final class CommandExecutor {
    private static final Tag<Prebuilt> ORDERS = new Tag<>();

    private final ShardContext shard;
    private final Features features;
    private final LongScript longScript;
    private final RequestRouter router;
    private final Executions executions;
    private final RowWaits rows;
    private final Committer committer;

    private final PartObserver inTurn;
    private final PartObserver aside;
    private final Transaction withoutRows;

    CommandExecutor(
            ShardContext shard,
            Features features,
            RequestRouter router,
            Committer committer,
            CommandObserver observer) {
        this.shard = shard;
        this.features = features;
        this.router = router;
        executions = new Executions(shard, features, this::prebuiltOf);
        rows = new RowWaits(shard, features.replyRoom, new LookAhead(features.parser, router));
        this.committer = committer;
        withoutRows = Transaction.reading(Rows.remote(0, 0, shard.rules()), Fetched.NOTHING, 0, 0, shard.rules());
        longScript = features.longScript;
        inTurn = new RunParts(shard.env(), observer, longScript::begins);
        aside = new RunParts(shard.env(), observer, longScript::runs);
    }

    /// Runs a request, or its next piece, unless another request keeps its keys.
    Verdict execute(Request request) {
        Verdict verdict = features.replyRoom.admitAhead(request);
        if (!verdict.goesOn()) return verdict;
        Run run = chooseRun(request);
        verdict = run.begin(request);
        if (!verdict.goesOn()) return verdict;
        Run.Ended ended = run.ended();
        if (ended != null) return runAndCommit(request, ended.execution(), ended, ended.beganNanos());
        long beganNanos = shard.env().monotonicNanos();
        return runAndCommit(request, executions.begin(request, inTurn, beganNanos), null, beganNanos);
    }

    /// Runs and answers a command that is [Command.Trait#CONNECTION_ONLY].
    void answerAtOnce(Request request) {
        long beganNanos = shard.env().monotonicNanos();
        var execution = new Execution(request.arguments(), withoutRows, request.connection(), 0);
        Reply reply;
        try {
            reply = request.command().body().execute(execution);
        } catch (RuntimeException | StackOverflowError thrown) {
            reply = shard.errors().refusalFor(request.command(), thrown).reply();
        }
        committer.responder().replyAtOnce(request, execution, reply, beganNanos);
    }

    private Run chooseRun(Request request) {
        Run routed = router.chooseRun(request);
        return longScript.isOf(request.connection()) ? runAside(request, routed) : routed;
    }

    private LongScriptRun runAside(Request request, Run routed) {
        var run = new LongScriptRun(routed, longScript, executions, aside, rows);
        request.runWith(run);
        return run;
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

    // ---- The run ----

    private Reply runInTurn(Request request, Execution execution) {
        try {
            return executions.run(request, execution);
        } finally {
            execution.release();
        }
    }

    /// The reply of a run; throws the reason why there is none.
    private Reply outcome(Request request, Execution execution, Run.@Nullable Ended ended) {
        try {
            return ended == null ? runInTurn(request, execution) : ended.outcome();
        } catch (RuntimeException | StackOverflowError thrown) {
            if (shard.errors().isUnexpected(thrown)) features.transactions.takeBack(request, execution);
            throw shard.errors().refusalFor(request.command(), thrown);
        }
    }

    /// Hands a run to the next stage, or drops it and has the request wait.
    ///
    /// @param ended the run if it was made beside the shard's thread; null to make it now
    private Verdict runAndCommit(Request request, Execution execution, Run.@Nullable Ended ended, long beganNanos) {
        Reply reply;
        try {
            reply = outcome(request, execution, ended);
        } catch (Refusal refused) {
            reply = refused.reply();
        } catch (TooLargeException tooLarge) {
            if (takeOrder(request)) return executeWider(request);
            return request.run().tooLarge(request, execution, String.valueOf(tooLarge.getMessage()), beganNanos);
        } catch (NotResidentException missing) {
            return missing.isElsewhere() ? executeWider(request) : rows.await(request, missing);
        } catch (CutShort cut) {
            return executeAside(request, cut);
        }
        return committer.commit(request, execution, reply, beganNanos);
    }

    // ---- Runs that start again ----

    /// Takes the order for a large value that a run within one partition has left; false if there is none.
    private static boolean takeOrder(Request request) {
        Prebuilt orders = request.find(ORDERS);
        return orders != null && orders.takeOrder() != null;
    }

    private Verdict executeWider(Request request) {
        router.widen(request);
        return execute(request);
    }

    /// Has a script start again beside the leader's thread, once no other script runs there.
    private Verdict executeAside(Request request, CutShort cut) {
        request.requireLeader();
        if (!request.readsNewest()) return shard.scheduler().delay(request, WaitReason.TURN, 0);
        if (longScript.take(request, cut))
            return runAside(request, router.chooseRun(request)).start(request);
        request.run().release(request); // the script that has the place may wait for these holds
        return new Verdict.Wait(WaitReason.SCRIPT);
    }

    /// See [RowWaits#lookBehind].
    void lookBehind(Request waiting) {
        rows.lookBehind(waiting);
    }
}
