package io.quorate.core.shard.request;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Refusal;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.table.PipelineOrder;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A client's connection: the order of its requests, and the order of its replies.
///
/// Requests run in the order in which they arrived. While one waits, those behind it stay in [#incoming()]. Features
/// keep their own state, such as a transaction or a session, in [attachments][#state].
public final class Connection implements Caller {
    /// The kind of client at the other end. It decides what happens to requests for keys that another node
    /// leads.
    public enum Kind {
        /// A client that may ask any node for any key. The node forwards its requests to the leader of the key.
        PLAIN,
        /// A client that keeps a map of the cluster. It is told which node leads.
        DIRECT,
        /// Another node, on behalf of its own clients. It is told that nothing was done, and asks elsewhere.
        REMOTE
    }

    /// Memory of a key or channel that a connection watches, awaits or subscribes to, besides its bytes: its entries in
    /// several maps.
    public static final int NAME_BYTES = 400;

    /// A request behind one that waits.
    public record Incoming(byte[][] words, Address address) {}

    private final long id;
    private final Kind kind;
    private final Client client;
    private final Partitions partitions;
    private final BiPredicate<Connection, byte[][]> readsAllKeys;

    // The state of the Scheduler.
    final ArrayDeque<Incoming> incoming = new ArrayDeque<>();
    long dequeuedCount;
    long overlapCount;

    @Nullable
    WaitReason waitsFor;

    @Nullable
    Request parked;

    // The state of the ReplyGate.
    final ArrayDeque<PendingReply> held = new ArrayDeque<>();
    /// Number of pauses in `held`. The client gets no reply for them.
    int pauseCount;

    @Nullable
    Runnable whenAnswered;

    private Attachments attachments = Attachments.NONE;
    private int database;
    private long scriptsWithoutReads;
    private boolean isClosed;

    /// @param readsAllKeys answers [Caller#readsAllKeys]
    public Connection(
            long id, Kind kind, Client client, Partitions partitions, BiPredicate<Connection, byte[][]> readsAllKeys) {
        this.id = id;
        this.kind = kind;
        this.client = client;
        this.partitions = partitions;
        this.readsAllKeys = readsAllKeys;
    }

    /// A feature's state; null if the feature has attached none.
    public <T> @Nullable T find(Tag<T> tag) {
        return attachments.find(tag);
    }

    /// A feature's state, which is made and attached at its first use.
    public <T> T state(Tag<T> tag, Supplier<T> first) {
        T state = find(tag);
        if (state != null) return state;
        state = first.get();
        attachments = attachments.with(tag, state);
        return state;
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public void awaitReply() {
        client.awaitReply();
    }

    @Override
    public void scriptHasNotRead() {
        scriptsWithoutReads++;
    }

    /// Number of its scripts that have run on this node and called no command that only reads.
    public long scriptsWithoutReads() {
        return scriptsWithoutReads;
    }

    @Override
    public boolean isNode() {
        return kind == Kind.REMOTE;
    }

    @Override
    public boolean seesCluster() {
        return kind == Kind.DIRECT && !partitions.isAlone();
    }

    @Override
    public Optional<String> whyNoArrivals(String table, int partition) {
        return refusalOf(() -> partitions.requireArrivals(table, partition));
    }

    private static Optional<String> refusalOf(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (Refusal refusal) {
            return Optional.ofNullable(refusal.getMessage());
        }
    }

    @Override
    public boolean readsAllKeys(byte[][] arguments) {
        return readsAllKeys.test(this, arguments);
    }

    /// The database that `SELECT` has chosen.
    public int database() {
        return database;
    }

    /// Chooses the database of the next requests. Another node names that of each request instead.
    ///
    /// @param number 0 to [io.quorate.core.store.RowKey#DATABASES_MAX] - 1
    public void select(int number) {
        if (!isNode()) database = number;
    }

    /// A connection of the plain port with the same id, for another client.
    public Connection standIn(Client other) {
        return new Connection(id, Kind.PLAIN, other, partitions, readsAllKeys);
    }

    /// The kind of client at the other end.
    public Kind kind() {
        return kind;
    }

    /// The client at the other end.
    public Client client() {
        return client;
    }

    /// The requests that have not begun, oldest first.
    public Collection<Incoming> incoming() {
        return Collections.unmodifiableCollection(incoming);
    }

    /// Number of requests that have left [#incoming()] so far.
    public long dequeuedCount() {
        return dequeuedCount;
    }

    /// Number of requests that have arrived before an earlier one was answered.
    public long overlapCount() {
        return overlapCount;
    }

    /// The reason why the next requests do not begin yet; null if they may.
    @Nullable
    public WaitReason waitsFor() {
        return waitsFor;
    }

    /// The request that waits and will run again; null if there is none.
    @Nullable
    public Request parked() {
        return parked;
    }

    /// True if a request waits for data in keys, as `BLPOP` does, and none have come yet.
    public boolean lacksData() {
        return waitsFor == WaitReason.DATA;
    }

    /// True if a request waits for what other clients may never write: data in keys, or changes in a feed.
    public boolean awaitsWrites() {
        return lacksData() || waitsFor == WaitReason.CHANGES;
    }

    /// True if the connection has the order `connection`.
    public boolean keepsOrder() {
        return kind == Kind.PLAIN && partitions.pipelineOrder() == PipelineOrder.CONNECTION && !client.isOrderedByKey();
    }

    /// True if a request waits only because its connection uses several partitions.
    public boolean awaitsPartitions() {
        return (waitsFor == WaitReason.ORDER || waitsFor == WaitReason.TRANSACTION || waitsFor == WaitReason.WATCHES)
                && isInCluster();
    }

    /// True if requests may have to wait for other shards.
    public boolean isInCluster() {
        return !partitions.isAlone();
    }

    /// True if a request waits or has not begun: the next one may then run with other settings than the present ones.
    public boolean isBehind() {
        return waitsFor != null || !incoming.isEmpty();
    }

    /// Number of requests without a reply yet. The caller that reads requests from the network must bound it.
    public int unansweredCount() {
        return incoming.size() + heldReplyCount() + (waitsFor == null ? 0 : 1);
    }

    /// As [#unansweredCount()], without a request that waits for data or memory, and those behind it: they are no
    /// load.
    public int busyCount() {
        boolean isIdle = awaitsWrites() || waitsFor == WaitReason.ELSEWHERE || waitsFor == WaitReason.MEMORY;
        return isIdle ? heldReplyCount() : unansweredCount();
    }

    /// Number of replies that may not leave yet.
    public int heldReplyCount() {
        return held.size() - pauseCount;
    }

    /// Number of held replies, and of the pauses among them.
    public int heldCount() {
        return held.size();
    }

    /// Runs a task once, when all held replies have left.
    public void whenAnswered(Runnable task) {
        whenAnswered = task;
    }

    public boolean isClosed() {
        return isClosed;
    }

    /// Drops the requests that have not begun, and the replies that have not left.
    public void close() {
        isClosed = true;
        incoming.clear();
        held.forEach(PendingReply::uncount);
        held.clear();
        pauseCount = 0;
    }
}
