package io.quorate.core.shard;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends the replies of each connection in the order of its requests, each once it is released.
///
/// A client that gets a reply may send a request, or disconnect itself or others, inside the call. So the
/// connection's line is read again after each reply.
final class ReplyGate {
    /// Connections with held replies. Invariant: all whose `held` is not empty, except one that replies are
    /// being sent to.
    private final Set<Connection> holding = new LinkedHashSet<>();
    private final Rules rules;
    private final Function<NodeId, String> nodeNames;
    private final TableStates states;
    /// The reason why nothing more becomes durable; null as long as something may.
    private @Nullable String whyFailed;

    /// @param nodeNames the name of each node in receipts
    /// @param states the state of each table in receipts
    ReplyGate(Rules rules, Function<NodeId, String> nodeNames, TableStates states) {
        this.states = states;
        this.rules = rules;
        this.nodeNames = nodeNames;
    }

    /// Sends the reply now if it may leave, else puts it at the end of its connection's line.
    void answer(Connection connection, Held held) {
        if (connection.isClosed()) return;
        boolean isNext = connection.held.isEmpty() || !rules.hold(Rule.REPLIES_IN_ORDER);
        if (isNext && mayLeave(held)) {
            tell(connection, held);
            return;
        }
        connection.held.add(held);
        holding.add(connection);
    }

    /// Answers all held replies, because nothing more becomes durable: writes are uncertain, reads are refused.
    void fail(String why) {
        whyFailed = why;
        for (Connection connection : List.copyOf(holding)) deliver(connection);
    }

    /// Sends the first replies in a connection's line, as far as they may leave.
    void deliver(Connection connection) {
        for (Held first; (first = connection.held.peek()) != null && mayLeave(first); ) {
            connection.held.remove();
            tell(connection, first);
        }
        if (!connection.held.isEmpty()) return;
        holding.remove(connection);
        Runnable whenAnswered = connection.whenAnswered;
        connection.whenAnswered = null;
        if (whenAnswered != null) whenAnswered.run();
    }

    /// Forgets the connection of a disconnected client.
    void forget(Connection connection) {
        holding.remove(connection);
    }

    private boolean mayLeave(Held held) {
        return held.isReleased() || whyFailed != null;
    }

    private void tell(Connection connection, Held held) {
        if (held.isNotDone()) connection.receipt = null;
        Reply reply = held.isNotDone() ? held.reply() : replyOf(connection, held);
        if (connection.session != null && !connection.isNode()) connection.session.left();
        if (held.isNotDone()) connection.client().notDone(reply);
        else connection.client().reply(reply);
    }

    private Reply replyOf(Connection connection, Held held) {
        if (held.isSessionToken()) return tokenOf(connection);
        if (held.isReceipt())
            return connection.receipt().map(its -> reply(connection, its)).orElse(Reply.NULL);
        return noted(connection, held, outcome(held));
    }

    /// Keeps the receipt of a request. An error is answered without its receipt, because clients read how an
    /// error begins.
    private Reply noted(Connection connection, Held held, Reply reply) {
        Receipt receipt = held.receipt();
        ClientSession session = connection.session;
        if (session != null && held.isReleased() && !connection.isNode()) session.told(reply, held);
        if (reply instanceof Reply.Error) {
            connection.receipt = null;
            return reply;
        }
        if (held.isWithoutReceipt()) connection.receipt = null;
        if (receipt == null) return reply;
        connection.receipt = receipt;
        return held.isWithReceipt() ? Reply.array(List.of(reply, reply(connection, receipt))) : reply;
    }

    private Reply reply(Connection connection, Receipt receipt) {
        return receipt.reply(nodeNames, states.of(receipt.table()), tokenOf(connection));
    }

    private static Reply tokenOf(Connection connection) {
        return connection.session == null ? Reply.NULL : Reply.bulk(connection.session.token());
    }

    private Reply outcome(Held held) {
        if (held.isReleased()) return held.reply();
        return Reply.error(
                held.wrote()
                        ? "UNCERTAIN the write may or may not have been applied: " + whyFailed
                        : "TRYAGAIN what was read may not last: " + whyFailed);
    }
}
