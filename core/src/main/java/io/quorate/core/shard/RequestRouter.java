package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;
import static io.quorate.core.shard.request.Verdict.Signal.ROUTED;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.bulk.BulkRequests;
import io.quorate.core.shard.bulk.SnapshotReads;
import io.quorate.core.shard.coordinator.SpanningRequests;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.multi.TransactionCommands;
import io.quorate.core.shard.once.TokenPlace;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.partition.WriteBrake;
import io.quorate.core.shard.range.RangeCommands;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Run;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.TargetResolver;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.watermark.Watermarks;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stage *route*: finds the partition of a request and, at each attempt, the replica that carries it out.
record RequestRouter(
        ShardContext shard,
        Features features,
        TargetResolver resolver,
        Backpressure backpressure,
        Run local,
        Run distributed) {
    private static final Reply ANOTHER_EPOCH =
            Reply.error("TRYAGAIN another epoch has begun since this was asked: nothing was done");
    private static final Reply MOVED = Reply.error("TRYAGAIN the keys have moved to another table: nothing was done");

    private static final Reply WATCH_LOST = Reply.error("TRYAGAIN the watched keys have moved: nothing was done");

    // ---- The partition ----

    /// Gives a request its target, or a plan over several partitions.
    Verdict route(Request request) {
        Verdict verdict = features.forwarding.followMoves(request);
        if (!verdict.goesOn()) return verdict;
        try {
            features.bulk.count(request);
            features.causal.joinToken(request);
            if (request.command().readsRange()) RangeCommands.checkLevel(request, shard.partitions());
            verdict = features.scatter.plan(request);
            if (verdict.goesOn()) request.routeTo(targetOf(request));
        } catch (Refusal refused) {
            return new Verdict.Refuse(refused.reply());
        }
        if (verdict.goesOn()) verdict = features.longScript.refuseIfBusy(request);
        if (verdict.goesOn()) verdict = MultiState.enqueue(request);
        if (verdict.goesOn()) verdict = refuseIfMisdirected(request);
        if (verdict.goesOn()) verdict = features.causal.awaitSession(request);
        return verdict.goesOn() ? ROUTED : verdict;
    }

    /// Gives an attempt that stays on this shard its run.
    Run chooseRun(Request request) {
        request.runWith(request.target().spans() ? distributed : local);
        return request.run();
    }

    /// Has a request start again over several partitions, because it cannot run in its own alone.
    void widen(Request request) {
        Target own = request.target();
        Demand demand = own.number() < 0 ? new Demand(Ack.LEADER, false, false, true) : own.demand();
        request.endAttempt();
        request.routeTo(shard.partitions().several(own.with(demand, MultiState.mayWrite(request), false)));
        request.show(PartitionLog.NEWEST);
    }

    /// @throws Refusal as [TargetResolver#targetOf]
    Target targetOf(Request request) {
        try {
            return find(request);
        } catch (RuntimeException | StackOverflowError thrown) {
            throw shard.errors().refusalFor(request.command(), thrown);
        }
    }

    private Target find(Request request) {
        Command command = request.command();
        if (BulkRequests.hasToken(command)) return features.bulk.targetOf(request);
        if (RangeCommands.isPart(request)) return RangeCommands.targetOfPart(request, shard.partitions());
        if (request.connection().isNode() && command.keys().isEmpty() && !TransactionCommands.isOwn(command)) {
            return Watermarks.route(command, shard.partitions().targetIn(request.partition(), command));
        }
        Target target = features.locks.route(request, features.salt.route(request, resolver.targetOf(request)));
        List<Prefix> prefixes = features.parser.prefixesOf(request);
        for (int i = 0; i < prefixes.size(); i++) target = prefixes.get(i).route(request, target);
        return target;
    }

    /// Refuses a request that another node has sent for another partition, because it knows other tables. That node
    /// would mistake the positions of the two partitions in its client's session.
    private static Verdict refuseIfMisdirected(Request request) {
        int found = request.target().number();
        return Verdict.refuseIf(request.partition() >= 0 && found >= 0 && request.partition() != found ? MOVED : null);
    }

    // ---- The replica ----

    /// Forwards a request that must not overtake forwarded ones of its connection, whichever node leads.
    Verdict followEarlier(Request request) {
        if (request.target().spans() && TransactionCommands.isWatch(request.command()))
            return features.forwarding.watchApart(request);
        features.forwarding.ownWrites().admit(request);
        if (!Forwarding.mustFollow(request)) return CONTINUE;
        return forward(request, Forwarding.NOT_YET);
    }

    /// Lets a request go on if this node's replica may carry it out now; else forwards, redirects or parks it.
    Verdict chooseReplica(Request request) {
        if (request.target().spans()) // each attempt finds its leaders
        return TokenPlace.takeClaimed(request) ? routeAfterClaim(request) : watchIfApart(request);
        Verdict verdict = routeAgain(request);
        if (!verdict.goesOn() || request.target().spans()) return verdict;
        verdict = features.blocking.forwarded().stayForwarded(request);
        if (!verdict.goesOn()) return verdict;
        PartitionLog log = request.log();
        boolean isCausal = request.target().isCausal();
        if (isCausal) request.show(features.causal.shownOffset(request));
        else
            request.show(request.mayBeStale() ? log.shownOffset(request.target().demand()) : PartitionLog.NEWEST);
        if (!request.readsNewest() && (!hasSpan(request) || isLeftBehind(request))) request.show(PartitionLog.NEWEST);
        if (request.readsNewest()) verdict = features.followerReads.confirm(request);
        if (!verdict.goesOn()) return verdict;
        if (request.readsNewest()) {
            Reply refusal = refusal(request);
            if (refusal != null) {
                boolean isForwarded = features.forwarding.isForwarded(request);
                return isForwarded ? forward(request, refusal) : features.forwarding.sendBack(request, refusal);
            }
            if (log.isPaused()) {
                return new Verdict.Wait(
                        WaitReason.LEADER,
                        () -> log.park(() -> shard.scheduler().wake(request, null)));
            }
            WriteBrake brake = request.target().partition().brake();
            if (brake.isOn() && request.target().mayWrite())
                return new Verdict.Wait(
                        WaitReason.COPY,
                        () -> brake.await(() -> shard.scheduler().wake(request, null)));
        }
        if (request.isExec() && hasLostWatch(request)) {
            if (request.connection().isNode()) return features.forwarding.sendBack(request, WATCH_LOST);
            if (followWatches(request)) return CONTINUE;
        }
        return isCausal ? checkSession(request) : CONTINUE;
    }

    /// Sends a command of locks to its own partition, once its token of `ONCE` is claimed.
    private Verdict routeAfterClaim(Request request) {
        request.endAttempt();
        request.readFrom(null);
        try {
            request.routeTo(targetOf(request));
        } catch (Refusal refused) {
            return new Verdict.Refuse(refused.reply());
        }
        Verdict verdict = followEarlier(request);
        return verdict.goesOn() ? chooseReplica(request) : verdict;
    }

    private Verdict watchIfApart(Request request) {
        return TransactionCommands.isWatch(request.command()) ? features.forwarding.watchApart(request) : CONTINUE;
    }

    private boolean hasLostWatch(Request exec) {
        return exec.target().number() >= 0 && features.watches.isLost(MultiState.of(exec.connection()));
    }

    /// Makes an `EXEC` a transaction over partitions, which asks the present leaders about its watches.
    ///
    /// @return false if it cannot be one, and so has to answer nil
    private boolean followWatches(Request exec) {
        boolean mayFollow = shard.partitions().hasTransactions()
                && !MultiState.of(exec.connection()).isWatchBroken()
                && SpanningRequests.refusal(exec, shard.partitions()) == null;
        if (mayFollow) widen(exec);
        return mayFollow;
    }

    /// False if this node's copy may lack keys that have come by a move, or have deleted those that have left.
    private boolean hasSpan(Request request) {
        return request.target().partition().ownership().isSettled()
                || SnapshotReads.isOfSnapshot(request)
                || !shard.rules().hold(Rule.COPY_HAS_SPAN);
    }

    /// True if this node's copy gets ever staler, because its disk is full.
    private boolean isLeftBehind(Request request) {
        return backpressure.disks().isLeftBehind(request.target().number()) && !SnapshotReads.isOfSnapshot(request);
    }

    /// Finds the target again if tables have changed or keys have moved while the request waited.
    private Verdict routeAgain(Request request) {
        if (request.target().version() == shard.partitions().version()) return CONTINUE;
        Verdict verdict = features.forwarding.refuseIfMoved(request);
        if (!verdict.goesOn()) return verdict;
        try {
            Target before = request.target();
            Target now = targetOf(request);
            boolean hasMoved = now.number() != before.number();
            if (hasMoved && (request.connection().isNode() || !now.tables().equals(before.tables())))
                return new Verdict.Refuse(MOVED);
            request.routeTo(now);
            if (!hasMoved) return CONTINUE;
            request.endAttempt();
            request.show(PartitionLog.NEWEST);
            return features.blocking.forwarded().moved(request, before).orElseGet(() -> followEarlier(request));
        } catch (Refusal refused) {
            return new Verdict.Refuse(refused.reply());
        }
    }

    /// The reason why this node cannot carry out a request as the leader now; null if it can.
    @Nullable
    Reply refusal(Request request) {
        Reply refusal = request.log().refusal();
        boolean isAnyEpoch = request.epoch() == 0 || request.target().number() < 0;
        if (refusal != null || isAnyEpoch || request.epoch() == request.log().epoch()) return refusal;
        return shard.rules().hold(Rule.FORWARDED_FOR_ONE_REIGN) ? ANOTHER_EPOCH : null;
    }

    /// Ends a causal request here if this replica lacks a part of its session.
    private Verdict checkSession(Request request) {
        Reply refusal = features.causal.refusal(request);
        boolean isPassed =
                CausalRequests.BEHIND.equals(refusal) && !request.command().is(Command.Flag.BLOCKING);
        if (!isPassed) return Verdict.refuseIf(refusal);
        return request.connection().isNode()
                ? features.forwarding.sendBack(request, CausalRequests.BEHIND)
                : forward(request, CausalRequests.BEHIND);
    }

    /// @param refusal the reply if no other node carries the request out, either
    private Verdict forward(Request request, Reply refusal) {
        if (MultiState.needsOwnShard(request) && shard.partitions().hasTransactions()) {
            widen(request); // the keys come here instead
            return CONTINUE;
        }
        if (request.isExec() && MultiState.of(request.connection()).keepsWatches() && followWatches(request))
            return CONTINUE;
        return request.command().is(Command.Flag.BLOCKING)
                ? features.blocking.forwarded().forward(request, refusal)
                : features.forwarding.forward(request, refusal);
    }
}
