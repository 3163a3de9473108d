package io.quorate.server.net;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// What the [Clients] of a node's shards have in common. Any thread may call.
public final class AllClients {
    private final ShardThreads threads;
    private final Map<Long, ClientConnection> byId = new ConcurrentHashMap<>();
    private final AtomicInteger peak = new AtomicInteger();

    final Allowances.Tables allowances = new Allowances.Tables();

    /// The rights to exceed `limits.clients-bytes`: for a request, a reply, an answer of another shard, and the rows
    /// of a transaction.
    final Permits requests = new Permits();

    final Permits replies = new Permits();
    final Permits answers = new Permits();
    final Permits rows = new Permits();

    /// Memory of the names that the clients watch, await or subscribe to.
    final AtomicLong namesBytes = new AtomicLong();

    /// The shards that have a client in `MONITOR`.
    final List<Monitors> monitoring = new CopyOnWriteArrayList<>();

    public AllClients(ShardThreads threads) {
        this.threads = threads;
    }

    public ShardThreads threads() {
        return threads;
    }

    public int count() {
        return byId.size();
    }

    /// The highest number of clients so far.
    public int peak() {
        return peak.get();
    }

    /// The client with an ID; null if there is none. Its state belongs to its shard: see [ClientConnection#onItsShard].
    public @Nullable ClientConnection find(long id) {
        return byId.get(id);
    }

    /// All clients in the order in which they connected.
    public List<ClientConnection> list() {
        return byId.values().stream()
                .sorted(Comparator.comparingLong(ClientConnection::id))
                .toList();
    }

    void added(ClientConnection client) {
        byId.put(client.id(), client);
        peak.accumulateAndGet(count(), Math::max);
    }

    void removed(ClientConnection client) {
        byId.remove(client.id());
    }
}
