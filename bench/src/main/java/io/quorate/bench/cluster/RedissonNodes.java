package io.quorate.bench.cluster;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// A primary of Redis with two replicas, driven through Redisson's lock.
record RedissonNodes(Store redis, JavaClient client) implements Store {
    static Store start(Settings settings) throws IOException {
        JavaClients clients = settings.javaClients();
        Store redis = RedisNodes.replicated(Durability.FSYNC, settings);
        try {
            var nodes = ServerProcess.addresses(redis.servers());
            return new RedissonNodes(redis, new JavaClient(clients, "redisson-lock", nodes, "lock:", settings));
        } catch (IOException | RuntimeException failure) {
            redis.close();
            throw failure;
        }
    }

    @Override
    public List<ServerProcess> servers() {
        return redis.servers();
    }

    @Override
    public String version() throws IOException {
        return redis.version();
    }

    @Override
    public Sample measure(Load load, Duration warmUp, Duration window, long seed) throws IOException {
        return client.measure(true, load.connections(), warmUp, window, seed, new Gauge(servers()));
    }

    @Override
    public void close() throws IOException {
        client.close();
        redis.close();
    }
}
