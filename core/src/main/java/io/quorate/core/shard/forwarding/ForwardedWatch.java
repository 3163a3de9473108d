package io.quorate.core.shard.forwarding;

import io.quorate.core.command.Databases;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// One attempt to have other leaders carry out a `WATCH`, or the `EXEC` behind it.
///
/// Unlike other forwarded requests, these hold up their connection until they are answered. So they can begin again
/// after a planned change, and no later request has overtaken them.
final class ForwardedWatch {
    private static final Reply NO_LEADER = Reply.error("TRYAGAIN no leader has answered yet: nothing was done");

    private final Forwarding forwarding;
    private final ShardContext shard;
    private final Route route;
    private final Request request;
    private final Connection connection;
    private final MultiState multi;

    ForwardedWatch(Forwarding forwarding, Route route, Request request) {
        this.forwarding = forwarding;
        this.route = route;
        this.request = request;
        shard = forwarding.shard();
        connection = request.connection();
        multi = MultiState.of(connection);
    }

    /// Sends a `WATCH` to the leader of its partition.
    Verdict begin(Reply refusal) {
        byte[][] words = forwarding.wordsOf(request);
        List<byte[][]> requests =
                shard.partitions().hasTransactions() ? List.of(multi.naming(request), words) : List.<byte[][]>of(words);
        return await(List.of(forwarding.asked(request, requests, Route.Watch.BEGINS, refusal, answered -> {
            if (Route.isMoved(answered.reply())) again();
            else begun(replyOf(answered));
        })));
    }

    /// Sends each leader its keys of a `WATCH`.
    Verdict beginApart() {
        Partitions partitions = shard.partitions();
        SortedMap<Integer, List<byte[]>> parts = new TreeMap<>();
        try {
            for (byte[] key : MultiState.keysOf(request)) {
                int partition = partitions.targetOf(key).number();
                parts.computeIfAbsent(partition, _ -> new ArrayList<>(List.of(request.arguments()[0])))
                        .add(key);
            }
        } catch (Refusal refused) { // a table has changed since the first attempt
            return new Verdict.Refuse(refused.reply());
        }
        List<Reply> replies = new ArrayList<>();
        List<Route.Asked> questions = new ArrayList<>();
        parts.forEach((partition, words) -> questions.add(new Route.Asked(
                connection.client().user(),
                partition,
                List.of(
                        multi.naming(request),
                        Databases.in(request.options().database(), words.toArray(byte[][]::new))),
                false,
                Route.Watch.BEGINS,
                NO_LEADER,
                answered -> {
                    replies.add(answered.reply());
                    if (replies.size() == parts.size()) begunApart(replies);
                },
                partitions.spanVersion(partition))));
        return await(questions);
    }

    private void begunApart(List<Reply> replies) {
        Reply reply = replies.stream()
                .filter(each -> each instanceof Reply.Error && !Route.isMoved(each))
                .findFirst()
                .orElse(Reply.OK);
        if (reply instanceof Reply.Error || replies.stream().noneMatch(Route::isMoved))
            begun(PendingReply.released(reply).withoutReceipt());
        else again();
    }

    private void begun(PendingReply reply) {
        if (isOver()) return;
        multi.watchElsewhere(request, route::unwatch);
        // The watch may still begin, but too late for the reads behind it.
        if (reply.reply() instanceof Reply.Error) multi.breakWatch();
        shard.scheduler().finish(request, reply);
    }

    /// Sends a transaction to the leader that watches its keys.
    Verdict exec(Reply refusal) {
        List<byte[][]> requests = multi.handOver(forwarding.wordsOf(request));
        return await(List.of(forwarding.asked(request, requests, Route.Watch.REQUIRED, refusal, this::executed)));
    }

    private void executed(Route.Answered answered) {
        if (isOver()) return;
        if (Route.isWatchLost(answered)) {
            multi.loseWatch();
            again();
            return;
        }
        if (answered.reply() instanceof Reply.Array) connection.select(multi.databaseAfter(connection.database()));
        shard.scheduler().finish(request, replyOf(answered));
    }

    /// True if the client has left, or was answered when the shard stopped.
    private boolean isOver() {
        return connection.isClosed() || shard.lifecycle().hasStopped();
    }

    private Verdict await(List<Route.Asked> questions) {
        forwarding.awaited().add(request);
        return new Verdict.Wait(WaitReason.WATCHES, () -> questions.forEach(route::ask));
    }

    private PendingReply replyOf(Route.Answered answered) {
        PendingReply reply = PendingReply.waiting(answered.reply(), false);
        Forwarding.take(request, answered, reply, true);
        return reply;
    }

    /// Makes the next attempt once the earlier requests are answered: these may have come back, too.
    private void again() {
        if (isOver()) return;
        Runnable wake = () -> shard.env().schedule(0, () -> {
            if (!isOver()) shard.scheduler().wake(request, null);
        });
        if (connection.heldCount() == 0) wake.run();
        else connection.whenAnswered(wake);
    }
}
