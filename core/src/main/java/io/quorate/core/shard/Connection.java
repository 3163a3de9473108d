package io.quorate.core.shard;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.ReadLevel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// A client's connection: its waiting request, its transaction, and the keys that it watches.
///
/// Requests run in the order in which they arrived. While one waits, those behind it stay in [#incoming].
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

    /// A request behind one that waits.
    ///
    /// @param partition the partition of a request that names no key; [#ANY] if none was given
    /// @param epoch the only epoch in which the request may be carried out; 0 for any
    record Incoming(byte[][] arguments, int partition, long epoch) {
        static final int ANY = -1;
    }

    private final long id;
    private final Kind kind;
    private final Client client;

    /// Requests that have not begun, because one before them waits.
    final ArrayDeque<Incoming> incoming = new ArrayDeque<>();
    /// Number of the first of these that [LookAhead] has seen.
    int lookedAheadCount;
    /// True once it has sent a request of a bulk read.
    boolean readsInBulk;
    /// Keys of its requests under way on tables without leaders: see [LeaderlessRequests#mayBegin].
    final SortedSet<RowKey> openKeys = new TreeSet<>();
    /// Replies that may not leave yet, oldest first.
    final ArrayDeque<Held> held = new ArrayDeque<>();
    /// The reason why its next requests do not begin yet; null if they may. Set by [Waiting] only.
    Waiting.@Nullable Reason waitsFor;
    /// The request that waits and will run again; null if none. Set by [Waiting] only.
    @Nullable
    Request parked;
    /// Commands queued since `MULTI`; null outside a transaction.
    @Nullable
    Queue queue;
    /// Keys that `WATCH` named, each with whether it existed then.
    final Map<RowKey, Boolean> watched = new TreeMap<>();
    /// True if the client has closed its sending side, or is about to be disconnected: see [Shard#leaves].
    boolean isLeaving;
    /// True if a watched key has changed.
    boolean isWatchBroken;
    /// The connection's route to other nodes; null before its first forwarded request.
    @Nullable
    Route route;
    /// The ticket of the request that another node has sent last; null if it has none.
    @Nullable
    Ticket ticket;
    /// Number of its requests that other nodes were asked to run, and that may wait for data there.
    long ticketCount;
    /// The request of another node's client that waits for data; null if there is none. It runs as soon as there are
    /// some, and its client gets a reply for which it has not asked again.
    KeyWaits.@Nullable Wait promised;
    /// Keys that another node watches for this connection.
    final List<byte[]> watchedElsewhere = new ArrayList<>();
    /// Consistency level of commands that name none; empty for that of each key's table.
    Optional<ReadLevel> level = Optional.empty();
    /// Receipt of the last answered command about keys; null if that command was refused.
    @Nullable
    Receipt receipt;

    /// The writes that `WAIT` waits for.
    final OwnWrites writes = new OwnWrites();
    /// The positions that its client has written and seen; null if another node keeps them.
    @Nullable
    ClientSession session;

    /// The checks of its user's rights; null for a connection that reads a copy for another one.
    @Nullable
    Rights rights;

    /// The account of its user when it was last needed; null before. Set by [Rights] only.
    Rights.@Nullable Grant grant;

    /// Its requests whose positions the session still lacks.
    final AwayCounts away = new AwayCounts();

    /// True while a causal read begins that has waited for this node's copy already.
    boolean hasAwaitedCopy;

    /// Runs once, when all held replies have left; null if nothing waits for that.
    @Nullable
    Runnable whenAnswered;

    /// True if replicas that do not lead may answer its reads.
    private boolean readsCopies;

    /// Database of the next requests.
    private int database;

    /// Null for a connection that another node, or a test, speaks through.
    private final @Nullable Partitions partitions;
    private long scriptsWithoutReads;
    private boolean broken;
    private boolean closed;

    Connection(long id, Client client) {
        this(id, Kind.DIRECT, client);
    }

    Connection(long id, Kind kind, Client client) {
        this(id, kind, client, null);
    }

    /// @param partitions say which databases there are
    Connection(long id, Kind kind, Client client, @Nullable Partitions partitions) {
        this.partitions = partitions;
        this.id = id;
        this.kind = kind;
        this.client = client;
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
        return kind == Kind.DIRECT
                && partitions != null
                && partitions.layout(kind).isPresent();
    }

    @Override
    public Optional<String> whyOneDatabase() {
        return kind == Kind.REMOTE || partitions == null ? Optional.empty() : partitions.whyOneDatabase();
    }

    @Override
    public Optional<String> whyNoStreams() {
        return partitions == null ? Optional.empty() : partitions.whyNoStreams();
    }

    @Override
    public Optional<String> whyNoFieldTimes() {
        return partitions == null ? Optional.empty() : partitions.whyNoFieldTimes();
    }

    @Override
    public Optional<String> whyNoArrivals(String table, int partition) {
        return partitions == null ? Optional.empty() : partitions.whyNoArrivals(table, partition);
    }

    @Override
    public boolean readsAllKeys(byte[][] arguments) {
        return rights != null && rights.allowReadingAll(this, arguments);
    }

    /// True if its user has logged in, and may send a command.
    public boolean isAllowed(Command command, byte[][] arguments) {
        return rights != null && rights.allow(this, command, arguments);
    }

    /// The database that `SELECT` has chosen.
    public int database() {
        return database;
    }

    /// Chooses the database of the next requests. Another node names that of each request instead.
    ///
    /// @param number 0 to [RowKey#DATABASES_MAX] - 1
    public void select(int number) {
        if (kind != Kind.REMOTE) database = number;
    }

    /// The kind of client at the other end.
    public Kind kind() {
        return kind;
    }

    /// The client at the other end.
    public Client client() {
        return client;
    }

    /// Number of requests without a reply yet. The caller that reads requests from the network must bound it.
    public int unansweredCount() {
        return incoming.size() + held.size() + (isBusy() ? 1 : 0);
    }

    /// Number of replies that wait in its line.
    public int heldCount() {
        return held.size();
    }

    /// True inside `MULTI`.
    public boolean isInTransaction() {
        return queue != null;
    }

    /// Number of commands queued since `MULTI`; -1 outside a transaction.
    public int queuedCount() {
        return queue == null ? -1 : queue.size();
    }

    /// The keys of the commands queued since `MULTI`, and the watched keys.
    public List<byte[]> queuedKeys() {
        return TransactionCommands.keysOf(this);
    }

    /// True if a command of some kind was queued since `MULTI`.
    public boolean hasQueued(BiPredicate<Command, byte[][]> kind) {
        return queue != null && queue.entries().stream().anyMatch(each -> kind.test(each.command(), each.arguments()));
    }

    /// True inside a transaction that `EXEC` would carry out.
    boolean isTransactionWhole() {
        return queue != null && !queue.isAborted();
    }

    /// Number of keys that `WATCH` named.
    public int watchedCount() {
        return watched.size() + watchedElsewhere.size();
    }

    /// Sets whether replicas that do not lead may answer its reads, as `READONLY` asks.
    public void readCopies(boolean mayRead) {
        readsCopies = mayRead;
    }

    /// True if replicas that do not lead may answer its reads.
    public boolean readsCopies() {
        return readsCopies;
    }

    /// Receipt of the last answered command about keys; empty if that command was refused.
    public Optional<Receipt> receipt() {
        return Optional.ofNullable(receipt);
    }

    /// Number of replicas, not counting the leaders, that are known to have everything that this connection has
    /// written.
    public int copyCount() {
        return writes.copyCount();
    }

    /// Takes note of what a request has written, unless another node sent it: that node keeps the notes for its
    /// own clients.
    ///
    /// @param got null if there is no receipt
    /// @param isSynced whether the tables ask for more than that a write is handed to the operating system
    void wrote(int partition, @Nullable Receipt got, boolean isSynced) {
        if (got != null && kind != Kind.REMOTE) writes.note(partition, got, isSynced);
    }

    /// The level of a request; empty for that of its keys' tables. `AFTER` asks for `causal` at least, unless another
    /// node has added it: that node names the level itself.
    Optional<ReadLevel> levelOf(RequestOptions terms) {
        if (terms.after().isEmpty() || isNode()) return terms.level().isPresent() ? terms.level() : level;
        return Optional.of(terms.level().filter(ReadLevel.LINEARIZABLE::equals).orElse(ReadLevel.CAUSAL));
    }

    /// True if a request depends on its session, whatever the tables of its keys say.
    boolean asksForCausal(RequestOptions terms) {
        return terms.after().isPresent() || levelOf(terms).orElse(null) == ReadLevel.CAUSAL;
    }

    /// Forgets the connection's database, its consistency level, its session and its last receipt.
    void resetLevel() {
        if (session != null) session.reset();
        database = 0;
        level = Optional.empty();
        readsCopies = false;
        receipt = null;
    }

    /// True if it waits for data in keys, as `BLPOP` does, and none has come yet.
    public boolean lacksData() {
        return waitsFor == Waiting.Reason.DATA;
    }

    /// As [#lacksData], or there may be data, and its request runs again.
    public boolean isBlocked() {
        return waitsFor == Waiting.Reason.DATA || parked != null && parked.keyWait != null;
    }

    /// True if the next request has to wait for an earlier one.
    boolean isBusy() {
        return waitsFor != null;
    }

    /// True if a request waits or has not begun: the next one may then run with other settings than the present ones.
    public boolean isBehind() {
        return isBusy() || !incoming.isEmpty();
    }

    /// True if a request of another node was sent back. The requests behind it are refused, too: it will be
    /// sent again, and they must not overtake it.
    boolean isBroken() {
        return broken;
    }

    void breakOff() {
        broken = true;
    }

    /// Forgets the keys that other nodes watch for this connection.
    void unwatchElsewhere() {
        if (watchedElsewhere.isEmpty()) return;
        watchedElsewhere.clear();
        if (route != null) route.unwatch();
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        incoming.clear();
        held.clear();
        if (route != null) route.close();
    }
}
