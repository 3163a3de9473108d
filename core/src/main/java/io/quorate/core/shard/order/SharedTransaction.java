package io.quorate.core.shard.order;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.PartObserver;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Sharing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The requests that share one transaction, until each has its reply or has to run singly.
///
/// All but the first stay in their connection's queue meanwhile, so a refusal has little to undo.
final class SharedTransaction implements Sharing, PartObserver {
    private final ShardContext shard;
    private final SharedTransactions.Stages stages;
    private final SharedTransactions.Pace pace;
    private final List<Member> members;
    private final boolean queues;
    private final Request first;
    private final Connection connection;
    private final List<Invocation> parts = new ArrayList<>();
    private final long beganNanos;

    /// The digest of the change feeds by which the members were chosen.
    private final long feeds;

    /// The duration of each part, in the run that has counted.
    private final long[] partNanos;

    private int timedCount;
    private int requestCount;

    SharedTransaction(
            ShardContext shard,
            SharedTransactions.Stages stages,
            SharedTransactions.Pace pace,
            List<Member> members,
            boolean queues) {
        this.shard = shard;
        this.stages = stages;
        this.pace = pace;
        this.members = members;
        this.queues = queues;
        first = members.getFirst().requests().getFirst();
        connection = first.connection();
        beganNanos = nowNanos();
        feeds = shard.partitions().feeds().digest();
        for (Member member : members) {
            requestCount += member.requests().size();
            for (Request each : member.commands()) parts.add(each.invocation());
        }
        partNanos = new long[parts.size()];
    }

    @Override
    public List<Invocation> parts() {
        return parts;
    }

    @Override
    public boolean queues() {
        return queues;
    }

    // ---- The run ----

    Reply run(Execution execution) {
        // Two writes to a key that has got a feed meanwhile would have one event.
        if (shard.partitions().feeds().digest() != feeds && shard.rules().hold(Rule.SHARING_KNOWS_FEEDS))
            throw new Refusal("TRYAGAIN the change feeds have changed");
        execution.observeParts(this);
        execution.share();
        return stages.runAll(parts, execution);
    }

    @Override
    public long nowNanos() {
        return shard.env().monotonicNanos();
    }

    @Override
    public void executed(Command command, long nanos, boolean hasFailed) {
        if (timedCount < partNanos.length) partNanos[timedCount++] = nanos;
    }

    // ---- The replies ----

    @Override
    public void answer(PendingReply outcome) {
        if (outcome.reply() instanceof Reply.Array(List<Reply> replies)) {
            pace.committed(requestCount);
            answerAll(replies, outcome.receipt());
        } else if (isUncertain(outcome.reply()) && shard.rules().hold(Rule.SHARED_DOUBT_IS_UNCERTAIN)) {
            answerAll(Collections.nCopies(parts.size(), outcome.reply()), null);
        } else {
            shard.scheduler().putBack(connection, new Connection.Incoming(first.arguments(), first.address()));
            pace.refused(connection.dequeuedCount() + 1, requestCount);
        }
    }

    private static boolean isUncertain(Reply reply) {
        return reply instanceof Reply.Error(String text) && text.startsWith("UNCERTAIN");
    }

    /// @param replies one for each part
    /// @param receipt that of the transaction; null if its outcome is uncertain
    private void answerAll(List<Reply> replies, @Nullable Receipt receipt) {
        // A client may send a request from inside a reply, so none leaves before all are in line.
        PendingReply pause = PendingReply.pause();
        shard.gate().answer(connection, pause);
        shard.scheduler().skip(connection, requestCount - 1);
        long nanos = nowNanos() - beganNanos;
        int place = 0;
        for (Member member : members) {
            int end = place + member.commands().size();
            answer(member, replies.subList(place, end), place, receipt);
            Target target = member.target();
            if (receipt != null && target != null) stages.answered(target, member.commands(), nanos);
            place = end;
        }
        pause.release();
        shard.gate().deliver(connection);
    }

    /// @param place that of the member's first command among the parts
    private void answer(Member member, List<Reply> replies, int place, @Nullable Receipt receipt) {
        List<Request> commands = member.commands();
        if (member.isMulti()) {
            stages.executed(member.requests().getFirst(), Reply.OK, 0);
            shard.gate().answer(connection, PendingReply.released(Reply.OK));
        }
        for (int i = 0; i < commands.size(); i++) {
            stages.executed(commands.get(i), replies.get(i), partNanos[place + i]);
            if (member.isMulti()) shard.gate().answer(connection, PendingReply.released(Reply.QUEUED));
        }
        boolean isArray = member.isMulti() && (receipt != null || replies.isEmpty());
        Reply reply = isArray ? Reply.array(List.copyOf(replies)) : replies.getFirst();
        if (member.isMulti()) stages.executed(member.requests().getLast(), reply, 0);
        PendingReply pending = PendingReply.released(reply);
        Target target = member.target();
        if (receipt != null && target != null) pending.got(receiptOf(target, receipt), false);
        shard.gate().answer(connection, pending);
    }

    private static Receipt receiptOf(Target target, Receipt all) {
        Receipt its = all.parts().getOrDefault(target.number(), all);
        return new Receipt(
                target.tables(),
                its.level(),
                its.version(),
                its.staleMillis(),
                its.answeredBy(),
                target.mayWrite() ? its.acknowledgedBy() : List.of(),
                all.stamp(),
                its.parts());
    }
}
