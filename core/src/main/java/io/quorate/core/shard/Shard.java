package io.quorate.core.shard;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.bulk.Pace;
import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.leaderless.Witnesses;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.blocking.ForwardedWaits;
import io.quorate.core.shard.cache.Caches;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.InternalErrors;
import io.quorate.core.shard.env.Lifecycle;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.feed.ChangeFeeds;
import io.quorate.core.shard.forwarding.RemoteLeaders;
import io.quorate.core.shard.forwarding.ReplicaWait;
import io.quorate.core.shard.forwarding.SyncCounts;
import io.quorate.core.shard.idle.IdleTimes;
import io.quorate.core.shard.load.HotKeys;
import io.quorate.core.shard.load.RequestSampler;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.partition.Backpressure;
import io.quorate.core.shard.partition.KeyspaceCounts;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.RowStats;
import io.quorate.core.shard.partition.StoreFeed;
import io.quorate.core.shard.partition.Sweep;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.readindex.FollowerReads;
import io.quorate.core.shard.request.Address;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PartitionProvider;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.ReplyGate;
import io.quorate.core.shard.request.Scheduler;
import io.quorate.core.shard.request.ScriptKeeper;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.stamp.CommitWait;
import io.quorate.core.shard.standalone.StandaloneProvider;
import io.quorate.core.shard.standalone.StandaloneTables;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Division;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A shard: one thread of a node, with its partitions, its clients' connections and its commit log.
///
/// All entrances are called on that thread, and none waits. The path of a write:
/// 1. The [Scheduler] begins the request in its connection's order. The [RequestDispatcher] has it parsed, admitted,
///    routed and executed.
/// 2. The [Committer] appends the write set to the log of its [Partition], and the [Responder] puts the reply in line.
/// 3. The end of the turn starts one write and one sync for everything appended in the turn
///    ([CommitLog#endTurn()]).
/// 4. When these are complete, the held replies leave ([ReplyGate]), and the records go to the store
///    ([StoreFeed]).
/// 5. Once the store has applied the records, they leave the overlay.
public final class Shard {

    /// Number of a single node's only partition.
    public static final int ONLY_PARTITION = Partitions.ONLY;

    /// Elements of collections are remembered in so small a part of the memory that a command may read.
    private static final int WITNESSES_SHARE = 8;

    /// Interval of the shard's periodic work.
    private static final long TICK_NANOS = 50_000_000;

    private final ShardEnv env;
    private final Lifecycle lifecycle = new Lifecycle();
    private final ShardConfig config;
    private final CommitLog log;
    private final StoreFeed feed;
    private final PartitionContext storage;
    private final PartitionProvider provider;
    private final Partitions partitions;
    private final Scheduler scheduler;
    private final ReplyGate gate;
    private final Features features;
    private final RequestDispatcher dispatcher;
    private final KeyspaceCounts keyspaceCounts = new KeyspaceCounts();
    /// The sweeps of each partition, made when they are first due.
    private final Map<Partition, List<Sweep>> sweeps = new TreeMap<>(Partition.BY_NUMBER);

    private boolean keepsWayBack;
    private long connectionCount;
    private long lastSyncNanos;

    /// A single node's shard, which serves requests once [#start] has replayed the log.
    ///
    /// @param commands without those that the shard adds: see [Features]
    /// @param log makes the commit log, given its listener
    public Shard(
            ShardEnv env,
            List<Command> commands,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            ShardConfig config,
            Rules rules,
            CommandObserver observer) {
        this(env, commands, store, log, config, rules, observer, new StandaloneTables(Division.HASH), 0);
    }

    /// As below, for a node without an identity.
    public Shard(
            ShardEnv env,
            List<Command> commands,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            ShardConfig config,
            Rules rules,
            CommandObserver observer,
            StandaloneTables tables,
            long origin) {
        this(env, commands, store, log, config, rules, observer, tables, origin, 0);
    }

    /// A single node's shard with given tables, which the `TABLE` commands share.
    ///
    /// @param origin 0, or the number of a restored log; session tokens with another number are refused
    /// @param identity see [Partitions#identity()]
    public Shard(
            ShardEnv env,
            List<Command> commands,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            ShardConfig config,
            Rules rules,
            CommandObserver observer,
            StandaloneTables tables,
            long origin,
            long identity) {
        this(
                env,
                commands,
                store,
                log,
                config,
                rules,
                observer,
                (storage, gate) -> new StandaloneProvider(storage, gate, tables, isSynced(config), origin, identity),
                RemoteLeaders.NONE);
        tables.measureWith(features.hotKeys);
    }

    Shard(
            ShardEnv env,
            List<Command> commands,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            ShardConfig config,
            Rules rules,
            CommandObserver observer,
            BiFunction<PartitionContext, ReplyGate, PartitionProvider> providerOf,
            RemoteLeaders leaders) {
        this.env = env;
        this.config = config;
        this.log = log.apply(new LogListener());
        feed = new StoreFeed(env, store, config.backlogBytesMax(), new FeedListener());
        storage = storageOver(store, rules);
        gate = new ReplyGate(rules, new ReplyMemory(env), this::finalForm);
        provider = providerOf.apply(storage, gate);
        partitions = provider.partitions();
        var errors = new InternalErrors(env);
        scheduler = new Scheduler(env, errors, this::dispatcher);
        var context = new ShardContext(env, lifecycle, rules, errors, partitions, scheduler, gate);
        features = new Features(context, storage, leaders, commands, observer, keyspaceCounts);
        dispatcher = RequestDispatcher.of(
                context, features, provider.resolver(), storage.backpressure(), keyspaceCounts, observer);
    }

    private PartitionContext storageOver(OrderedStore store, Rules rules) {
        var memory = new RowMemory(
                config.rowCacheBytesMax(),
                env.cacheBlocks(),
                config.rangeBytesMax(),
                config.readBytesMax(),
                config.writeBytesMax());
        memory.limitRows(config.readRowsMax());
        var backpressure = new Backpressure(env, memory, log, feed, () -> partitions, config.backlogBytesMax());
        var witnesses = new Witnesses(config.readBytesMax() / WITNESSES_SHARE);
        return new PartitionContext(
                env,
                lifecycle,
                rules,
                log,
                store,
                memory,
                feed,
                backpressure,
                new KeyEvents(),
                witnesses,
                this::isUpgraded,
                new ArrayList<>());
    }

    /// See [io.quorate.core.store.Transaction#upgraded].
    public boolean isUpgraded() {
        return !keepsWayBack && partitions.map().map(SlotMap::isCurrent).orElse(true);
    }

    /// Sets whether a single node writes only what the last release can read.
    public void keepWayBack(boolean keeps) {
        keepsWayBack = keeps;
    }

    private static boolean isSynced(ShardConfig config) {
        return config.durability() == ShardConfig.Durability.FSYNC;
    }

    private RequestDispatcher dispatcher() {
        return dispatcher;
    }

    private Reply finalForm(Connection connection, PendingReply reply) {
        return features.receipts.leaves(connection, reply);
    }

    // ---- Start ----

    /// Replays the records that the store lacks, then serves requests.
    ///
    /// @param records the recovered records above those in the store, in order
    /// @param whenServing runs once requests are served
    public void start(Iterator<LogRecord> records, Runnable whenServing) {
        provider.replay(records, () -> {
            lifecycle.serve();
            // Replayed records may not be synced yet. Replies that depend on them wait for the log's progress.
            provider.progressed();
            env.scheduleTick(TICK_NANOS, this::tick);
            whenServing.run();
        });
    }

    // ---- Clients ----

    /// Connects a client. In a cluster, the client is told which node leads the keys that it asks for.
    public Connection connect(Client client) {
        return connect(client, Connection.Kind.DIRECT);
    }

    /// Connects a client.
    ///
    /// @param kind decides what happens to requests for keys that another node leads
    public Connection connect(Client client, Connection.Kind kind) {
        return features.connect(provider.connectionId(++connectionCount), kind, client);
    }

    /// Disconnects a client, and drops its requests that were not carried out yet.
    public void disconnect(Connection connection) {
        features.disconnect(connection);
    }

    /// Learns that a client has closed its sending side, or is about to be disconnected. Its requests are still
    /// answered, but a pop that waits takes nothing.
    public void leaves(Connection connection) {
        ForwardedWaits.leaves(connection);
    }

    /// Forgets a connection's transaction, watched keys and level, as `RESET` asks.
    public void reset(Connection connection) {
        features.transactions.end(connection);
        SessionState.of(connection).reset();
        connection.select(0);
    }

    /// Takes a request; its reply comes through [Client#reply], in the order of the connection's requests.
    ///
    /// @param arguments the command's name first, at least that; not changed afterwards
    public void receive(Connection connection, byte[][] arguments) {
        scheduler.receive(connection, arguments, Address.ANY);
    }

    /// True if [#expect] saves more time than it takes.
    public boolean gainsFromHints() {
        Partition sole = partitions.sole();
        return sole != null && sole.rows().gainFromPrefetch();
    }

    /// Prepares the leader of all keys for a pipeline's next requests. Only a hint.
    ///
    /// @param hashes [Key#hashOfHead] of their first arguments, which are mostly keys; overwritten
    public void expect(int[] hashes, int count) {
        Partition sole = partitions.sole();
        if (sole != null) sole.rows().prefetch(hashes, count);
    }

    /// Takes a request from another node. It is refused unless its partition is in the state that the address names.
    public void receive(Connection connection, byte[][] arguments, Address address) {
        scheduler.receive(connection, arguments, address);
    }

    /// The partitions, for the services that work on them without a request.
    public Partitions partitions() {
        return partitions;
    }

    /// Their storage.
    public PartitionContext storage() {
        return storage;
    }

    /// The memory of the replies. It has no limit until one is set.
    public ReplyMemory replyMemory() {
        return gate.memory();
    }

    /// The keys that this node's clients use most.
    public HotKeys hotKeys() {
        return features.hotKeys;
    }

    public RequestSampler sampler() {
        return features.sampler;
    }

    /// The tables with `max-bytes`.
    public Caches caches() {
        return features.caches;
    }

    /// The change feeds.
    public ChangeFeeds feeds() {
        return features.feeds;
    }

    public ValueTypes types() {
        return features.types;
    }

    /// The times since keys were last used.
    public IdleTimes idleTimes() {
        return features.idleTimes;
    }

    /// The keys that clients watch in the partitions of this shard.
    public Watches watches() {
        return features.watches;
    }

    /// The syncs of what clients have written.
    public SyncCounts syncCounts() {
        return new SyncCounts(env, log, features.replicaCounts);
    }

    /// Waits until enough other replicas hold everything that a connection has written, each as durably as its
    /// table asks. A single node has no other replicas.
    ///
    /// @param wanted number of replicas, not counting the leaders of the written partitions
    /// @param then receives the number of replicas: at least `wanted`, unless [ReplicaWait#end] ended the wait
    ///     or a failover has cut off a write
    public ReplicaWait awaitReplicas(Connection connection, long wanted, LongConsumer then) {
        return ReplicaWait.forCopies(env, features.replicaCounts, connection, wanted, then);
    }

    /// The users, and the checks of their rights.
    public Authorizer rights() {
        return features.authorizer;
    }

    /// Sets the keeper of the scripts that connections send.
    public void keepScriptsWith(ScriptKeeper keeper) {
        features.scripts = keeper;
    }

    /// Adds a receiver of all writes: see [PartitionObserver#wrote].
    public void listen(BiConsumer<WriteSet, @Nullable Connection> listener) {
        storage.observers().add(new PartitionObserver() {
            @Override
            public void wrote(WriteSet writeSet, @Nullable Caller writer) {
                listener.accept(writeSet, (Connection) writer);
            }
        });
    }

    /// True if a client's read of a key returns its newest value, and the client hears of each later one.
    public boolean readsNewest(Connection connection, byte[] key) {
        return SessionState.of(connection).readsNewest(partitions, key);
    }

    /// Number of connections that wait for data in keys, or for changes.
    public int blockedCount() {
        return scheduler.count(WaitReason.DATA) + scheduler.count(WaitReason.CHANGES);
    }

    /// Ends the wait of a connection for data in keys, if it waits.
    ///
    /// @param asError whether its request is answered with an error, instead of as if its time were over
    public void unblock(Connection connection, boolean asError) {
        features.blocking.unblock(connection, asError);
        features.feeds.unblock(connection, asError);
    }

    /// The script that runs for longer than a turn, if there is one.
    public LongScript longScript() {
        return features.longScript;
    }

    /// The tables and partitions, for bulk reads.
    public KnownTables knownTables() {
        return partitions.knownTables();
    }

    /// The pace of bulk reads.
    public Pace bulkPace() {
        return features.bulk.pace();
    }

    // ---- The log ----

    /// Tries waiting writes again, because there may be room now.
    void retryWaiting() {
        if (lifecycle.isServing()) features.room.retry();
    }

    /// True if a command that runs in a partition may use a key.
    ///
    /// @throws Refusal while the key's table is created, moved or dropped
    public boolean isIn(int partition, byte[] key) {
        return partitions.isIn(partition, key);
    }

    /// See [Partitions#requireServed].
    public void requireServed(Command command, byte[][] arguments) {
        partitions.requireServed(command, arguments);
    }

    /// True if a script in a partition, or over several, may call commands about all keys.
    public boolean isWhole(int partition) {
        return partition == Target.SEVERAL || partitions.isWhole(partition);
    }

    /// True if a command of a script has keys in other partitions, and its request may become a transaction over them.
    public boolean reachesBeyond(Execution script, Command command, byte[][] arguments) {
        int own = script.partition();
        boolean isDirect = script.caller().seesCluster();
        if (own == Target.SEVERAL || isDirect || !partitions.hasTransactions()) return false;
        if (Keyspace.maySpan(command)) return !(partitions.isUndivided() && isWhole(own));
        try {
            return command.keysOf(arguments).stream().anyMatch(key -> !partitions.isIn(own, key))
                    || command.patternsOf(arguments).stream().anyMatch(pattern -> !partitions.isIn(own, pattern));
        } catch (Refusal _) {
            return true; // a table comes or goes
        }
    }

    /// The waits of tables with `commit-wait`.
    public CommitWait commitWait() {
        return features.commitWait;
    }

    public FollowerReads followerReads() {
        return features.followerReads;
    }

    /// The transactions over several partitions.
    public Transactions transactions() {
        return features.spanning;
    }

    /// Requests that wait, for figures.
    Scheduler scheduler() {
        return scheduler;
    }

    /// The source of the shard's partitions.
    PartitionProvider provider() {
        return provider;
    }

    private final class LogListener implements CommitLog.Listener {
        @Override
        public void progressed() {
            if (lifecycle.isServing()) provider.progressed();
        }

        @Override
        public void recycled(String from, String to) {
            env.report(new Event.SegmentRecycled(from, to));
        }

        @Override
        public void roomChanged() {
            retryWaiting();
        }

        @Override
        public void failed(String why) {
            fail(why);
        }
    }

    private final class FeedListener implements StoreFeed.Listener {
        @Override
        public void wantSync() {
            log.sync();
        }

        @Override
        public void applied() {
            retryWaiting();
        }

        @Override
        public void flushed() {
            provider.flushed();
        }

        @Override
        public void full(boolean isFull, String message) {
            storage.backpressure().storeChanged(message);
            retryWaiting();
        }

        @Override
        public void failed(String why) {
            fail(why);
        }
    }

    // ---- Periodic work ----

    private void tick() {
        if (!lifecycle.isServing()) return;
        env.scheduleTick(TICK_NANOS, this::tick);
        long now = env.monotonicNanos();
        if (now - lastSyncNanos >= config.bufferedSyncInterval().toNanos() / 2) {
            lastSyncNanos = now;
            log.sync();
            log.poll();
        }
        feed.tick();
        storage.backpressure().tick();
        storage.memory().tick();
        dispatcher.tick();
        // The overlay also shrinks when the last fetch that kept it ends, and no event reports that.
        retryWaiting();
        if (provider.replayBytes() >= config.flushEveryBytes()) feed.wantFlush();
        provider.tick();
        features.leaderless.tick();
        features.caches.tick();
        features.idleTimes.tick();
        features.feeds.tick();
        for (Partition partition : partitions.all()) {
            if (partition.sweepPlans().isEmpty() || !partition.takesWrites()) continue;
            long nowMillis = partition.nowMillis();
            for (Sweep sweep : sweeps.computeIfAbsent(partition, this::sweepsOf)) sweep.tick(nowMillis);
        }
    }

    private List<Sweep> sweepsOf(Partition partition) {
        return partition.sweepPlans().stream()
                .map(plan ->
                        new Sweep(lifecycle, partition, plan, isSynced(config), storage.backpressure(), keyspaceCounts))
                .toList();
    }

    /// The times of the partitions.
    public PartitionTimes times() {
        return new PartitionTimes(env, partitions, storage.backpressure());
    }

    // ---- Checkpoints and the end ----

    /// Answers once everything appended so far is applied to the store and flushed.
    public void checkpoint(Consumer<OrderedStore.Outcome> then) {
        if (lifecycle.hasStopped()) {
            then.accept(new OrderedStore.Outcome.Failed(lifecycle.whyStopped()));
            return;
        }
        log.sync();
        Map<Partition, Long> offsets = new TreeMap<>(Partition.BY_NUMBER);
        for (Partition partition : partitions.all())
            offsets.put(partition, partition.rows().newestLsn());
        feed.checkpoint(offsets, then);
    }

    /// Stops for good. Each waiting client is told what is known about its request.
    private void fail(String why) {
        if (lifecycle.hasStopped()) return;
        lifecycle.stop(why);
        provider.stopping();
        gate.fail(why);
        features.stopped();
        env.report(new Event.ShardStopped(why));
    }

    // ---- Figures ----

    /// Figures about the rows of all partitions.
    public RowStats rows() {
        return RowStats.of(partitions, storage.memory());
    }

    /// Counts of key lookups by clients, and of expired keys.
    public KeyspaceCounts keyspaceCounts() {
        return keyspaceCounts;
    }

    /// The key by which clients know a stored one: for a part of a salted key, that key.
    public byte[] shownAs(byte[] key) {
        return features.salt.shownAs(key);
    }

    /// The events of the keys that this node leads.
    public KeyEvents keyEvents() {
        return storage.keyEvents();
    }

    /// The commit log, for figures about it.
    public CommitLog log() {
        return log;
    }

    /// All commands, including those that the shard adds.
    public CommandTable commands() {
        return features.parser.commands();
    }

    /// The parser of requests, for questions about those that do not run yet.
    public RequestParser parser() {
        return features.parser;
    }
}
