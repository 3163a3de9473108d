package io.quorate.server;

import io.netty.channel.EventLoop;
import io.quorate.core.acl.Accounts;
import io.quorate.core.backup.Gaps;
import io.quorate.core.clocks.SteadyClock;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Secrets;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.command.table.Lateness;
import io.quorate.core.command.table.TableCommands;
import io.quorate.core.identity.ShardId;
import io.quorate.core.overload.AdmissionQueue;
import io.quorate.core.rule.Rules;
import io.quorate.core.runtime.NodeServices;
import io.quorate.core.runtime.WholeCluster;
import io.quorate.core.script.Libraries;
import io.quorate.core.script.ScriptPromises;
import io.quorate.core.script.lua.LuaInterpreter;
import io.quorate.core.script.lua.ScriptBounds;
import io.quorate.core.shard.CommandObserver;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.TableCatalog;
import io.quorate.core.time.LatencyBuckets;
import io.quorate.core.tracking.Tracker;
import io.quorate.server.backup.BackupList;
import io.quorate.server.backup.Schedule;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.command.Denials;
import io.quorate.server.command.Facts;
import io.quorate.server.command.Host;
import io.quorate.server.command.Membership;
import io.quorate.server.command.NodeCommands;
import io.quorate.server.command.Sentinel;
import io.quorate.server.command.StoreCheckpoints;
import io.quorate.server.command.Timekeeper;
import io.quorate.server.command.Topology;
import io.quorate.server.command.Totals;
import io.quorate.server.command.Waits;
import io.quorate.server.config.AbuseKeys;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Durability;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import io.quorate.server.config.MemoryPlan;
import io.quorate.server.config.S3Address;
import io.quorate.server.console.ConsoleApi;
import io.quorate.server.log.NodeLog;
import io.quorate.server.memory.NativeBlocks;
import io.quorate.server.net.ClientConnection;
import io.quorate.server.net.Clients;
import io.quorate.server.net.EventLoopEnv;
import io.quorate.server.net.Listener;
import io.quorate.server.net.NearCache;
import io.quorate.server.net.Revocations;
import io.quorate.server.net.ShardThreads;
import io.quorate.server.net.SideThreads;
import io.quorate.server.script.LibraryFile;
import io.quorate.server.script.LongScripts;
import io.quorate.server.script.NodeScriptHost;
import io.quorate.server.stats.CommandStats;
import io.quorate.server.stats.LatencyMonitor;
import io.quorate.server.stats.Rates;
import io.quorate.server.stats.SlowLog;
import io.quorate.server.stats.TableUse;
import io.quorate.server.stats.Traffic;
import io.quorate.server.tls.Handshakes;
import io.quorate.server.users.Users;
import io.quorate.storage.DiskReserve;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A shard on its event loop, with its clients, its commands and their statistics.
///
/// Created and used on the shard's thread only, except [#configuration()].
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
final class ShardHost implements Host {
    /// Longest time between the acknowledgement of a buffered write and its sync.
    private static final Duration BUFFERED_SYNC_INTERVAL = Duration.ofSeconds(1);

    private final ShardHosts all;
    private final int number;
    private final EventLoop loop;
    private final Storage storage;
    private final ShardFiles files;
    private final Facts facts;

    private final Clients clients;
    private final EventLoopEnv env;
    private final Engine engine;
    private final StoreCheckpoints checkpoints;
    private final Backups backups;
    private final Schedule schedule;
    private final TableWatch tableWatch = new TableWatch();
    private final ConsoleApi console;
    private final SideThreads sideThread;
    private final CommandStats commandStats = new CommandStats();
    private final Encodings encodings = new Encodings();
    private final Waits waits = new Waits(this);
    private final Denials denials;
    private final LatencyMonitor latency;
    private final SlowTurns slowTurns;
    private final Rates rates = new Rates();
    private final LongScripts longScripts;
    private final NativeBlocks cacheBlocks;
    private final NodeServices services;
    private final Sentinel sentinel = new Sentinel(this);
    private final Libraries libraries;
    private final Map<String, Long> events = new TreeMap<>();
    private boolean isDiskFull;
    /// True if a failed request was logged in this second.
    private boolean hasLoggedBug;

    /// Commands that run longer are kept in the slow log.
    private long slowNanos;

    private final Timekeeper timekeeper;

    /// @param number of this shard
    /// @param maker creates the shard with its engine
    ShardHost(ShardHosts all, int number, Users users, Engine.Maker maker) {
        this.all = all;
        this.number = number;
        loop = all.threads.loopOf(number);
        storage = all.node.storage();
        files = storage.shards().get(number);
        files.answerOn(task -> ShardThreads.hand(loop, () -> complete(task)));
        facts = all.node.facts();
        latency = all.latency;
        denials = new Denials(this, all.denials);
        Configuration configuration = all.configuration();
        int shardCount = all.threads.count();
        var scriptBounds = new ScriptBounds(
                MemoryPlan.ofThisProcess().share(configuration, Keys.SCRIPTS_MEMORY_BYTES, shardCount),
                MemoryPlan.ofThisProcess().readBytesMax());
        var interpreter = new LuaInterpreter(scriptBounds, new NodeScriptHost());
        longScripts = new LongScripts(this::inTurn);
        LibraryFile libraryFile = new LibraryFile(storage.folder());
        libraries = new Libraries(
                interpreter,
                isFirst() ? libraryFile::write : (_, _) -> true,
                MemoryPlan.ofThisProcess().libraryBytesMax());
        libraryFile.readInto(libraries);

        sideThread = new SideThreads("files", 1, loop);
        backups = new Backups(
                loop,
                storage.folder(),
                () -> configuration().get(Keys.DISK_ALARM_FREE_BYTES),
                users::forBackup,
                () -> shard().isUpgraded());
        checkpoints = new StoreCheckpoints(facts.startedMillis());
        clients = new Clients(all.clients, number, configuration, users, facts.guard(), new Traffic(), this::bug);
        clients.exchange().boundUnderWay(MemoryPlan.ofThisProcess().publishedBytesMax() / shardCount);
        services = new NodeServices(
                new ServiceHost(users), interpreter, libraries, clients.exchange(), clients.tracking());
        clients.pause().letThrough(new ScriptPromises(services.scriptCache(), () -> libraries)::isWithoutWrites);
        slowNanos = slowNanos(configuration);
        slowTurns = new SlowTurns(loop, nanos -> latency.took(LatencyMonitor.Event.TURN, nanos));
        files.disk().observe(nanos -> latency.took(LatencyMonitor.Event.SYNC, nanos));
        sampleLatency(configuration);
        encodings.become(bounds(configuration));
        cacheBlocks =
                new NativeBlocks(MemoryPlan.ofThisProcess().spare(configuration).sharedBy(shardCount));
        SteadyClock time = all.node.clock().steady(configuration.get(Keys.MAX_CLOCK_SKEW));
        env = new EventLoopEnv(loop, time, this::happened, this::bug, longScripts, cacheBlocks);
        timekeeper = new Timekeeper(this, env, time);
        engine = maker.make(new ShardTerms(
                env, commands(configuration), services, shardConfig(configuration, shardCount), new Observed()));
        clients.serve(shard());
        engine.clusterNode().ifPresent(this::connect);
        schedule = new Schedule(
                backups.s3(), new ScheduledNode(this, engine, storage.folder()), System::currentTimeMillis);
        console = new ConsoleApi(new ConsoleApi.Parts(this, env, engine.tables(), engine.clusterNode()));
        shard().storage().backpressure().measureWith(all.node.watch().reserve()::state);
        shard().rights().listen(denials);
        shard().hotKeys().sketchWith(FrequentKeys::new);
        users.onChange(() -> Revocations.apply(clients, shard().rights()));
        shard().longScript().refuseOthersAfter(configuration.get(Keys.BUSY_REPLY_THRESHOLD));
        limitBulkReads(configuration);
        files.store().startScrub(() -> Math.ceilDiv(configuration().get(Keys.SCRUB_RATE), shardCount));
        all.add(number, this);
    }

    /// Connects the parts that only a node of a cluster has. The clients of a single node never wait for their turn.
    private void connect(ClusterNode node) {
        clients.admitBy(new AdmissionQueue(
                env,
                AdmissionQueue.Limits.DEFAULT,
                () -> node.node().distances().farthestNanos(),
                Rules.ALL));
        node.runtime().wholeCluster().receiveRedirected(new NearCache.Receivers(clients));
        node.runtime().backup().uploads().sendTo(backups.s3());
        if (all.threads.count() > 1) clients.beforeReplies(node.runtime()::beforeReplies);
    }

    private boolean isFirst() {
        return number == ShardId.FIRST;
    }

    private void limitBulkReads(Configuration configuration) {
        shard().bulkPace()
                .limitTo(Math.ceilDiv(configuration.get(Keys.BULK_BUSY_KEYS_PER_SECOND), all.threads.count()));
    }

    private List<Command> commands(Configuration configuration) {
        var limits = CommandLimits.of(configuration.get(Keys.PROTO_MAX_BULK_LEN))
                .withListingsWithin(MemoryPlan.ofThisProcess().listingBytesMax(configuration))
                .withDatabases(configuration.count(Keys.DATABASES));
        List<Command> commands = new ArrayList<>(DataCommands.all(limits, encodings, DataCommands.TYPES));
        commands.add(Lateness.command(limits));
        commands.addAll(NodeCommands.all(this));
        commands.addAll(new TableCommands(
                        this::tables,
                        clients.keyByKey()::hint,
                        name -> shard().caches().usedBytes(name),
                        (caller, key) -> shard().rights().mayRead(caller, key))
                .commands());
        return commands;
    }

    /// Runs a completion of the disk or the store. An exception may leave the log half changed, and ends the node.
    private void complete(Runnable completion) {
        try {
            completion.run();
        } catch (RuntimeException | Error thrown) {
            if (loop.isShuttingDown()) throw thrown;
            bug(thrown);
        }
    }

    private void inTurn(Runnable task) {
        env.schedule(0, task);
    }

    private final class ServiceHost implements NodeServices.Host {
        private final Users users;

        ServiceHost(Users users) {
            this.users = users;
        }

        @Override
        public Accounts accounts() {
            return users.accounts();
        }

        @Override
        public @Nullable Tracker trackerOf(@Nullable Connection writer) {
            return writer != null && writer.client() instanceof ClientConnection client
                    ? client.nearCache().tracker()
                    : null;
        }

        @Override
        public boolean isMonitored() {
            return clients.monitors().areThere();
        }

        @Override
        public void monitor(int database, byte[][] arguments) {
            clients.monitors().show(database, "lua", arguments);
        }
    }

    @Override
    public Sentinel sentinel() {
        return sentinel;
    }

    @Override
    public TableCatalog tables() {
        return engine.tables();
    }

    private static ShardConfig shardConfig(Configuration configuration, int shardCount) {
        boolean isSynced = configuration.get(Keys.DURABILITY) == Durability.FSYNC;
        MemoryPlan memory = MemoryPlan.ofThisProcess();
        return new ShardConfig(
                isSynced ? ShardConfig.Durability.FSYNC : ShardConfig.Durability.BUFFERED,
                configuration.get(Keys.ROWS_CACHE_BYTES) / shardCount,
                memory.share(configuration, Keys.ROWS_BACKLOG_BYTES, shardCount),
                Math.min(
                        configuration.get(Keys.COMMITLOG_FLUSH_BYTES),
                        DiskReserve.flushBytesMax(Path.of(configuration.get(Keys.DATA)), shardCount)),
                BUFFERED_SYNC_INTERVAL,
                memory.readBytesMax(),
                memory.writeBytesMax(),
                memory.rangeBytesMax() / shardCount);
    }

    private void sampleLatency(Configuration configuration) {
        latency.configure(configuration.get(Keys.LATENCY_THRESHOLD));
        slowTurns.watch(latency.isOn());
    }

    /// The threshold of the slow log. A negative setting switches the log off, as in Redis.
    private static long slowNanos(Configuration configuration) {
        long nanos = configuration.get(Keys.SLOWLOG_LOG_SLOWER_THAN).toNanos();
        return nanos < 0 ? Long.MAX_VALUE : nanos;
    }

    /// Replays the commit log, then serves.
    void start(Runnable whenServing) {
        files.recovered()
                .tornTail()
                .ifPresent(tail -> happened(new Event.TornTailCut(tail.segment(), tail.position(), tail.why())));
        clients.start();
        timekeeper.start(isFirst());
        loop.scheduleAtFixedRate(this::sample, 0, 1, TimeUnit.SECONDS);
        engine.start(() -> users().whenKnown(() -> {
            whenServing.run();
            NodeScriptHost.prepare(); // not before: it would take time from the start
            cacheBlocks.begin();
            loop.scheduleWithFixedDelay(NodeLog.loggingBugs(this::look), 0, 1, TimeUnit.SECONDS);
        }));
        all.threads.open(number);
    }

    private void look() {
        tableWatch.look(tables(), shard().caches(), shard().feeds());
        if (!isFirst()) return;
        schedule.tick();
        console.tick();
    }

    /// The alarms about backups and tables. Any thread may call.
    List<String> alarms() {
        return Stream.concat(schedule.alarms().stream(), tableWatch.alarms()).toList();
    }

    @Override
    public SortedMap<String, TableUse> tableUses() {
        return tableWatch.uses();
    }

    private void sample() {
        hasLoggedBug = false;
        sentinel.look();
        rates.sample(commandStats, clients.traffic(), System.nanoTime());
        clients.traffic().history().tick(System.currentTimeMillis());
    }

    /// The way of new clients to this shard.
    Listener.Door door(Handshakes handshakes) {
        return new Listener.Door(loop, handshakes, clients, shard());
    }

    /// The data of the console.
    ConsoleApi console() {
        return console;
    }

    /// Any thread may call.
    @Override
    public Schedule.State backupSchedule() {
        return schedule.state();
    }

    /// Hands over to other nodes before this node stops.
    ///
    /// @param then runs when the handover is done, or has taken too long
    void leave(Runnable then) {
        engine.clusterNode().ifPresentOrElse(node -> node.leave(then), then);
    }

    /// Observes every run of a command.
    private final class Observed implements CommandObserver {
        @Override
        public void executed(Connection connection, Command command, byte[][] arguments, long nanos, Reply reply) {
            commandStats.ran(command, nanos, reply instanceof Reply.Error);
            boolean isFast = command.is(Command.Flag.FAST);
            latency.took(isFast ? LatencyMonitor.Event.FAST_COMMAND : LatencyMonitor.Event.COMMAND, nanos);
            files.disk().ran(command);
            if (reply instanceof Reply.Closing && connection.client() instanceof ClientConnection client) client.quit();
            if (nanos <= slowNanos || command.is(Command.Flag.SKIP_SLOWLOG)) return;
            // A forwarded request came from a client of another node; only that node knows its address.
            boolean isOwn = connection.client() instanceof ClientConnection;
            all.slowLog.add(
                    TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis()),
                    TimeUnit.NANOSECONDS.toMicros(nanos),
                    Secrets.hidden(arguments, AbuseKeys::isPlain),
                    isOwn ? ClientConnection.of(connection).state().address() : "",
                    isOwn ? ClientConnection.of(connection).state().name() : "",
                    configuration().get(Keys.SLOWLOG_MAX_LEN));
        }

        @Override
        public void executedWithin(Command command, long nanos, boolean hasFailed) {
            commandStats.ran(command, nanos, hasFailed);
        }
    }

    private void happened(Event event) {
        events.merge(event.getClass().getSimpleName(), 1L, Long::sum);
        switch (event) {
            case Event.TornTailCut cut ->
                NodeLog.info(
                        "log.torn-tail-cut", "segment", cut.segment(), "position", cut.position(), "why", cut.why());
            case Event.Replayed replayed ->
                NodeLog.info(
                        "log.replayed",
                        "records",
                        replayed.records(),
                        "from",
                        replayed.fromLsn(),
                        "to",
                        replayed.toLsn());
            case Event.DiskFull full -> {
                isDiskFull = true;
                NodeLog.warn(
                        "disk.full", "why", full.message(), "effect", "new data go to other replicas, or are refused");
            }
            case Event.DiskHasRoom _ -> {
                isDiskFull = false;
                NodeLog.info("disk.has-room", "effect", "writes are accepted");
            }
            case Event.Flushed flushed -> checkpoints.flushed(flushed.lsn());
            case Event.ShardStopped stopped -> all.node.failed().accept(stopped.why());
            case Event.ReadOvertaken overtaken ->
                NodeLog.warn(
                        "read.overtaken",
                        "times",
                        overtaken.times(),
                        "why",
                        "writes have waited for a long read",
                        "effect",
                        "the read starts again, or is refused");
            case Event.RequestFailed failure -> {
                // Clients could fill the disk with stack traces. The event counter has them all.
                if (!hasLoggedBug) NodeLog.bug("request.failed command=" + failure.command(), failure.thrown());
                hasLoggedBug = true;
            }
            case Event.SegmentRecycled _, Event.BacklogFull _ -> {} // too frequent for the log
        }
    }

    private void bug(Throwable thrown) {
        all.node.failed().accept(Breakdown.report(thrown));
    }

    @Override
    public Shard shard() {
        return engine.shard();
    }

    @Override
    public Optional<Topology> topology() {
        return engine.clusterNode()
                .map(node -> new Topology(node.self(), node.node().metadata(), node.node()::suspects, node.links()));
    }

    @Override
    public Optional<Membership> membership() {
        return engine.clusterNode().map(Membership.class::cast);
    }

    @Override
    public Timekeeper timekeeper() {
        return timekeeper;
    }

    @Override
    public Optional<WholeCluster> wholeCluster() {
        return engine.clusterNode().map(node -> node.runtime().wholeCluster());
    }

    @Override
    public Clients clients() {
        return clients;
    }

    @Override
    public CommandStats commandStats() {
        return commandStats;
    }

    @Override
    public int scriptCount() {
        return services.scriptCache().count();
    }

    @Override
    public Libraries libraries() {
        return libraries;
    }

    @Override
    public SlowLog slowLog() {
        return all.slowLog;
    }

    @Override
    public Denials denials() {
        return denials;
    }

    @Override
    public LatencyMonitor latency() {
        return latency;
    }

    @Override
    public Rates rates() {
        return rates;
    }

    /// Any thread may call.
    @Override
    public Configuration configuration() {
        return all.configuration();
    }

    @Override
    public void configure(Configuration before, Configuration after) {
        all.change(before, after);
        all.onAll(number, ShardHost::applyConfiguration);
    }

    @Override
    public Set<Key<?>> changedKeys() {
        return all.changedKeys;
    }

    @Override
    public void noteRewritten(Configuration values, List<Key<?>> keys, Runnable then) {
        all.on(ShardId.FIRST, number, _ -> {
            all.rewritten.accept(values, keys);
            all.on(number, ShardId.FIRST, _ -> then.run());
        });
    }

    @Override
    public <T> T inHalt(Function<Totals, T> reader) {
        return all.threads.halted(number, () -> reader.apply(new Totals(all.all())));
    }

    @Override
    public void onAll(Consumer<Host> task) {
        all.onAll(number, task::accept);
    }

    @Override
    public List<Timekeeper> timekeepers() {
        return all.all().stream().map(ShardHost::timekeeper).toList();
    }

    @Override
    public Waits waits() {
        return waits;
    }

    @Override
    public void save(Consumer<OrderedStore.Outcome> then) {
        all.<OrderedStore.Outcome>gather(
                number,
                (host, saved) -> host.checkpoints.save(host.shard(), saved),
                outcomes -> saved(
                        then,
                        outcomes.stream()
                                .filter(outcome -> !(outcome instanceof OrderedStore.Outcome.Done))
                                .findFirst()
                                .orElse(outcomes.getFirst())));
    }

    @Override
    public void finishUpgrade(Consumer<Optional<String>> then) {
        Optional<String> backupRuns = Optional.of("a backup is under way");
        if (backups.isRunning()) {
            then.accept(backupRuns);
            return;
        }
        aside(storage::finishUpgrade, failure -> {
            // A backup that began meanwhile may be marked as readable by the last release.
            Optional<String> refusal = backups.isRunning() ? backupRuns : failure;
            if (refusal.isEmpty()) shard().keepWayBack(false);
            then.accept(refusal);
        });
    }

    private void saved(Consumer<OrderedStore.Outcome> then, OrderedStore.Outcome outcome) {
        if (outcome instanceof OrderedStore.Outcome.Done) checkpoints.saved();
        then.accept(outcome);
    }

    private void applyConfiguration() {
        Configuration changed = configuration();
        clients.configure(changed);
        slowNanos = slowNanos(changed);
        sampleLatency(changed);
        shard().longScript().refuseOthersAfter(changed.get(Keys.BUSY_REPLY_THRESHOLD));
        limitBulkReads(changed);
        encodings.become(bounds(changed));
    }

    private static Encodings.Bounds bounds(Configuration configuration) {
        return new Encodings.Bounds(
                configuration.get(Keys.HASH_ENTRIES),
                configuration.get(Keys.HASH_VALUE),
                configuration.get(Keys.SET_NUMBERS),
                configuration.get(Keys.SET_ENTRIES),
                configuration.get(Keys.SET_VALUE),
                configuration.get(Keys.ZSET_ENTRIES),
                configuration.get(Keys.ZSET_VALUE),
                configuration.get(Keys.LIST_SIZE),
                configuration.get(Keys.HLL_SPARSE),
                configuration.get(Keys.STREAM_ENTRIES),
                configuration.get(Keys.STREAM_BYTES));
    }

    @Override
    public Facts facts() {
        return facts;
    }

    @Override
    public boolean isDiskFull() {
        return isDiskFull;
    }

    @Override
    public StoreCheckpoints checkpoints() {
        return checkpoints;
    }

    @Override
    public void backUp(Path folder, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        backUp((first, done) -> first.engine.backUp(first.backups, folder, gaps, done), then);
    }

    @Override
    public void backUp(S3Address place, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        backUp((first, done) -> first.backups.toS3(first.engine, place, gaps, done), then);
    }

    @Override
    public BackupList backups() {
        return new BackupList(backups.s3(), all.node.storage().folder());
    }

    /// The first shard makes all backups of a node.
    private void backUp(
            BiConsumer<ShardHost, Consumer<OrderedStore.Outcome>> backup, Consumer<OrderedStore.Outcome> then) {
        Consumer<OrderedStore.Outcome> done = outcome -> all.on(number, ShardId.FIRST, _ -> saved(then, outcome));
        all.on(ShardId.FIRST, number, first -> first.withSavedLibraries(() -> backup.accept(first, done), done));
    }

    private void withSavedLibraries(Runnable backup, Consumer<OrderedStore.Outcome> then) {
        services.saveLibraries(areSaved -> {
            if (areSaved) backup.run();
            else then.accept(new OrderedStore.Outcome.Failed("the newest functions cannot be written to the disk"));
        });
    }

    @Override
    public <T> void aside(Supplier<T> work, Consumer<T> then) {
        sideThread.run(work, then);
    }

    /// Ends an unfinished backup. After the shard's thread has ended.
    void close() {
        backups.close();
        longScripts.close();
        cacheBlocks.close();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        loop.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void stop() {
        all.node.stop().run();
    }

    @Override
    public LatencyBuckets syncs() {
        return files.disk().syncs();
    }

    @Override
    public Map<String, Long> events() {
        return Collections.unmodifiableMap(events);
    }
}
