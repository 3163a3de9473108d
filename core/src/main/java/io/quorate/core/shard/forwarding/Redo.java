package io.quorate.core.shard.forwarding;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Address;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.table.ReadLevel;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Carries requests out again that have come back from another node, because their keys have moved. They pass the
/// whole pipeline on a connection that stands in for their client's, so they keep their order, and may have become
/// transactions over several partitions. The client's own next requests wait meanwhile: see [Forwarding#followMoves].
final class Redo implements Client {
    /// The settings under which a request was first carried out.
    record Terms(User user, int database, Optional<ReadLevel> level) {
        static Terms of(Connection connection) {
            return new Terms(
                    connection.client().user(),
                    connection.database(),
                    SessionState.of(connection).level());
        }
    }

    private record Job(Terms terms, List<byte[][]> requests, Consumer<Route.Answered> then) {}

    private final ShardContext shard;
    private final Connection connection;
    private final ArrayDeque<Job> waiting = new ArrayDeque<>();

    /// The receivers of the replies to the requests that run.
    private final ArrayDeque<Consumer<Route.Answered>> awaited = new ArrayDeque<>();

    private User user = User.DEFAULT;

    Redo(ShardContext shard, Connection of) {
        this.shard = shard;
        connection = of.standIn(this);
        SessionState.of(of).lendTo(connection);
    }

    Connection connection() {
        return connection;
    }

    /// @param requests as a client sends them
    /// @param then receives the answer to the last one, never from inside this call
    void add(Terms terms, List<byte[][]> requests, Consumer<Route.Answered> then) {
        if (waiting.isEmpty()) shard.env().schedule(0, this::goOn);
        waiting.add(new Job(terms, requests, then));
    }

    /// Begins the next jobs. One on other terms waits for the replies to those before it.
    private void goOn() {
        for (Job next; (next = waiting.peek()) != null; ) {
            if (!awaited.isEmpty() && (!next.terms().equals(Terms.of(connection)) || connection.isBehind())) return;
            waiting.remove();
            user = next.terms().user();
            connection.select(next.terms().database());
            SessionState.of(connection).askFor(next.terms().level());
            for (int i = 1; i < next.requests().size(); i++) awaited.add(_ -> {});
            awaited.add(next.then());
            for (byte[][] words : next.requests()) shard.scheduler().receive(connection, words, Address.ANY);
        }
    }

    @Override
    public void reply(Reply reply) {
        awaited.remove()
                .accept(new Route.Answered(reply, SessionState.of(connection).receipt()));
        if (!waiting.isEmpty()) shard.env().schedule(0, this::goOn);
    }

    @Override
    public User user() {
        return user;
    }
}
