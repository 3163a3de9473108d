package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.ROUTED;
import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Invariant;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.order.SharedTransactions;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.KeyspaceCounts;
import io.quorate.core.shard.request.Address;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Scheduler;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.TargetResolver;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import org.jspecify.annotations.Nullable;

/// Takes each request through the stages, in a fixed order: parse, admit, route, execute, commit, reply.
///
/// Every step returns a [Verdict], and the first one that does not go on decides. The last three stages
/// hand their run on directly: [CommandExecutor] to [Committer] to [Responder]. After a wait a request makes a new
/// attempt, because tables and leaders change meanwhile. Commands like `MULTI` need no commit.
record RequestDispatcher(
        ShardContext shard,
        Features features,

        Admission admission,
        RequestRouter router,
        CommandExecutor executor,
        Responder responder,
        SharedTransactions shared)
        implements Scheduler.Stages {
    /// Connects the stages.
    static RequestDispatcher of(
            ShardContext shard,
            Features features,
            TargetResolver resolver,
            Backpressure backpressure,
            KeyspaceCounts counts,
            CommandObserver observer) {
        var admission = new Admission(shard.lifecycle(), features.authorizer);
        var responder = new Responder(shard, features, counts, observer);
        var local = new LocalRun(shard, features, backpressure, responder);
        var distributed = new DistributedRun(shard, features, responder);
        var router = new RequestRouter(shard, features, resolver, backpressure, local, distributed);
        var executor =
                new CommandExecutor(shard, features, router, new Committer(shard, features, responder), observer);
        var shared = new SharedTransactions(shard, new SharingStages(features, router, observer));
        return new RequestDispatcher(shard, features, admission, router, executor, responder, shared);
    }

    @Override
    public boolean mayBegin(Connection connection, byte[][] words) {
        return features.leaderless.mayBegin(connection, words);
    }

    @Override
    public boolean begin(Connection connection, byte[][] words, Address address) {
        features.blocking.serveKeys(); // waiters go first, even if this request comes from inside the reply to a write
        if (connection.waitsFor() != null) return false;
        if (features.forwarding.refuses(connection, address)) return true;
        Request request;
        try {
            request = features.parser.parse(connection, words, address);
        } catch (Refusal invalid) {
            responder.refuse(connection, features.parser.isExec(words), invalid.reply());
            return true;
        }
        dispatch(request);
        return true;
    }

    @Override
    public void queuedBehind(Request waiting) {
        executor.lookBehind(waiting);
    }

    @Override
    public void dispatch(Request request) {
        Connection connection = request.connection();
        Verdict verdict = admission.admit(request);
        if (request.isExec() || request.command().isScripting()) verdict = noteScripts(request, verdict);
        if (verdict.goesOn()) verdict = router.route(request);
        if (verdict == ROUTED) features.sampler.arrives(request);
        if (verdict == ROUTED) verdict = features.order.follow(request);
        if (verdict == ROUTED) start(shared.begunBy(request));
        else if (verdict instanceof Verdict.Answer(var reply)) shard.gate().answer(connection, reply);
        else if (verdict instanceof Verdict.Refuse(Reply error)) responder.refuse(connection, request.isExec(), error);
        else Invariant.check("a request is routed before it waits", verdict == TAKEN);
    }

    /// A client also takes a script for sent if its request was shed.
    private Verdict noteScripts(Request request, Verdict admitted) {
        if (admitted.goesOn() || admitted instanceof Verdict.Refuse(Reply error) && Errors.isNothingDone(error))
            features.scripts.note(request);
        boolean isPaused = admitted.goesOn()
                && features.scripts.seek(request, () -> shard.scheduler().pause(request));
        return isPaused ? TAKEN : admitted;
    }

    /// Begins a routed request.
    private void start(Request request) {
        boolean isShown =
                request.sharing() == null && request.connection().client().isShown();
        byte[][] arguments = request.arguments();
        if (isShown) MonitorFeed.before(request);
        features.hotKeys.count(request);
        if (request.command().is(Command.Trait.CONNECTION_ONLY)) executor.answerAtOnce(request);
        else attemptFirst(request);
        if (isShown) MonitorFeed.after(request, arguments);
    }

    private void attemptFirst(Request request) {
        features.caches.use(request);
        Verdict verdict = features.scatter.execute(request);
        if (verdict.goesOn()) {
            request.seed(shard.env().random());
            features.blocking.remote().recall(request);
            verdict = router.followEarlier(request);
        }
        Verdict.Wait wait = settle(request, verdict.goesOn() ? attempt(request) : verdict);
        if (wait != null) shard.scheduler().park(request, wait);
    }

    /// Has another node, the replicas of a leaderless table, or this shard carry a request out.
    private Verdict attempt(Request request) {
        Verdict verdict = router.chooseReplica(request);
        if (verdict.goesOn()) verdict = features.leaderless.execute(request);
        if (verdict.goesOn()) verdict = executor.execute(request);
        return verdict;
    }

    @Override
    public Verdict.@Nullable Wait resume(Request request, @Nullable Reply answer) {
        Reply killed = features.longScript.killed(request);
        if (request.connection().isClosed() && !goesOnAlone(request)) {
            features.transactions.end(request.connection());
            shard.scheduler().end(request);
            return null;
        }
        if (shard.lifecycle().hasStopped()) return settle(request, new Verdict.Refuse(stopped(request)));
        Reply reply = killed != null ? killed : answer;
        if (reply == null) return settle(request, attempt(request));
        if (killed != null || BlockingRequests.hasWaited(request)) responder.count(request, reply);
        return settle(request, Verdict.answer(reply));
    }

    /// True if a long script goes on although its client has left, as in Redis. No other node runs it for that client.
    private boolean goesOnAlone(Request request) {
        return features.longScript.isOf(request.connection()) && router.refusal(request) == null;
    }

    private Reply stopped(Request request) {
        String outcome = request.mayBeDone() && request.command().mayWrite()
                ? "UNCERTAIN another node may have taken data for this request, and"
                : "CLUSTERDOWN nothing was written,";
        return Reply.error(
                outcome + " this node has stopped: " + shard.lifecycle().whyStopped());
    }

    /// Ends a routed request as a verdict says, unless the verdict is a wait, which is returned.
    private Verdict.@Nullable Wait settle(Request request, Verdict verdict) {
        if (verdict instanceof Verdict.Answer(PendingReply reply)) finish(request, reply);
        else if (verdict instanceof Verdict.Refuse(Reply error)) finish(request, PendingReply.released(error));
        return verdict instanceof Verdict.Wait wait ? wait : null;
    }

    @Override
    public void finish(Request request, PendingReply reply) {
        responder.finish(request, reply);
    }

    @Override
    public void waits(Request request, @Nullable WaitReason reason) {
        features.blocking.waits(request, reason);
        features.replyRoom.waits(request, reason);
    }

    /// Wakes the requests that no event would wake; to be called several times a second.
    void tick() {
        features.room.wakeIf(request -> router.refusal(request) != null);
        features.longScript.tick();
        features.pieces.tick();
        features.replyRoom.tick();
        features.blocking.tick();
        features.spanning.participants.tick();
    }
}
