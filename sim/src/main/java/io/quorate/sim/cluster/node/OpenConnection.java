package io.quorate.sim.cluster.node;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A connection to one shard, which stays open and has no time limit.
public final class OpenConnection implements DefaultClient {
    private final NodeProcess process;
    private final SimShard shard;
    private final ArrayDeque<Consumer<Reply>> awaited = new ArrayDeque<>();
    private @Nullable Connection connection;
    private User user = User.DEFAULT;

    /// A connection to the plain port.
    public OpenConnection(NodeProcess process, SimShard shard, int database) {
        this(process, shard, database, Connection.Kind.PLAIN);
    }

    public OpenConnection(NodeProcess process, SimShard shard, int database, Connection.Kind kind) {
        this.process = process;
        this.shard = shard;
        process.life().after(0, () -> {
            connection = process.connect(shard, this, kind);
            connection.select(database);
        });
    }

    /// Sends a request, also while earlier ones have no reply.
    ///
    /// @param line words with blanks between them; `~` stands for a blank within a word
    /// @param then takes the reply, unless the connection or its process ends before
    public void send(String line, Consumer<Reply> then) {
        send(Exchange.words(line), then);
    }

    /// As above, with the request as its words.
    public void send(List<String> request, Consumer<Reply> then) {

        awaited.add(then);
        use(open -> {
            shard.thread().received();
            shard.shard().receive(open, Exchange.bytes(request));
        });
    }

    /// Runs a task on the shard's thread, behind the requests that were sent.
    public void use(Consumer<Connection> task) {
        process.life().after(0, () -> shard.thread().run(() -> task.accept(Objects.requireNonNull(connection))));
    }

    /// Makes the requests that have not begun those of another user.
    public void logIn(User other) {
        user = other;
    }

    @Override
    public User user() {
        return user;
    }

    public void close() {
        use(open -> shard.shard().disconnect(open));
    }

    @Override
    public void reply(Reply reply) {
        awaited.remove().accept(reply);
    }
}
