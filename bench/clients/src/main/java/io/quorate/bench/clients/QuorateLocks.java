package io.quorate.bench.clients;

import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.IntegerOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// `LOCK` and `UNLOCK` through Lettuce in cluster mode: one connection per node, shared by all requests in flight.
final class QuorateLocks implements LockClient.Locks {
    private static final Word LOCK = new Word("LOCK");
    private static final Word UNLOCK = new Word("UNLOCK");

    private record Word(String text) implements ProtocolKeyword {
        @Override
        public byte[] getBytes() {
            return text.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private final RedisClusterClient client;
    private final StatefulRedisClusterConnection<String, String> connection;

    /// @param nodes addresses as `host:port`
    QuorateLocks(List<String> nodes) {
        client = RedisClusterClient.create(
                nodes.stream().map(node -> RedisURI.create("redis://" + node)).toList());
        connection = client.connect(StringCodec.ASCII);
    }

    @Override
    public LockClient.Holder holder(String name, int number) {
        return () -> {
            long token = ask(LOCK, name, TimeUnit.SECONDS.toMillis(LockClient.LEASE_SECONDS));
            if (ask(UNLOCK, name, token) != 1) throw new IllegalStateException("the lock was not held");
        };
    }

    private long ask(Word command, String name, long argument) {
        var arguments = new CommandArgs<>(StringCodec.ASCII).addKey(name).add(argument);
        Long reply = connection
                .async()
                .dispatch(command, new IntegerOutput<>(StringCodec.ASCII), arguments)
                .toCompletableFuture()
                .join();
        if (reply == null) throw new IllegalStateException("the lock was not free");
        return reply;
    }

    @Override
    public void close() {
        connection.close();
        client.shutdown();
    }
}
