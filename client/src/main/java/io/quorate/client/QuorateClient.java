package io.quorate.client;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A client of one Quorate cluster or node. Thread-safe; threads share one connection, so a blocking command such as
/// `BLPOP` needs a client of its own.
///
/// ```java
/// try (QuorateClient client = QuorateClient.connect("127.0.0.1:7001,127.0.0.1:7002")) {
///     client.write("HSET", "orders:1", "total", 42).orThrow();
///     String total = client.read("HGET", "orders:1", "total").text();
/// }
/// ```
///
/// After a failure the client connects to the next address. It repeats reads, and repeats an uncertain write under a
/// token of `ONCE`, so that the write takes effect once.
public final class QuorateClient implements AutoCloseable {
    /// The pause between two questions for a watermark.
    private static final Duration WATERMARK_PAUSE = Duration.ofMillis(200);

    private final Connector connector;
    private final @Nullable Session session;
    private final Failover failover;
    private final Sender sender;
    private final KeyByKey keyByKey = new KeyByKey();

    private QuorateClient(ClientSettings settings) {
        connector = new Connector(settings);
        session = settings.session() ? new Session() : null;
        failover = new Failover(connector, settings.addresses(), session);
        sender = new Sender(settings);
    }

    /// @param addresses `host:port`, several with commas
    public static QuorateClient connect(String addresses) {
        return connect(ClientSettings.of(addresses));
    }

    /// @throws QuorateException if no address answers, or the login is refused
    public static QuorateClient connect(ClientSettings settings) {
        var client = new QuorateClient(settings);
        try {
            client.failover.connection();
            return client;
        } catch (RuntimeException failed) {
            client.close();
            throw failed;
        }
    }

    public Tables tables() {
        return new Tables(this);
    }

    public Locks locks() {
        return new Locks(failover, sender, connector.settings().timeout());
    }

    // ---- Commands ----

    /// Runs a command that writes nothing. The command is repeated after a failure that may pass.
    ///
    /// @throws QuorateException if the command is refused, or no node answers in time
    public Reply read(Request request) {
        keyByKey.onRequest(Write.checked(request));
        return failover.read(request);
    }

    public Reply read(String command, Object... arguments) {
        return read(Request.of(command, arguments));
    }

    /// The values of string keys, with one `MGET`; nil for a key that is absent.
    public List<Reply> getAll(List<String> keys) {
        return keys.isEmpty() ? List.of() : read(Request.of("MGET", keys)).list();
    }

    /// The keys of a range table in order. Each iteration reads them anew, in pages.
    public Iterable<RangeReader.Entry> range(KeyRange range) {
        return () -> new RangeReader(range, this::read);
    }

    /// Sends a command, and waits for its outcome. The command takes effect at most once.
    public Outcome write(Request request) {
        keyByKey.onRequest(request);
        return write(Write.of(request));
    }

    public Outcome write(String command, Object... arguments) {
        return write(Request.of(command, arguments));
    }

    /// Runs commands between `MULTI` and `EXEC`. Their keys must share a hash slot.
    public Outcome transaction(List<Request> requests) {
        return write(Write.transaction(requests));
    }

    /// As [#transaction(List)], but refused as a whole if the lock has had a later holder.
    public Outcome transaction(Lock lock, List<Request> requests) {
        return write(Write.transaction(requests).fenced(lock));
    }

    private Outcome write(Write write) {
        return sender.send(failover, write, connector.settings().timeout());
    }

    /// Repeats a write until it is applied or refused for good, so that it outlasts a failover. Only for writes that
    /// are harmless if they take effect twice, or late. No attempt begins after twice the time-out.
    ///
    /// @param write one attempt, such as `() -> client.write("HSET", key, "total", 42)`
    /// @return the last outcome; after an uncertain attempt never *not applied*
    public Outcome repeat(Supplier<Outcome> write) {
        var deadline = Deadline.after(connector.settings().timeout().multipliedBy(2));
        Outcome.Uncertain doubt = null;
        for (int attempt = 0; ; attempt++) {
            Outcome outcome = write.get();
            if (outcome instanceof Outcome.Uncertain uncertain) doubt = uncertain;
            if (outcome.mayPass() && deadline.pause(attempt)) continue;
            return doubt != null && outcome instanceof Outcome.NotApplied refused
                    ? new Outcome.Uncertain(doubt.reason() + "; on a retry: " + refused.reason())
                    : outcome;
        }
    }

    /// The warning that was logged when a thread asked key by key; empty if none did.
    public Optional<String> keyByKeyHint() {
        return keyByKey.hint();
    }

    // ---- Session ----

    /// A token for all that this client has written and seen, for [#joinSession] of another client.
    ///
    /// @throws IllegalStateException if the settings have no session
    public String sessionToken() {
        return session().token().orElseGet(() -> read("SESSION").text());
    }

    /// Lets the causal reads of this client see at least what a token names.
    ///
    /// @throws QuorateException if the token is damaged, or of another cluster; the session stays as it is then
    /// @throws IllegalStateException if the settings have no session
    public void joinSession(String token) {
        var unused = session();
        if (token.equalsIgnoreCase("RESET")) throw new QuorateException("'" + token + "' is no session token", false);
        read("SESSION", token);
    }

    private Session session() {
        if (session == null) throw new IllegalStateException("the client keeps no session: see withSession()");
        return session;
    }

    // ---- Completeness ----

    public Watermark watermark(String table) {
        return Watermark.of(read("WATERMARK", table));
    }

    /// Waits until no write to a table at or before an instant can still appear.
    ///
    /// @throws QuorateException after the timeout, with the partition or node that the watermark waits for
    public Watermark awaitComplete(String table, Instant instant, Duration timeout) {
        long start = System.nanoTime();
        while (true) {
            Watermark watermark;
            try {
                watermark = watermark(table);
            } catch (QuorateException failed) {
                if (!failed.isTransient() || System.nanoTime() - start >= timeout.toNanos()) throw failed;
                continue; // the read has paused between its attempts
            }
            if (watermark.covers(instant)) return watermark;
            Duration left = timeout.minusNanos(System.nanoTime() - start);
            if (left.isNegative() || left.isZero()) {
                String reason = watermark.waitsFor().isEmpty()
                        ? "that time has not come yet"
                        : "it waits for " + String.join("; ", watermark.waitsFor());
                throw new QuorateException(
                        "table '" + table + "' is not complete up to " + instant + " after " + timeout.toMillis()
                                + " ms: its watermark is "
                                + watermark.time().map(Instant::toString).orElse("unknown")
                                + ", and " + reason,
                        true);
            }
            Failover.pause(left.compareTo(WATERMARK_PAUSE) < 0 ? left : WATERMARK_PAUSE);
        }
    }

    /// Reads a whole table, on a connection of its own. The call may take 30 minutes, or the time-out if that is
    /// longer, but only while the node is alive.
    ///
    /// @param field the field with the event time; null for the ids of stream entries
    /// @throws QuorateException if the command is refused, or no node serves it for the time-out
    public Lateness lateness(String table, @Nullable String field) {
        Request request = field == null ? Request.of("LATENESS", table) : Request.of("LATENESS", table, field);
        try (Failover own = failover.another()) {
            return Lateness.of(new LongRead(connector).run(own, request));
        }
    }

    // ---- Change feeds ----

    /// The first page of a query, without a wait for new events.
    ///
    /// @throws QuorateException if the table has no feed, or the [cursor is lost][QuorateException#isCursorLost]
    public ChangePage changePage(ChangeQuery query) {
        return ChangePage.of(failover.read(query.request(0)));
    }

    /// Opens a reader of a table's changes. `NOW` and `OLDEST` are the places that they name during this call.
    ///
    /// @throws QuorateException if the table has no feed
    public ChangeReader changes(ChangeQuery query) {
        return new ChangeReader(
                failover.another(),
                query.from(
                        query.start().map(start -> changePage(start).cursor()).orElse(query.from())),
                connector.settings().timeout());
    }

    // ---- Bulk reads and writes ----

    /// Divides a bulk read into splits that follow the store's partitions.
    ///
    /// @param splitCountMin large partitions are cut until there are about this many splits
    /// @throws QuorateException if there is no such table, or a partition has no leader
    public ReadPlan plan(Selection selection, int splitCountMin) {
        return Plans.of(selection, read(Plans.request(selection, List.of())), splitCountMin, true);
    }

    /// As above, for the keys between the bounds of a range. Only the partitions with such keys are read.
    public ReadPlan plan(Selection selection, KeyRange bounds, int splitCountMin) {
        return Plans.of(selection, read(Plans.request(selection, bounds.option())), splitCountMin, true);
    }

    /// As [#plan], for a snapshot: all splits show one moment of the cluster, and never half a transaction. Writes
    /// pause for that moment. The snapshot ends when nobody has read it for ten minutes.
    ///
    /// @throws QuorateException also if a table of the selection has no leaders
    public ReadPlan planSnapshot(Selection selection, int splitCountMin) {
        return planSnapshot(selection, null, splitCountMin, null);
    }

    /// As above, for other keys of the same moment.
    ///
    /// @param earlier a split of [#planSnapshot(Selection, int)]
    public ReadPlan planSnapshot(Selection selection, int splitCountMin, Split earlier) {
        return planSnapshot(selection, null, splitCountMin, earlier);
    }

    /// As above, for the keys between the bounds of a range.
    ///
    /// @param bounds null for all keys
    /// @param earlier null for a new snapshot
    public ReadPlan planSnapshot(
            Selection selection, @Nullable KeyRange bounds, int splitCountMin, @Nullable Split earlier) {
        return Plans.of(selection, read(Plans.snapshotRequest(selection, bounds, earlier)), splitCountMin, true);
    }

    /// As [#plan], but no leader is asked. The splits are read through the client's own addresses, from copies that may
    /// lack acknowledged writes, whatever the watermark says.
    public ReadPlan planEventual(Selection selection, int splitCountMin) {
        return Plans.of(selection, read(Plans.request(selection, List.of("EVENTUAL"))), splitCountMin, false);
    }

    /// Reads a split from the nearest copy, on a connection of its own.
    public SplitReader open(Split split, ReadOptions options) {
        return new SplitReader(nearest(split), split, options);
    }

    /// Counts the rows of a split without fetching their content.
    public RowCounts count(Split split, ReadOptions options) {
        try (Failover nearest = nearest(split)) {
            return SplitReader.count(nearest, split, options);
        }
    }

    private Failover nearest(Split split) {
        return new Failover(connector, Plans.addresses(split, connector.settings()));
    }

    /// Opens a writer for many commands.
    public BulkWriter bulkWriter() {
        return new BulkWriter(failover.another(), connector.settings().timeout());
    }

    /// Sends commands without waiting for each, and returns their outcomes in order.
    public List<Outcome> writeAll(List<Request> requests) {
        requests.forEach(Write::checked);
        List<Outcome> outcomes = new ArrayList<>(requests.size());
        try (BulkWriter writer = bulkWriter()) {
            for (Request request : requests) writer.add(request, outcomes::add);
        }
        return outcomes;
    }

    /// Closes all connections, also those of readers and writers.
    @Override
    public void close() {
        failover.close();
        connector.close();
    }
}
