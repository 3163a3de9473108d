package io.quorate.spark.store;

import io.quorate.client.ClientSettings;
import io.quorate.client.QuorateClient;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The use of a client that the tasks of one process share. A client of its own would cost a short task more than its
/// rows do. The pool is static, because Spark gives a data source no object that outlives a task.
public final class Lease implements AutoCloseable {
    /// A client is closed after so long without a lease: longer than the pause between two stages.
    private static final long IDLE_SECONDS = 30;

    private static final Map<ClientSettings, Shared> POOL = new HashMap<>();

    /// Both counts are guarded by the pool.
    private static final class Shared {
        final QuorateClient client;
        long openedCount;
        long closedCount;

        Shared(QuorateClient client) {
            this.client = client;
        }
    }

    private final ClientSettings settings;
    private final Shared shared;
    private boolean isClosed;

    private Lease(ClientSettings settings, Shared shared) {
        this.settings = settings;
        this.shared = shared;
        shared.openedCount++;
    }

    /// @throws io.quorate.client.QuorateException if no address answers, or the login is refused
    public static Lease of(Options options) {
        ClientSettings settings = options.client();
        synchronized (POOL) {
            Shared shared = POOL.get(settings);
            if (shared != null) return new Lease(settings, shared);
        }
        // Outside the lock: a cluster that does not answer must not delay the tasks of another.
        var fresh = new Shared(QuorateClient.connect(settings));
        Lease lease;
        Shared earlier;
        synchronized (POOL) {
            earlier = POOL.putIfAbsent(settings, fresh);
            lease = new Lease(settings, earlier == null ? fresh : earlier);
        }
        if (earlier != null) fresh.client.close();
        return lease;
    }

    public QuorateClient client() {
        return shared.client;
    }

    @Override
    public void close() {
        synchronized (POOL) {
            if (isClosed) return;
            isClosed = true;
            long count = ++shared.closedCount;
            if (count < shared.openedCount) return;
            CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS).execute(() -> closeIfIdleSince(count));
        }
    }

    private void closeIfIdleSince(long openedCount) {
        synchronized (POOL) {
            if (shared.openedCount != openedCount) return;
            POOL.remove(settings);
        }
        shared.client.close();
    }
}
