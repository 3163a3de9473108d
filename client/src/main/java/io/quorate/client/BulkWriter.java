package io.quorate.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Writes many commands without waiting for each, and reports the outcome of each. Nothing is sent twice.
///
/// Writes are sent in batches, in their order, on a connection of their own. A few batches are under way at a time;
/// beyond that, adding waits. Outcomes are reported in order, on the calling thread, inside a later call of this
/// writer. A callback must not call the writer. Not thread-safe.
public final class BulkWriter implements AutoCloseable {
    /// Commands and bytes that complete a batch: enough to share a system call and a sync.
    private static final int BATCH_COMMANDS = 256;

    private static final int BATCH_BYTES = 256 * 1024;

    /// Batches under way: the node has work while the client prepares more.
    private static final int WINDOW_BATCHES = 4;

    private record Added(Write write, Consumer<Outcome> then) {}

    private record Batch(Connection connection, List<Added> writes, List<CompletableFuture<Reply>> replies) {}

    private final Failover failover;
    private final Duration timeout;
    private final Deque<Batch> window = new ArrayDeque<>();
    private List<Added> unsent = new ArrayList<>();
    private int unsentCommands;
    private long unsentBytes;
    private boolean isClosed;

    BulkWriter(Failover failover, Duration timeout) {
        this.failover = failover;
        this.timeout = timeout;
    }

    /// Adds one command.
    public void add(Request request, Consumer<Outcome> then) {
        add(new Added(Write.of(request), then));
    }

    /// Adds commands that run as one transaction. Their keys must share a hash slot.
    public void addTransaction(List<Request> requests, Consumer<Outcome> then) {
        add(new Added(Write.transaction(requests), then));
    }

    /// Sends what was added, and reports all outcomes.
    public void flush() {
        send();
        drainTo(0);
    }

    private void add(Added added) {
        if (isClosed) throw new IllegalStateException("the writer is closed");
        unsent.add(added);
        unsentCommands += added.write().requests().size();
        for (Request request : added.write().requests()) unsentBytes += request.byteCount();
        if (unsentCommands >= BATCH_COMMANDS || unsentBytes >= BATCH_BYTES) send();
    }

    private void send() {
        if (unsent.isEmpty()) return;
        // A batch on a new connection must not overtake those on the old one.
        drainTo(window.isEmpty() || window.getLast().connection().isOpen() ? WINDOW_BATCHES - 1 : 0);
        List<Added> writes = unsent;
        unsent = new ArrayList<>();
        unsentCommands = 0;
        unsentBytes = 0;
        Connection connection;
        try {
            connection = failover.connection();
            // Behind batches that are under way, a question would wait for all of them.
            if (window.isEmpty() || !window.getLast().connection().equals(connection)) {
                failover.prepare(connection, List.of(), timeout);
            }
        } catch (QuorateException failed) {
            drainTo(0);
            writes.forEach(added -> added.then().accept(Write.unsent(failed)));
            return;
        }
        List<Request> requests = new ArrayList<>();
        for (Added added : writes) requests.addAll(added.write().requests());
        window.add(new Batch(connection, writes, connection.send(requests)));
    }

    private void drainTo(int batchCount) {
        Connection blamed = null;
        while (window.size() > (blamed == null ? batchCount : 0)) {
            Batch batch = window.remove();
            int from = 0;
            for (Added added : batch.writes()) {
                int to = from + added.write().requests().size();
                Outcome outcome =
                        added.write().await(batch.connection(), batch.replies().subList(from, to), timeout);
                if (Write.blamesNode(outcome)) blamed = batch.connection();
                added.then().accept(outcome);
                from = to;
            }
        }
        if (blamed != null) failover.leave(blamed);
    }

    /// Closes the connection without waiting. Writes without a reported outcome are uncertain.
    public void abort() {
        isClosed = true;
        unsent.clear();
        window.clear();
        failover.close();
    }

    /// Flushes, and closes the connection.
    @Override
    public void close() {
        try {
            flush();
        } finally {
            abort();
        }
    }
}
