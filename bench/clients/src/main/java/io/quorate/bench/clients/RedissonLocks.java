package io.quorate.bench.clients;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/// Redisson's `RLock` on a primary with replicas, with Redisson's default settings.
final class RedissonLocks implements LockClient.Locks {
    private final RedissonClient client;

    /// @param nodes addresses as `host:port`, the primary first
    RedissonLocks(List<String> nodes) {
        var config = new Config();
        config.useMasterSlaveServers()
                .setMasterAddress("redis://" + nodes.getFirst())
                .addSlaveAddress(
                        nodes.stream().skip(1).map(node -> "redis://" + node).toArray(String[]::new));
        client = Redisson.create(config);
    }

    @Override
    public LockClient.Holder holder(String name, int number) {
        RLock lock = client.getLock(name);
        return () -> {
            boolean isTaken = lock.tryLockAsync(0, LockClient.LEASE_SECONDS, TimeUnit.SECONDS, number)
                    .toCompletableFuture()
                    .join();
            if (!isTaken) throw new IllegalStateException("the lock was not free");
            lock.unlockAsync(number).toCompletableFuture().join();
        };
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
