package io.quorate.server;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.core.command.CommandTable;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.Shard;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.admin.AdminServer;
import io.quorate.server.admin.Exposition;
import io.quorate.server.cluster.ClusterFigures;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.cluster.ClusterView;
import io.quorate.server.command.EarlyCommands;
import io.quorate.server.command.Facts;
import io.quorate.server.config.AbuseKeys;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Keys;
import io.quorate.server.config.MemoryPlan;
import io.quorate.server.config.OpenFiles;
import io.quorate.server.config.Ports;
import io.quorate.server.config.TlsKeys;
import io.quorate.server.console.ConsoleApi;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Guard;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.IoThreads;
import io.quorate.server.net.Listener;
import io.quorate.server.net.ShardThreads;
import io.quorate.server.net.Transport;
import io.quorate.server.net.WallClock;
import io.quorate.server.tls.Credentials;
import io.quorate.server.tls.Handshakes;
import io.quorate.server.users.Users;
import io.quorate.storage.NativeFolder;
import io.quorate.storage.StoreEstimates;
import io.quorate.storage.UnusableStoreException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A running node with its data, its shards and its ports.
///
/// [#start] opens the client port first: a port in use is reported before any data is read, and early clients wait
/// until the commit log is replayed instead of being refused. [#stop] accepts no more requests, makes a checkpoint,
/// sends the last replies and closes everything. If a shard stops by itself, the node ends with status 1.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
public final class Node {
    /// Longest wait for the checkpoint at the end. Without one nothing is lost: the commit log has everything.
    private static final int CHECKPOINT_SECONDS_MAX = 30;
    /// Shorter in a cluster: a leader without a majority would never have all of its log in the store.
    private static final int CLUSTER_CHECKPOINT_SECONDS_MAX = 3;
    /// Longer than a shard takes to hand its partitions over.
    private static final int HAND_OVER_SECONDS_MAX = 5;

    /// Time for clients to read their last replies.
    private static final long FAREWELL_MILLIS = 200;

    /// A node that finds its cluster running needs less time than this.
    private static final long GREETING_MILLIS = 1_000;

    /// A cluster usually admits a new node in less time.
    private static final long ADMISSION_SECONDS = 10;

    private static final int FAILED = 1;

    /// The properties that Netty and Zstandard read when they unpack their native libraries.
    private static final List<String> NATIVE_FOLDERS = List.of("io.netty.native.workdir", "ZstdTempFolder");

    private enum State {
        STARTING,
        SERVING,
        STOPPING
    }

    private final Transport transport;

    /// The threads of the shards; the first is the node's own.
    private final List<EventLoopGroup> groups = new CopyOnWriteArrayList<>();

    private final EventLoop loop;
    private final Credentials credentials;
    private final Users users;
    private final Consumer<Node> beforeReady;
    private volatile @Nullable Storage storage;
    private final AtomicReference<State> state = new AtomicReference<>(State.STARTING);
    private final DamageWatch damage = new DamageWatch(() -> Objects.requireNonNull(storage));
    private final CountDownLatch served = new CountDownLatch(1);
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();

    private @Nullable ClientPorts clientPorts;
    private @Nullable ClusterPorts cluster;
    private @Nullable Watch watch;
    private @Nullable Handshakes handshakes;
    private volatile @Nullable ShardHosts hosts;
    private volatile @Nullable IoThreads ioThreads;
    private @Nullable AdminServer admin;
    private Audit audit = Audit.OFF;
    private volatile int status;
    private volatile String failure = "see its log";
    private volatile boolean hasGivenUpFolder;
    private volatile boolean hasOutlastedQuota;

    private Node(Transport transport, Credentials credentials, Users users, Consumer<Node> beforeReady) {
        this.beforeReady = beforeReady;
        this.users = users;
        this.credentials = credentials;
        this.transport = transport;
        groups.add(transport.newGroup("shard"));
        loop = groups.getFirst().next();
    }

    /// Starts a node and waits until it serves.
    ///
    /// @throws StartException if it cannot; the message is one line with the reason
    public static Node start(Configuration configuration) throws StartException {
        return start(configuration, _ -> {});
    }

    /// As [#start(Configuration)], with a callback that the node's thread runs before it logs `node.ready`.
    public static Node start(Configuration configuration, Consumer<Node> beforeReady) throws StartException {
        Configuration checked = MemoryPlan.ofThisProcess()
                .fit(OpenFiles.ofThisProcess().fit(configuration))
                .checked();
        Credentials credentials = readCredentials(checked);
        chooseNativeFolder(checked);
        var transport = Transport.best();
        var node = new Node(transport, credentials, new Users(checked), beforeReady);
        boolean isOpen = false;
        try {
            node.open(checked);
            isOpen = true;
        } finally {
            // After a failure the port must close too: clients would wait for a node that never serves.
            if (!isOpen) {
                node.status = FAILED;
                node.close();
            }
        }
        return node;
    }

    private static Credentials readCredentials(Configuration configuration) throws StartException {
        try {
            return Credentials.of(configuration);
        } catch (ConfigurationException wrong) {
            throw new StartException(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private static void chooseNativeFolder(Configuration configuration) throws StartException {
        try {
            Path folder = NativeFolder.find(Path.of(configuration.get(Keys.DATA)));
            for (String property : NATIVE_FOLDERS) {
                if (System.getProperty(property) != null) continue;
                System.setProperty(property, folder.toAbsolutePath().toString());
            }
        } catch (UnusableStoreException none) {
            throw new StartException(String.valueOf(none.getMessage()), none);
        }
    }

    private void open(Configuration configuration) throws StartException {
        long began = System.nanoTime();
        var handshakes = new Handshakes(credentials);
        this.handshakes = handshakes;
        var listening = new ClientPorts(loop, transport, configuration, handshakes);
        clientPorts = listening;
        Ports numbers = listening.numbers();
        Storage data = Storage.open(configuration, 1, this::onShard);
        storage = data;
        SettingsStart.markNew(data);
        var watching = new Watch(data.folder(), () -> hostConfiguration(configuration), this::estimates);
        watch = watching;
        watching.start();
        credentials.logAlarms();
        watching.also(credentials::logAlarms);
        watching.also(damage::look);
        watching.lookAtQuota(() -> Objects.requireNonNull(storage).isOverQuota(), this::endForQuota);
        Guard guard = openGuard(configuration);
        handshakes.auditTo(audit, Audit.Via.CLIENT);
        var facts = new Facts(watching::vitals, transport.name(), numbers, credentials, handshakes, guard);
        facts.alsoWarn(watching::alarms);
        facts.alsoWarn(damage::alarms);
        cluster = ClusterPorts.open(
                        loop, transport, numbers, credentials, audit, data, this::bug, this::failFromAnyShard)
                .orElse(null);
        watching.also(this::recordProgress);
        readUsers(data);
        if (cluster != null) listening.openDirect();
        listening.openSentinels();
        openAdmin(numbers, transport, guard);
        onLoop(() -> run(configuration, data, facts, watching, began));
        // A node of a cluster may wait long for the others; its log says so.
        if (cluster == null) awaitServing();
    }

    private void readUsers(Storage data) throws StartException {
        try {
            users.keepIn(data.folder());
            users.begin(cluster != null && cluster.isSettled());
        } catch (ConfigurationException wrong) {
            throw new StartException(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private void run(Configuration configuration, Storage data, Facts facts, Watch watching, long began) {
        ClusterPorts ports = cluster;
        if (ports == null) {
            ShardHosts alone = newHosts(withIoThreads(configuration), data, facts, watching, new WallClock());
            var only = new ShardHost(
                    alone,
                    ShardId.FIRST,
                    users,
                    terms -> new AloneEngine(data, configuration.get(Keys.PARTITION), terms));
            hosts = alone;
            facts.alsoWarn(only::alarms);
            facts.alsoWarn(only.timekeeper()::alarms); // a cluster's node has them with its own
            Runnable serving = () -> serve(List.of(only.door(Objects.requireNonNull(handshakes))), began);
            only.start(new SettingsStart(alone, _ -> {}, serving)::begin);
            return;
        }
        loop.schedule(() -> greet(facts), GREETING_MILLIS, TimeUnit.MILLISECONDS);
        var entry = new ClusterEntry(
                ports,
                data,
                (count, then) -> reopen(configuration, count, then),
                (settled, its) -> enter(
                        ports,
                        settled,
                        newHosts(
                                configuration,
                                its,
                                facts,
                                watching,
                                ports.network().clock()),
                        facts,
                        began),
                this::fail);
        ports.checkFolder(() -> onLoop(entry::begin), () -> onLoop(this::giveUpCopy));
    }

    /// On the watch's thread.
    private void recordProgress() {
        ClusterPorts ports = cluster;
        if (ports != null)
            ports.folder().advance(Objects.requireNonNull(storage).writeCount());
    }

    private void giveUpCopy() {
        String why = "the data folder was copied while in use or after a crash, and may lack acknowledged writes";
        giveUpFolder(why, why + ": start this node with an empty folder and --join, and the other nodes rebuild it");
    }

    private static Configuration withIoThreads(Configuration single) {
        if (single.has(Keys.IO_THREADS)) return single;
        return single.with(
                Keys.IO_THREADS,
                Long.toString(IoThreads.defaultSetting(Runtime.getRuntime().availableProcessors())));
    }

    /// The shards that the data are opened for, on as many threads as there are processors for them.
    private ShardHosts newHosts(
            Configuration configuration, Storage data, Facts facts, Watch watching, WallClock clock) {
        int count = data.shards().size();
        while (groups.size() < Math.min(count, Runtime.getRuntime().availableProcessors()))
            groups.add(transport.newGroup("shard"));
        var threads = new ShardThreads(groups.stream().map(EventLoopGroup::next).toList(), count, this::bug);
        ioThreads = new IoThreads(configuration.count(Keys.IO_THREADS) - 1, transport, facts::moreHandshakes, threads);
        return new ShardHosts(
                new ShardHosts.NodeParts(clock, data, watching, facts, this::failFromAnyShard, this::stop),
                threads,
                configuration);
    }

    private void enter(ClusterPorts ports, Standing settled, ShardHosts all, Facts facts, long began) {
        ports.run(all.threads.count());
        var start = new ClusterStart(ports, settled, all, facts, this::bug);
        ClusterNode node = start.makeFirst(users);
        hosts = all;
        facts.alsoWarn(all.first()::alarms);
        node.showAlarms(facts::alarms);
        loop.schedule(() -> explainWait(ports, node), ADMISSION_SECONDS, TimeUnit.SECONDS);
        facts.alsoWarn(node::clockAlarm);
        facts.alsoWarn(node::memberAlarms);
        damage.introduce(node, settled);
        all.node.watch().also(() -> onLoop(() -> lookForDamage(node)));
        start.begin(users, Objects.requireNonNull(handshakes), doors -> serve(doors, began));
    }

    /// Only the members know why they do not admit a node.
    private void explainWait(ClusterPorts ports, ClusterNode node) {
        if (state.get() != State.STARTING
                || node.node().metadata().members().find(node.self()).isPresent()) return;
        String why = "the cluster has not admitted this node yet. That takes a majority; and if a member of this name"
                + " has lost its folder, `quorate status` at another node names the command that goes on";
        ports.waitFor(why);
        NodeLog.warn("cluster.waits", "why", why);
    }

    /// Gives clients to some shards. Called again when there are more.
    private void serve(List<Listener.Door> doors, long began) {
        if (clientPorts != null)
            clientPorts.accept(Objects.requireNonNull(ioThreads).before(doors));
        if (served.getCount() == 0) return;
        beforeReady.accept(this);
        if (cluster != null) cluster.compareDivision();
        state.compareAndSet(State.STARTING, State.SERVING);
        ShardHosts all = Objects.requireNonNull(hosts);
        NodeLog.info(
                "node.ready",
                "port",
                port() == Ports.NONE ? "none" : port(),
                "admin-port",
                adminPort().map(Object::toString).orElse("none"),
                "tls-port",
                tlsPort() == Ports.NONE ? "none" : tlsPort(),
                "data",
                all.node.storage().folder(),
                "durability",
                all.configuration().print(Keys.DURABILITY),
                "version",
                all.node.facts().version(),
                "millis",
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
        served.countDown();
    }

    /// Answers clients while the node waits for other nodes, which may take for ever. Most starts are quicker, and
    /// their clients wait.
    private void greet(Facts facts) {
        if (clientPorts == null || state.get() != State.STARTING) return;
        var answers = new EarlyCommands(users, facts, this::whatIsWaitedFor, this::stop);
        clientPorts.greet(answers);
    }

    private Optional<StoreEstimates> estimates() {
        Storage data = storage;
        return data == null ? Optional.empty() : data.estimates();
    }

    /// Closes and reopens the data while nobody uses it. On a thread of its own, because it blocks.
    private void reopen(Configuration configuration, int shardCount, Consumer<Storage> then) {
        Thread.ofPlatform().name("reopen").start(() -> {
            try {
                Storage reopened = reopened(configuration, shardCount);
                if (reopened != null) onLoop(() -> then.accept(reopened));
            } catch (StartException failure) {
                onLoop(() -> fail(String.valueOf(failure.getMessage())));
            }
        });
    }

    private synchronized @Nullable Storage reopened(Configuration configuration, int shardCount) throws StartException {
        Storage former = storage;
        if (ended.isDone() || former == null) return null;
        former.close();
        Storage reopened = Storage.open(configuration, shardCount, this::onShard);
        storage = reopened;
        return reopened;
    }

    private void lookForDamage(ClusterNode node) {
        if (state.get() != State.SERVING || !damage.look(node) || hasGivenUpFolder) return;
        giveUpFolder(
                "the other nodes have its data",
                "the damaged data cannot be set aside: replace this node with `quorate node replace`");
    }

    /// Stops the node, whose next start sets its data aside.
    private void giveUpFolder(String why, String ifImpossible) {
        hasGivenUpFolder = DamageWatch.giveUp(Objects.requireNonNull(storage).rejoining(), why);
        if (!hasGivenUpFolder) {
            fail(ifImpossible);
            return;
        }
        status = FAILED;
        stop();
    }

    /// A store that meets damage in a compaction stops, and would do so again after each start.
    private void giveUpIfDamaged(String why) {
        Storage data = storage;
        if (data == null
                || cluster == null
                || state.get() == State.STOPPING
                || data.damage().isEmpty()) return;
        if (cluster.served()
                .filter(node -> node.node().health().seemsDispensable())
                .isPresent()) hasGivenUpFolder = DamageWatch.giveUp(data.rejoining(), why);
    }

    /// True if the node has ended to give up its damaged folder. The next start joins the cluster with an empty one.
    public boolean hasGivenUpFolder() {
        return hasGivenUpFolder;
    }

    /// A store that has met a disk quota writes again only once it is opened anew.
    private void endForQuota() {
        if (state.get() == State.STOPPING) return;
        NodeLog.info("disk.has-room", "effect", "the node restarts, and then accepts writes");
        hasOutlastedQuota = true;
        status = FAILED;
        stop();
    }

    /// True if the node has ended only in order to be started again with the same settings.
    public boolean wantsRestart() {
        return hasGivenUpFolder || hasOutlastedQuota;
    }

    private void bug(Throwable thrown) {
        failFromAnyShard(Breakdown.report(thrown));
    }

    private void failFromAnyShard(String why) {
        if (loop.inEventLoop()) fail(why);
        else onShard(() -> fail(why));
    }

    private Guard openGuard(Configuration configuration) throws StartException {
        try {
            audit = Audit.open(configuration);
            return new Guard(configuration, audit);
        } catch (IOException failure) {
            throw new StartException(
                    "audit-log: " + configuration.get(AbuseKeys.AUDIT_LOG) + " cannot be written: " + failure
                            + " (must be a file in a folder that exists, and that this user may write to)",
                    failure);
        }
    }

    private void openAdmin(Ports numbers, Transport transport, Guard guard) throws StartException {
        if (numbers.admin() == Ports.NONE && numbers.tlsAdmin() == Ports.NONE) return;
        var server = new AdminServer(transport, credentials, guard, new Source());
        admin = server;
        String address = numbers.configuration().get(Keys.HOST);
        for (boolean isTls : List.of(false, true)) {
            String key = (isTls ? TlsKeys.ADMIN_PORT : Keys.ADMIN_PORT).name();
            int number = isTls ? numbers.tlsAdmin() : numbers.admin();
            try {
                if (number != Ports.NONE) server.open(key, new InetSocketAddress(address, number), isTls);
            } catch (IOException failure) {
                throw new StartException(
                        key + ": " + number + " cannot be opened: " + failure.getMessage() + " (set another with --"
                                + key + ", or -1 for none)",
                        failure);
            }
        }
    }

    void awaitServing() throws StartException {
        try {
            served.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new StartException("interrupted while starting", interrupted);
        }
        if (ended.isDone() || status != 0) {
            throw new StartException("the node failed during its start: " + failure);
        }
    }

    /// The port of plain clients; -1 if it is switched off.
    public int port() {
        return clientPorts == null ? 0 : clientPorts.numbers().plain();
    }

    /// The port of clients with TLS; -1 if it is switched off.
    public int tlsPort() {
        return clientPorts == null ? 0 : clientPorts.numbers().tls();
    }

    /// The node's key, certificates and authorities.
    public Credentials credentials() {
        return credentials;
    }

    /// The port for operators without TLS; empty if it is switched off.
    public Optional<Integer> adminPort() {
        return Optional.ofNullable(clientPorts)
                .map(ports -> ports.numbers().admin())
                .filter(port -> port != Ports.NONE);
    }

    /// The reason why the node does not serve now; empty if it does. Any thread may call.
    public Optional<String> whyNotReady() {
        return switch (state.get()) {
            case STARTING -> Optional.of("starting: " + whatIsWaitedFor());
            case SERVING -> Optional.empty();
            case STOPPING -> Optional.of("stopping");
        };
    }

    /// Why the node has ended by itself; empty if it has not.
    Optional<String> failure() {
        return status == FAILED ? Optional.of(failure) : Optional.empty();
    }

    /// The node's figures of its cluster; empty if it has none. Waits for the shard's thread.
    Optional<ClusterFigures> clusterFigures() {
        if (cluster == null) return Optional.empty();
        return loop.submit(() -> clusterNode().map(ClusterFigures::of))
                .syncUninterruptibly()
                .getNow();
    }

    /// The commands that the node knows. Any thread may call.
    public CommandTable commands() {
        ShardHosts all = hosts;
        if (all == null) throw new IllegalStateException("the node has not started");
        return all.first().shard().commands();
    }

    /// Gives a benchmark each shard of a node that serves, with an executor for the next round of the shard's event
    /// loop. A shard may be used only there.
    public void forEachShard(BiConsumer<Shard, Executor> visitor) {
        for (ShardHost host :
                Objects.requireNonNull(hosts, "the node has not started").all())
            visitor.accept(host.shard(), task -> host.schedule(1, task));
    }

    /// Begins to stop the node. Any thread may call, also more than once.
    public void stop() {
        if (state.getAndSet(State.STOPPING) == State.STOPPING) return;
        NodeLog.info("node.stopping");
        onLoop(this::finish);
    }

    /// Waits until the node has ended.
    ///
    /// @return the exit status of the process: 0 after [#stop], 1 if the node failed
    public int awaitEnd() {
        return ended.join();
    }

    private void finish() {
        ShardHosts all = hosts;
        if (all == null) {
            if (clientPorts != null) clientPorts.close();
            if (cluster != null) cluster.close();
            closeElsewhere();
            return;
        }
        // A stuck shard would never answer.
        Runnable next = once(() -> finish(all));
        all.first().schedule(TimeUnit.SECONDS.toNanos(HAND_OVER_SECONDS_MAX), next);
        all.<Boolean>gather(ShardId.FIRST, (host, left) -> host.leave(() -> left.accept(true)), _ -> next.run());
    }

    private void finish(ShardHosts all) {
        // In a cluster the other nodes serve the clients by now, so this node need not wait for its checkpoint.
        if (cluster == null) stopTaking(all);
        Runnable farewell = once(() -> {
            stopTaking(all);
            sayFarewell(all);
        });
        int secondsMax = cluster == null ? CHECKPOINT_SECONDS_MAX : CLUSTER_CHECKPOINT_SECONDS_MAX;
        all.first().schedule(TimeUnit.SECONDS.toNanos(secondsMax), farewell);
        all.first().save(outcome -> {
            if (!(outcome instanceof OrderedStore.Outcome.Done)) NodeLog.warn("node.no-checkpoint", "outcome", outcome);
            farewell.run();
        });
    }

    private static Runnable once(Runnable task) {
        var hasRun = new AtomicBoolean();
        return () -> {
            if (!hasRun.getAndSet(true)) task.run();
        };
    }

    private void stopTaking(ShardHosts all) {
        if (clientPorts != null) clientPorts.close();
        all.onAll(ShardId.FIRST, host -> host.clients().stopReading());
    }

    private void sayFarewell(ShardHosts all) {
        all.onAll(ShardId.FIRST, host -> host.clients().closeAll());
        all.first().schedule(TimeUnit.MILLISECONDS.toNanos(FAREWELL_MILLIS), () -> {
            if (cluster != null) cluster.close();
            closeElsewhere();
        });
    }

    /// Ends the process after the shard has stopped by itself. Clients get the replies that are already written.
    private void fail(String why) {
        failure = why;
        status = FAILED;
        NodeLog.error("node.failed", "why", why);
        giveUpIfDamaged(why);
        served.countDown();
        if (state.getAndSet(State.STOPPING) == State.STOPPING) return;
        if (clientPorts != null) clientPorts.close();
        ShardHosts all = hosts;
        if (all != null) sayFarewell(all);
        else closeElsewhere();
    }

    /// Closes on another thread, because the event loop cannot wait for its own end.
    private void closeElsewhere() {
        Thread.ofPlatform().name("end").start(this::close);
    }

    /// Closes everything that is open, in the opposite order of opening. Not on the shard's thread.
    private synchronized void close() {
        if (ended.isDone()) return;
        if (admin != null) admin.close();
        if (watch != null) watch.close();
        if (ioThreads != null) ioThreads.close();
        groups.stream()
                .map(group -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS))
                .toList()
                .forEach(ending -> ending.awaitUninterruptibly());
        if (cluster != null) cluster.awaitEnd();
        ShardHosts all = hosts;
        if (all != null) all.all().forEach(ShardHost::close);
        audit.close();
        if (cluster != null && status == 0) cluster.folder().stopped();
        if (storage != null) storage.close();
        if (status == 0) NodeLog.info("node.stopped");
        ended.complete(status);
    }

    /// Runs a task on the first shard's thread. Completions that arrive after the loop has ended are dropped:
    /// everything
    /// acknowledged is durable already.
    private void onShard(Runnable task) {
        ShardThreads.hand(loop, task);
    }

    private void onLoop(Runnable task) {
        loop.execute(ShardThreads.guarded(task, this::bug));
    }

    /// The first shard in its cluster; empty for a single node, and until the node has joined.
    private Optional<ClusterNode> clusterNode() {
        return Optional.ofNullable(cluster).flatMap(ClusterPorts::served);
    }

    private String whatIsWaitedFor() {
        ClusterPorts ports = cluster;
        return ports == null ? "the commit log is being replayed" : ports.waitsFor();
    }

    private Configuration hostConfiguration(Configuration first) {
        ShardHosts all = hosts;
        return all == null ? first : all.configuration();
    }

    /// Answers the admin port.
    private final class Source implements AdminServer.Source {
        @Override
        public Optional<Accounts> accounts() {
            return users.known();
        }

        @Override
        public boolean seemsOpen() {
            return users.accounts().isOpen();
        }

        @Override
        public Future<Boolean> pulse() {
            ShardHosts all = hosts;
            if (all == null || loop.isShuttingDown()) return noShard();
            var answer = new CompletableFuture<Boolean>();
            onShard(() ->
                    all.<Boolean>gather(ShardId.FIRST, (_, alive) -> alive.accept(true), _ -> answer.complete(true)));
            return answer;
        }

        private static <T> Future<T> noShard() {
            var cancelled = new CompletableFuture<T>();
            cancelled.cancel(false);
            return cancelled;
        }

        @Override
        public Future<MetricSnapshots> metrics() {
            ShardHosts all = hosts;
            if (all == null || loop.isShuttingDown()) return noShard();
            return loop.submit(() -> all.first()
                    .inHalt(_ -> Exposition.of(all.all(), clusterNode().map(ClusterFigures::of))));
        }

        @Override
        public Future<Optional<String>> cluster() {
            if (loop.isShuttingDown()) return noShard();
            return loop.submit(() -> clusterNode().map(ClusterView::of));
        }

        @Override
        public Future<ConsoleApi.Answer> console(List<String> path, Account account) {
            ShardHosts all = hosts;
            if (all == null || loop.isShuttingDown()) return noShard();
            var answer = new CompletableFuture<ConsoleApi.Answer>();
            onShard(() -> all.first().console().answer(path, account, answer));
            return answer;
        }

        @Override
        public Optional<String> whyNotReady() {
            return Node.this
                    .whyNotReady()
                    .or(() -> clusterNode()
                            .flatMap(ClusterNode::whyNotCaughtUp)
                            .map(why -> AdminServer.CATCHING_UP + why));
        }

        @Override
        public Optional<Function<String, Future<AdminServer.FaultsAnswer>>> faults() {
            ClusterPorts ports = cluster;
            if (ports == null || !ports.mayHaveFaults()) return Optional.empty();
            return Optional.of(wanted -> loop.submit(() -> new AdminServer.FaultsAnswer(ports.setFaults(wanted))));
        }
    }
}
