package io.quorate.core.shard.multi;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.RequestOptions;
import io.quorate.core.shard.request.Sharing;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The transaction of a connection: the commands between `MULTI` and `EXEC`, and the keys that it watches.
public final class MultiState {
    private static final Tag<MultiState> STATE = new Tag<>();
    private static final byte[][] UNWATCH = {"UNWATCH".getBytes(StandardCharsets.US_ASCII)};
    private static final byte[][] MULTI = {"MULTI".getBytes(StandardCharsets.US_ASCII)};

    /// Most watched keys whose map is used again. A cleared map keeps its table.
    private static final int CLEARED_MAX = 12;

    /// Commands queued since `MULTI`; null outside a transaction.
    @Nullable
    CommandQueue queue;
    /// A watch of this node.
    ///
    /// @param existed whether the key existed when the watch began
    /// @param token names the `WATCH` that has begun it
    /// @param partition the partition that had the key then
    /// @param hasArrived see [Watches#adopt]
    record Watch(boolean existed, long token, int partition, BooleanSupplier hasArrived) {}

    /// Keys that this node watches.
    Map<RowKey, Watch> watched = new LinkedHashMap<>();
    /// The keys that were watched elsewhere before they were here, each with the token of its first `WATCH`.
    private final Map<RowKey, Long> tokensElsewhere = new TreeMap<>();
    /// Memory of the watches.
    private long watchBytes;

    /// The token of the first of these commands; 0 if nothing is watched.
    long firstToken;
    /// The token that another node has named for its next `WATCH`; 0 if there is none.
    long nextToken;
    /// True if one of these keys has changed.
    boolean isWatchBroken;
    /// True if the leader that began a watch may have missed a write to its key: see [Watches].
    boolean isWatchLost;
    /// Keys that another node watches for this connection.
    private final List<byte[]> watchedElsewhere = new ArrayList<>();

    private Runnable unwatchElsewhere = () -> {};

    MultiState() {}

    /// The state of a connection.
    public static MultiState of(Connection connection) {
        return connection.state(STATE, MultiState::new);
    }

    /// True inside `MULTI`.
    public static boolean isOpen(Connection connection) {
        MultiState state = connection.find(STATE);
        return state != null && state.queue != null;
    }

    /// True if a connection watches keys.
    public static boolean isWatching(Connection connection) {
        MultiState state = connection.find(STATE);
        return state != null && state.watchedCount() > 0;
    }

    /// Memory of the commands that a connection has queued.
    public static long queuedBytes(Connection connection) {
        MultiState state = connection.find(STATE);
        return state == null || state.queue == null ? 0 : state.queue.bytes();
    }

    /// Memory of the watches of a connection.
    public static long watchBytes(Connection connection) {
        MultiState state = connection.find(STATE);
        return state == null ? 0 : state.watchBytes;
    }

    // ---- A request, which may be an EXEC ----

    /// Queues a request that comes inside `MULTI`.
    public static Verdict enqueue(Request request) {
        // Most connections never need a state, so none is made. The lookup has no method of its own, because the JIT
        // does not inline one that returns a CommandQueue while that class is not loaded.
        MultiState state = request.connection().find(STATE);
        CommandQueue queue = state == null ? null : state.queue;
        if (queue == null || request.command().is(Command.Flag.UNQUEUED)) return CONTINUE;
        RequestOptions options = request.connection().isNode()
                ? request.options()
                : request.options().in(queue.database());
        if (queue.isAborted() || queue.add(new Invocation(request.command(), request.arguments(), options))) {
            return Verdict.answer(Reply.QUEUED);
        }
        return new Verdict.Refuse(
                Reply.error("ERR transaction is larger than " + queue.bytesMax + " bytes, use smaller ones"));
    }

    /// The commands of a request: those that its `EXEC` runs, those that share it, or else its own.
    public static List<Invocation> partsOf(Request request) {
        Sharing sharing = request.sharing();
        if (sharing != null) return sharing.parts();
        return request.isExec() ? of(request.connection()).queued() : List.of(request.invocation());
    }

    /// The keys that decide on the partition of a request, without those of its own prefixes.
    public static List<byte[]> keysOf(Request request) {
        return request.isExec()
                ? of(request.connection()).keys()
                : request.command().keysOf(request.arguments());
    }

    /// True if a request could write.
    public static boolean mayWrite(Request request) {
        if (!request.isExec() && request.sharing() == null)
            return request.command().mayWrite();
        return partsOf(request).stream().anyMatch(part -> part.command().mayWrite());
    }

    /// True for an `EXEC` with a command about its connection or its node, such as `CLIENT` or `INFO`. It is never
    /// forwarded.
    public static boolean needsOwnShard(Request request) {
        return request.isExec() && !partsOf(request).stream().allMatch(part -> runsAnywhere(part.command()));
    }

    /// True if a command does the same at the leader of a transaction's keys as on its client's shard.
    public static boolean runsAnywhere(Command command) {
        return !command.keys().isEmpty()
                || command.is(Command.Flag.WRITE)
                || command.is(Command.Flag.READONLY)
                || command.is(Command.Flag.PUBSUB) && !command.is(Command.Flag.NOSCRIPT)
                || Databases.isSelect(command)
                || TransactionCommands.isOwn(command)
                || command.is(Trait.SAME_ANYWHERE);
    }

    /// All keys of a request's commands if it could write; else none.
    public static List<Key> writtenKeys(Request request) {
        if (!mayWrite(request)) return List.of();
        return partsOf(request).stream().flatMap(part -> part.keys().stream()).toList();
    }

    // ---- The queue ----

    /// The commands queued since `MULTI`; none if one of them was refused.
    public List<Invocation> queued() {
        return queue == null ? List.of() : queue.entries();
    }

    /// Number of commands queued since `MULTI`; -1 outside a transaction.
    public int queuedCount() {
        return queue == null ? -1 : queue.entries().size();
    }

    /// True inside a transaction that `EXEC` would carry out.
    public boolean isWhole() {
        return queue != null && !queue.isAborted();
    }

    /// The database of the requests behind `EXEC`, given that of `EXEC` itself.
    public int databaseAfter(int before) {
        return queue == null ? before : queue.database();
    }

    /// The keys of the queued commands and of their prefixes, and the watched keys.
    public List<byte[]> keys() {
        List<byte[]> keys = new ArrayList<>();
        for (Invocation part : queued())
            keys.addAll(part.options().withKeys(part.command().keysOf(part.arguments())));
        for (RowKey head : watched.keySet()) keys.add(Key.bytesOfHead(head.bytes()));
        keys.addAll(watchedElsewhere);
        return keys;
    }

    /// The transaction for another node, which also ends its watches there.
    ///
    /// @param exec the `EXEC` with its prefixes
    /// @return the requests that the other node carries out together
    public List<byte[][]> handOver(byte[][] exec) {
        List<byte[][]> requests = new ArrayList<>();
        // Keys may still be watched on the other node, for an earlier transaction that was dropped.
        if (watchedElsewhere.isEmpty()) requests.add(UNWATCH);
        requests.add(MULTI);
        for (Invocation part : queued()) requests.add(part.options().forwarded(part.arguments()));
        requests.add(exec);
        return requests;
    }

    // ---- Watched keys ----

    /// Number of keys that `WATCH` named.
    public int watchedCount() {
        return watched.size() + watchedElsewhere.size();
    }

    public boolean isWatchBroken() {
        return isWatchBroken;
    }

    public boolean watchesElsewhere() {
        return !watchedElsewhere.isEmpty();
    }

    /// Learns that another node watches keys for this connection.
    ///
    /// @param unwatch has that node forget all of them
    public void watchElsewhere(Request watch, Runnable unwatch) {
        for (Key key : watch.invocation().keys()) {
            watchedElsewhere.add(key.bytes());
            if (firstToken == 0) firstToken = watch.seed();
            if (!watched.containsKey(key.head()) && tokensElsewhere.putIfAbsent(key.head(), watch.seed()) == null)
                watchBytes += Watches.bytesOf(key.head());
        }
        unwatchElsewhere = unwatch;
    }

    /// The request that goes before a forwarded `WATCH`, and gives it its token.
    public byte[][] naming(Request watch) {
        var sink = new ByteSink(2 * Long.BYTES);
        sink.putLong(firstToken != 0 ? firstToken : watch.seed());
        sink.putLong(watch.seed());
        return new byte[][] {TransactionCommands.NAMING.getBytes(StandardCharsets.US_ASCII), sink.toByteArray()};
    }

    /// @return false if this node watches the key already
    boolean watches(RowKey head, Watch watch) {
        if (firstToken == 0) firstToken = watch.token();
        if (watched.putIfAbsent(head, watch) != null) return false;
        if (!tokensElsewhere.containsKey(head)) watchBytes += Watches.bytesOf(head);
        return true;
    }

    /// All watched keys, each with the token under which its leader knows the watch.
    public Map<RowKey, Long> tokens() {
        if (watched.isEmpty()) return Collections.unmodifiableMap(tokensElsewhere);
        Map<RowKey, Long> all = new TreeMap<>(tokensElsewhere);
        watched.forEach((head, watch) -> all.putIfAbsent(head, watch.token()));
        return all;
    }

    /// Learns that a leader has found a watched key changed, or does not know the watch.
    public void breakWatch() {
        isWatchBroken = true;
    }

    /// Learns that a leader can no longer answer for a watch that it has begun.
    public void loseWatch() {
        isWatchLost = true;
    }

    /// True if the transaction cannot be left to one other node, because that node does not have all its watches.
    public boolean keepsWatches() {
        return !watched.isEmpty() || isWatchLost || isWatchBroken;
    }

    void unwatch() {
        if (watched.size() > CLEARED_MAX) watched = new LinkedHashMap<>();
        else watched.clear();
        tokensElsewhere.clear();
        watchBytes = 0;
        firstToken = 0;
        isWatchBroken = false;
        isWatchLost = false;
        if (watchedElsewhere.isEmpty()) return;
        watchedElsewhere.clear();
        unwatchElsewhere.run();
    }
}
