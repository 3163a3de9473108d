package io.quorate.core.shard;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.bulk.Pace;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.identity.NodeId;
import io.quorate.core.leaderless.LeaderlessCommands;
import io.quorate.core.leaderless.Witnesses;
import io.quorate.core.lock.LockCommands;
import io.quorate.core.once.OnceToken;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Division;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A shard: one thread of a node, with its partitions, its clients' connections and its commit log.
///
/// All entrances are called on that thread, and none waits. The path of a write:
/// 1. [Requests] takes the request in its connection's order, and [Runs] runs the command in a transaction.
/// 2. If there is room ([Backpressure]), the write set is appended to the log of its [Partition], and is part
///    of the newest state from then on.
/// 3. The end of the turn starts one write and one sync for everything appended in the turn
///    ([CommitLog#endTurn()]).
/// 4. When these are complete, the held replies leave ([ReplyGate]), and the records go to the store
///    ([StoreFeed]).
/// 5. Once the store has applied the records, they leave the overlay.
public final class Shard {
    /// Receives each command that ran.
    @FunctionalInterface
    public interface Observer {
        /// @param connection the client's connection
        /// @param nanos duration of the run
        void executed(Connection connection, Command command, byte[][] arguments, long nanos, Reply reply);

        /// Receives a command that a transaction or a script has run. The transaction or script follows.
        default void executedWithin(Command command, long nanos, boolean hasFailed) {}

        /// Prepares for the head of a stream, which older programs would sweep wrongly.
        ///
        /// @return false if the row must not be written
        default boolean allowsStreams() {
            return true;
        }

        /// Prepares for a row that is stamped with its arrival, which older programs cannot read.
        ///
        /// @return false if the row must not be written
        default boolean allowsArrivals() {
            return true;
        }

        /// Prepares for the row of a lock or of a token of `ONCE`, which older programs do not know.
        ///
        /// @return false if the row must not be written
        default boolean allowsKeptRows() {
            return true;
        }
    }

    /// Receives each write to a partition that the shard leads, right after it has become part of the newest state.
    @FunctionalInterface
    public interface Listener {
        /// @param writer the client that has sent the request; null if there is none
        void wrote(WriteSet writeSet, @Nullable Connection writer);
    }

    /// Number of a single node's only partition.
    public static final int ONLY_PARTITION = 0;

    /// Elements of collections are remembered in so small a part of the memory that a command may read.
    private static final int WITNESSES_SHARE = 8;

    /// Delay before a full disk is tried again.
    static final long RETRY_NANOS = 500_000_000;

    /// Interval of the shard's periodic work.
    private static final long TICK_NANOS = 50_000_000;

    private final ShardEnv env;
    private final Lifecycle lifecycle = new Lifecycle();
    private final CommandTable commands;
    private final Rights rights = new Rights(this::commands, () -> home().partitions());
    private final CommitLog log;
    private final ShardConfig config;
    private final Rules rules;
    private final RowMemory memory;
    private final StoreFeed feed;
    private final TransactionCommands transactionCommands;
    private final Backpressure backpressure;
    private final ReplyGate gate;
    private final ReplicaCounts replicaCounts;
    private final Changes changes;
    private final LongScript longScript;
    private final Waiting waiting;
    private final Targets targets;
    private final LookAhead lookAhead;
    private final Attempts attempts;
    private final Requests requests;
    private final LeaderlessSweep leaderlessSweep;
    private final Home home;
    private final Pace bulkPace;
    private final KeyspaceCounts keyspaceCounts = new KeyspaceCounts();
    private final KeyEvents keyEvents = new KeyEvents();
    /// The sweeps of each partition, made when they are first due.
    private final Map<Partition, List<Sweep>> sweeps = new TreeMap<>(Partition.BY_NUMBER);

    private long connectionCount;
    private long lastSyncNanos;

    /// A single node's shard, which serves requests once [#start] has replayed the log.
    ///
    /// @param commands without those for transactions and consistency levels, which the shard adds
    /// @param log makes the commit log, given its listener
    public Shard(
            ShardEnv env,
            List<Command> commands,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            ShardConfig config,
            Rules rules,
            Observer observer) {
        this(env, commands, store, log, config, rules, observer, new OwnTables(Division.HASH), 0);
    }

    /// As above, with given tables, which the `TABLE` commands share.
    ///
    /// @param origin 0, or the number of a restored log; session tokens with another number are refused
    public Shard(
            ShardEnv env,
            List<Command> commands,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            ShardConfig config,
            Rules rules,
            Observer observer,
            OwnTables tables,
            long origin) {
        this(
                env,
                commands,
                store,
                log,
                config,
                rules,
                observer,
                parts -> new OwnHome(parts, tables, origin),
                Elsewhere.NONE);
    }

    Shard(
            ShardEnv env,
            List<Command> commands,
            OrderedStore store,
            Function<CommitLog.Listener, CommitLog> log,
            ShardConfig config,
            Rules rules,
            Observer observer,
            Function<ShardParts, Home> homeOf,
            Elsewhere elsewhere) {
        this.env = env;
        this.config = config;
        this.rules = rules;
        this.log = log.apply(new LogListener());
        var watches = new Watches();
        var keyWaits = new KeyWaits(elsewhere::epochOf);
        changes = new Changes();
        transactionCommands = new TransactionCommands(watches, rights, rules);
        var watermarks = new Watermarks(env, () -> home().partitions(), rules);
        var locks = new LockCommands(
                new ShardLocks(env, keyWaits, number -> home().partitions().epochOf(number), this::serveKeys), rules);
        this.commands = new CommandTable(
                commands,
                transactionCommands.commands(),
                LevelCommands.commands(),
                SessionCommands.commands(),
                watermarks.commands(),
                locks.commands(),
                LeaderlessCommands.commands(),
                List.of(OnceToken.COMMAND, ReplicaCounts.QUESTION, Waiting.END));
        memory = new RowMemory(
                config.rowCacheBytesMax(), env.cacheBlocks(), config.readBytesMax(), config.writeBytesMax());
        feed = new StoreFeed(env, store, config.backlogBytesMax(), new FeedListener());
        gate = new ReplyGate(rules, this::nameOf, new TableStates(env, () -> home().partitions()));
        var longRun = new LongRun(rules);
        longScript = new LongScript(
                env,
                lifecycle,
                transactionCommands,
                rules,
                () -> home().partitions().version());
        var witnesses = new Witnesses(config.readBytesMax() / WITNESSES_SHARE);
        home = homeOf.apply(new ShardParts(
                env,
                lifecycle,
                this.log,
                store,
                memory,
                feed,
                gate,
                watches,
                keyWaits,
                locks,
                changes,
                longRun,
                longScript,
                keyEvents,
                transactionCommands,
                config,
                rules,
                witnesses));
        backpressure = new Backpressure(env, memory, this.log, feed, home.partitions(), config.backlogBytesMax());
        home.attach(backpressure);
        replicaCounts = new ReplicaCounts(home.partitions(), elsewhere);
        var internalErrors = new InternalErrors(env);
        var forwarding = new Forwarding(elsewhere, home.partitions(), transactionCommands, gate, rules);
        var scatterGather =
                new ScatterGather(home.partitions(), elsewhere, env, gate, internalErrors, memory.readBytesMax());
        waiting = new Waiting(
                env, backpressure, longRun, longScript, keyWaits, scatterGather, internalErrors, new WokenRequests());
        targets = new Targets(home.partitions(), transactionCommands, internalErrors, rules);
        lookAhead = new LookAhead(this.commands, targets);
        var firstUses = new FirstUses(env, home.partitions(), observer);
        var runs = new Runs(
                env,
                transactionCommands,
                backpressure,
                longRun,
                longScript,
                waiting,
                gate,
                internalErrors,
                keyspaceCounts,
                new Outcomes(rules),
                new GuardedRuns(home.partitions(), transactionCommands, rights, rules),
                rights,
                home.partitions(),
                firstUses,
                observer);
        bulkPace = new Pace(env::monotonicNanos);
        var leaderlessCommands =
                new LeaderlessCommands(this.commands, config.readBytesMax(), config.writeBytesMax(), witnesses);
        var leaderless = new LeaderlessRequests(
                env,
                this.commands,
                home.partitions(),
                leaderlessCommands,
                watermarks,
                gate,
                waiting,
                internalErrors,
                bulkPace);
        leaderlessSweep = new LeaderlessSweep(env, home.partitions(), leaderlessCommands, leaderless::coordinator);
        var causal = new CausalRequests(env, home.partitions(), waiting, rules);
        attempts = new Attempts(
                lifecycle,
                targets,
                forwarding,
                transactionCommands,
                longScript,
                runs,
                waiting,
                gate,
                leaderless,
                causal);
        requests = new Requests(
                env,
                this.commands,
                new Admission(lifecycle, this.commands, transactionCommands, rights),
                transactionCommands,
                targets,
                scatterGather,
                attempts,
                waiting,
                longScript,
                gate,
                internalErrors,
                leaderless,
                causal,
                firstUses,
                bulkPace);
    }

    private void serveKeys() {
        waiting.serveKeys();
    }

    // ---- Start ----

    /// Replays the records that the store lacks, then serves requests.
    ///
    /// @param records the recovered records above those in the store, in order
    /// @param whenServing runs once requests are served
    public void start(Iterator<LogRecord> records, Runnable whenServing) {
        home.replay(records, () -> {
            lifecycle.serve();
            // Replayed records may not be synced yet. Replies that depend on them wait for the log's progress.
            home.progressed();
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
        var connection = new Connection(home.connectionId(++connectionCount), kind, client, home.partitions());
        connection.rights = rights;
        if (kind != Connection.Kind.REMOTE)
            connection.session = new ClientSession(home.partitions(), connection.held, rules);
        return connection;
    }

    /// Disconnects a client, and drops its requests that were not carried out yet.
    public void disconnect(Connection connection) {
        connection.close();
        waiting.forget(connection);
        // As in Redis, an EXEC with a long script goes on without its client. It may have to begin again.
        boolean isExecuting = connection.isInTransaction() && longScript.isOf(connection);
        if (!isExecuting) transactionCommands.end(connection);
        gate.forget(connection);
    }

    /// Learns that a client has closed its sending side, or is about to be disconnected. Its requests are still
    /// answered, but a pop that waits takes nothing.
    public void leaves(Connection connection) {
        waiting.leaves(connection);
    }

    /// Forgets a connection's transaction, watched keys and level, as `RESET` asks.
    public void reset(Connection connection) {
        transactionCommands.end(connection);
        connection.resetLevel();
    }

    /// Takes a request; its reply comes through [Client#reply], in the order of the connection's requests.
    ///
    /// @param arguments the command's name first, at least that; not changed afterwards
    public void receive(Connection connection, byte[][] arguments) {
        requests.receive(connection, arguments, Connection.Incoming.ANY, 0);
    }

    /// Takes a request from another node. It is carried out only in one reign of its partition's leader, and
    /// otherwise refused.
    ///
    /// @param partition the partition of a request that names no key
    /// @param epoch the epoch of that reign
    public void receive(Connection connection, byte[][] arguments, int partition, long epoch) {
        requests.receive(connection, arguments, partition, epoch);
    }

    /// Waits until enough other replicas hold everything that a connection has written, each as durably as its
    /// table asks. A single node has no other replicas.
    ///
    /// @param wanted number of replicas, not counting the leaders of the written partitions
    /// @param then receives the number of replicas: at least `wanted`, unless [ReplicaWait#end] ended the wait
    ///     or a failover has cut off a write
    public ReplicaWait awaitReplicas(Connection connection, long wanted, LongConsumer then) {
        return new ReplicaWait(env, replicaCounts, connection, wanted, then);
    }

    /// The users, and the checks of their rights.
    public Rights rights() {
        return rights;
    }

    /// Sets the receiver of all writes.
    public void listen(Listener listener) {
        changes.listen(listener);
    }

    /// True if a client's read of a key returns its newest value, and the client hears of each later one.
    public boolean readsNewest(Connection connection, byte[] key) {
        return home.partitions().readsNewest(connection, key);
    }

    /// Number of connections that wait for data in keys.
    public int blockedCount() {
        return waiting.count(Waiting.Reason.DATA);
    }

    /// Ends the wait of a connection for data in keys, if it waits.
    ///
    /// @param asError whether its request is answered with an error, instead of as if its time were over
    public void unblock(Connection connection, boolean asError) {
        waiting.unblock(connection, asError);
    }

    /// The script that runs for longer than a turn, if there is one.
    public LongScript longScript() {
        return longScript;
    }

    /// The tables and partitions, for bulk reads.
    public KnownTables knownTables() {
        return home.partitions().knownTables();
    }

    /// The pace of bulk reads.
    public Pace bulkPace() {
        return bulkPace;
    }

    // ---- The log ----

    /// Tries waiting writes again, because there may be room now.
    void retryWaiting() {
        if (lifecycle.isServing()) waiting.retryForRoom();
    }

    /// True if a command that runs in a partition may use a key.
    ///
    /// @throws Refusal while the key's table is created, moved or dropped
    public boolean isIn(int partition, byte[] key) {
        return home.partitions().isIn(partition, key);
    }

    /// True if a partition has the keys of all slots.
    public boolean isWhole(int partition) {
        return home.partitions().isWhole(partition);
    }

    /// Requests that wait, for figures.
    Waiting waiting() {
        return waiting;
    }

    private final class WokenRequests implements Waiting.Woken {
        @Override
        public Waiting.@Nullable Reason run(Connection connection, Request request, @Nullable Reply answer) {
            return attempts.again(connection, request, answer);
        }

        @Override
        public void goOn(Connection connection) {
            requests.goOn(connection);
        }

        @Override
        public void fetches(Connection connection, Request request) {
            lookAhead.behind(connection, request);
        }

        @Override
        public void ask(Connection connection, Request request) {
            attempts.ask(connection, request);
        }

        @Override
        public boolean stopWaiting(Connection connection, Request request, Reply reply) {
            return attempts.stopWaiting(connection, request, reply);
        }
    }

    private String nameOf(NodeId node) {
        return home.nameOf(node);
    }

    /// The source of the shard's partitions.
    Home home() {
        return home;
    }

    private final class LogListener implements CommitLog.Listener {
        @Override
        public void progressed() {
            if (lifecycle.isServing()) home.progressed();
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
            home.flushed();
        }

        @Override
        public void full(boolean isFull, String message) {
            backpressure.storeChanged(message);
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
        memory.tick();
        waiting.wakeRefused(request -> targets.refusal(request) != null);
        waiting.tick(home.partitions().version());
        // The overlay also shrinks when the last fetch that kept it ends, and no event reports that.
        retryWaiting();
        if (home.replayBytes() >= config.flushEveryBytes()) feed.wantFlush();
        home.tick(backpressure);
        leaderlessSweep.tick();
        for (Partition partition : home.partitions().all()) {
            if (partition.sweepPlans().isEmpty() || !Sweep.isServed(partition)) continue;
            long nowMillis = partition.nowMillis();
            for (Sweep sweep : sweeps.computeIfAbsent(partition, this::sweepsOf)) sweep.tick(nowMillis);
        }
    }

    private List<Sweep> sweepsOf(Partition partition) {
        return partition.sweepPlans().stream()
                .map(plan -> new Sweep(lifecycle, partition, plan, config.durability(), backpressure, keyspaceCounts))
                .toList();
    }

    /// The times of the partitions.
    public PartitionTimes times() {
        return new PartitionTimes(env, home.partitions(), backpressure);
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
        for (Partition partition : home.partitions().all())
            offsets.put(partition, partition.rows().newestLsn());
        feed.checkpoint(offsets, then);
    }

    /// Stops for good. Each waiting client is told what is known about its request.
    private void fail(String why) {
        if (lifecycle.hasStopped()) return;
        lifecycle.stop(why);
        home.stopping();
        gate.fail(why);
        waiting.stopped();
        env.report(new Event.ShardStopped(why));
    }

    // ---- Figures ----

    /// Figures about the rows of all partitions.
    public RowFigures rows() {
        return RowFigures.of(home.partitions(), memory);
    }

    /// Counts of key lookups by clients, and of expired keys.
    public KeyspaceCounts keyspaceCounts() {
        return keyspaceCounts;
    }

    /// The events of the keys that this node leads.
    public KeyEvents keyEvents() {
        return keyEvents;
    }

    /// The commit log, for figures about it.
    public CommitLog log() {
        return log;
    }

    /// All commands, including those that the shard adds.
    public CommandTable commands() {
        return commands;
    }
}
