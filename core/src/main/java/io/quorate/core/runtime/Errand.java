package io.quorate.core.runtime;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import java.util.function.Consumer;

/// A single command that this node carries out for another node or for the console, on a connection of its own. Its
/// user has been admitted there.
public final class Errand implements Client {
    private final Shard shard;
    private final ShardEnv env;
    private final Consumer<Reply> then;
    private final Connection connection;

    private Errand(Shard shard, ShardEnv env, Consumer<Reply> then) {
        this.shard = shard;
        this.env = env;
        this.then = then;
        connection = shard.connect(this, Connection.Kind.PLAIN);
    }

    /// @param then receives the reply
    public static void run(Shard shard, ShardEnv env, byte[][] request, Consumer<Reply> then) {
        shard.receive(new Errand(shard, env, then).connection, request);
    }

    @Override
    public void reply(Reply reply) {
        then.accept(reply);
        env.schedule(0, () -> shard.disconnect(connection));
    }

    @Override
    public User user() {
        return User.NODE;
    }
}
