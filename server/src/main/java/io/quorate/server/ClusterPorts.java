package io.quorate.server;

import io.netty.channel.EventLoop;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.bootstrap.Seed;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.bootstrap.Vouching;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.table.Division;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.server.backup.S3Restore;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.cluster.FaultLines;
import io.quorate.server.cluster.FolderWatch;
import io.quorate.server.cluster.Gathering;
import io.quorate.server.cluster.OwnAddresses;
import io.quorate.server.cluster.Seeds;
import io.quorate.server.config.BackupKeys;
import io.quorate.server.config.Build;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Durability;
import io.quorate.server.config.Keys;
import io.quorate.server.config.Ports;
import io.quorate.server.config.S3Address;
import io.quorate.server.guard.Audit;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.Transport;
import io.quorate.server.peer.FaultyPeers;
import io.quorate.server.peer.PeerBridge;
import io.quorate.server.peer.PeerConfig;
import io.quorate.server.peer.PeerListener;
import io.quorate.server.tls.Credentials;
import io.quorate.storage.StandingFile;
import io.quorate.storage.UnusableStoreException;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The parts of a cluster's node outside its shard: the port for other nodes, and the file that names its cluster.
/// Also used while the node is still joining.
final class ClusterPorts {
    private static final String OUTDATED =
            "the cluster is below the feature level of commit 813bea84, and is being raised."
                    + " If this lasts, run this release on a majority of the nodes and on all that are up. Or go back to 813bea84,"
                    + " and run `quorate upgrade finish` there first";

    /// Most processors with which the connections to other nodes share the shard's thread.
    private static final int SHARED_PROCESSORS_MAX = 2;

    /// The name of a node that is a cluster by itself, and was given none.
    private static final String ONLY_NAME = "n1";

    private static final long GATHERING_TICK_MILLIS = 200;
    private static final long LOOK_MILLIS = 500;

    private final EventLoop loop;
    private final OwnAddresses addresses;
    private Newcomer newcomer;

    /// The setting `shards`.
    private final int shardCountMin;

    private final StandingFile file;
    private final Standing standing;
    private final PeerBridge network;
    private final FolderWatch folder;
    private final Optional<FaultyPeers> faults;
    private final Seeds seeds;
    private @Nullable PeerListener listener;
    /// Division of the table `default`, if this node forms the cluster.
    private final Division division;

    /// The partitions with which its tables by hash begin then.
    private final LayoutPolicy initial;

    /// The backup with which a new cluster begins; empty for none.
    private final String restore;

    private volatile @Nullable ClusterNode served;
    private @Nullable Gathering gathering;
    private @Nullable ScheduledFuture<?> ticks;
    private @Nullable ScheduledFuture<?> looks;
    private volatile String waitsFor = "";

    private ClusterPorts(
            EventLoop loop,
            Configuration configuration,
            Storage storage,
            OwnAddresses addresses,
            Newcomer newcomer,
            Standing standing,
            PeerBridge network,
            FolderWatch folder) {
        this.loop = loop;
        this.addresses = addresses;
        this.newcomer = newcomer;
        this.standing = standing;
        this.network = network;
        this.folder = folder;
        file = storage.standing();
        division = configuration.get(Keys.PARTITION);
        initial = policyOf(configuration);
        restore = restoreOf(configuration);
        faults = configuration.get(Keys.PEER_FAULTS) ? Optional.of(network.allowFaults()) : Optional.empty();
        seeds = new Seeds(network, addresses, configuration.count(Keys.EXPECT), storage.formerPeers());
        shardCountMin = configuration.count(Keys.SHARDS);
    }

    /// Opens the ports if the node was given other nodes, or if its folder says that it belongs to a cluster; empty
    /// for a single node. Blocks on the disk.
    ///
    /// @param bugs receives exceptions that tasks have thrown: the node must then stop
    /// @param failed ends the node with a reason, from any thread
    static Optional<ClusterPorts> open(
            EventLoop loop,
            Transport transport,
            Ports ports,
            Credentials credentials,
            Audit audit,
            Storage storage,
            Consumer<Throwable> bugs,
            Consumer<String> failed)
            throws StartException {
        Configuration configuration = ports.configuration();
        Map<String, String> stored = SettingsStart.named(configuration, storage);
        boolean isAlone = isClusterOfOne(configuration, storage);
        if (isAlone) {
            configuration = asClusterOfOne(ports);
            ports = new Ports(configuration, ports.plain(), ports.tls());
        }
        try {
            Optional<Standing> known = storage.standing().read();
            boolean belongs = known.flatMap(Standing::cluster).isPresent();
            if (!belongs && configuration.get(Keys.JOIN).isBlank()) {
                if (configuration.get(Keys.EXPECT) > 0)
                    throw new ConfigurationException(
                            "join: not set (expect needs the name that the nodes are found by)");
                if (!restoreOf(configuration).isEmpty())
                    throw new ConfigurationException(
                            "join: not set (restore spreads a backup over a new cluster; for a single node run `quorate restore`)");
                if (configuration.get(Keys.WEIGHT) == 0)
                    throw new ConfigurationException("join: not set (weight=0 needs other nodes that hold the data)");
                refuseFaultsOfOne(configuration);
                return Optional.empty();
            }
            if (!isAlone) refuseDurability(configuration);
            OwnAddresses addresses = OwnAddresses.of(ports);
            PeerConfig peers = PeerSettings.of(configuration, addresses.own().peer(), credentials, audit);
            Standing standing = known.orElseGet(
                            () -> Standing.first(new NodeId(new SecureRandom().nextLong(1, Long.MAX_VALUE))))
                    .startedAgain();
            Description own = description(configuration, addresses);
            boolean bringsUsers = !belongs && (configuration.declaresUsers() || storage.hasUsers());
            if (bringsUsers) own = own.bringingUsers();
            own = own.running(Math.max(
                    ShardCounts.wished(configuration, belongs), storage.shards().size()));
            var newcomer = new Newcomer(standing.process(), own.naming(stored).builtFrom(Build.commit()));
            storage.standing().write(standing);
            new EventsFile(storage.folder()).follow(configuration);
            PeerBridge network = network(loop, transport, peers, bugs);
            FolderWatch folder = watchFolder(storage, standing, network, failed);
            return Optional.of(
                    new ClusterPorts(loop, configuration, storage, addresses, newcomer, standing, network, folder));
        } catch (UnusableStoreException unusable) {
            throw new StartException(String.valueOf(unusable.getMessage()), unusable);
        } catch (IOException failure) {
            throw new StartException("the data folder cannot be written: " + failure.getMessage(), failure);
        } catch (ConfigurationException wrong) {
            throw new StartException(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private static FolderWatch watchFolder(
            Storage storage, Standing standing, PeerBridge network, Consumer<String> failed)
            throws IOException, StartException {
        try {
            var folder = new FolderWatch(storage.history(), storage.folder(), standing.process(), network, failed);
            Optional<String> objection = folder.objection();
            if (objection.isPresent()) throw new StartException(objection.get());
            network.witness(folder);
            return folder;
        } catch (IOException | StartException failure) {
            network.close();
            network.awaitEnd();
            throw failure;
        }
    }

    /// True if a node is given several shards but no other nodes, also after some have joined it. Or if it has several
    /// shards, and knows of no other nodes.
    static boolean isClusterOfOne(Configuration configuration, Storage storage) {
        if (!configuration.get(Keys.JOIN).isBlank() || configuration.get(Keys.EXPECT) > 0) return false;
        return configuration.count(Keys.SHARDS) > 1
                || storage.shards().size() > 1 && storage.formerPeers().isEmpty();
    }

    /// The settings with which a node forms a cluster by itself.
    private static Configuration asClusterOfOne(Ports ports) {
        Configuration given = ports.configuration();
        String host = given.get(Keys.ADVERTISE).isEmpty()
                ? OwnAddresses.reachable(given.get(Keys.HOST))
                : given.get(Keys.ADVERTISE);
        return given.replacing(Keys.JOIN, new Endpoint(host, ports.peer()).toString())
                .replacing(Keys.NAME, given.get(Keys.NAME).isEmpty() ? ONLY_NAME : given.get(Keys.NAME));
    }

    private static String restoreOf(Configuration configuration) {
        String given = configuration.get(BackupKeys.RESTORE);
        return given.isEmpty() ? "" : S3Address.parse(given).toString();
    }

    private static Description description(Configuration configuration, OwnAddresses addresses) {
        String name = configuration.get(Keys.NAME);
        if (name.isEmpty()) {
            throw new ConfigurationException(
                    "name: not set (a node of a cluster needs a unique name; set it with --name)");
        }
        try {
            return Description.ofThisProgram(
                            name, addresses.own(), configuration.get(Keys.ZONE), configuration.count(Keys.WEIGHT))
                    .inRegion(configuration.get(Keys.REGION));
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException(String.valueOf(wrong.getMessage()));
        }
    }

    /// Durability is an option of each table in a cluster, the same on all nodes.
    private static void refuseDurability(Configuration configuration) {
        if (configuration.get(Keys.DURABILITY) == Durability.FSYNC) return;
        throw new ConfigurationException("durability: " + configuration.print(Keys.DURABILITY)
                + " (must be fsync in a cluster, where durability is an option of each table: remove it here,"
                + " and see TABLE ALTER)");
    }

    private static void refuseFaultsOfOne(Configuration configuration) {
        if (!configuration.get(Keys.PEER_FAULTS)) return;
        throw new ConfigurationException(
                "peer-faults: yes (must be no for a single node: it has no other nodes to be isolated from)");
    }

    private static PeerBridge network(EventLoop loop, Transport transport, PeerConfig config, Consumer<Throwable> bugs)
            throws StartException {
        try {
            boolean isShared = Runtime.getRuntime().availableProcessors() <= SHARED_PROCESSORS_MAX;
            return PeerBridge.open(loop, transport, config, isShared, bugs);
        } catch (IOException failure) {
            throw new StartException(
                    "peer-port: " + config.port() + " cannot be opened: " + failure.getMessage()
                            + " (set another with --peer-port)",
                    failure);
        }
    }

    /// Says so if the cluster was formed with another division of the table `default` than this node asks for.
    void compareDivision() {
        if (division == Division.HASH || served == null) return;
        served.node()
                .metadata()
                .tables()
                .find(TableName.DEFAULT)
                .filter(entry -> entry.table().placement().division() != division)
                .ifPresent(
                        _ -> NodeLog.warn(
                                "partition.differs",
                                "why",
                                "this node was started with partition=one, but table default of its cluster has partition=hash: the option counts when a cluster is formed (TABLE ALTER default partition=one changes it)"));
    }

    EventLoop loop() {
        return loop;
    }

    PeerBridge network() {
        return network;
    }

    Newcomer newcomer() {
        return newcomer;
    }

    /// The least number of shards: that of the settings, and that of the cluster.
    int shardCount(Standing settled) {
        return Math.max(shardCountMin, ShardCounts.ofCluster(settled, network.heard()));
    }

    /// Tells the cluster from now on how many shards the process runs.
    void run(int shardCount) {
        newcomer = newcomer.running(shardCount);
    }

    /// True if the data folder names the node's cluster.
    boolean isSettled() {
        return standing.cluster().isPresent();
    }

    FolderWatch folder() {
        return folder;
    }

    /// Has the other nodes vouch for a folder that is a copy. On the shard's thread.
    ///
    /// @param takePart runs once the node may use its folder
    /// @param rebuild runs if the node is to give the folder up instead
    void checkFolder(Runnable takePart, Runnable rebuild) {
        if (!folder.isInDoubt()) {
            takePart.run();
            return;
        }
        if (!isSettled()) { // the node has yet to promise anything
            folder.trust();
            takePart.run();
            return;
        }
        answerFounders();
        ticks = loop.scheduleAtFixedRate(
                () -> {
                    Vouching.Step step = folder.ask();
                    if (step instanceof Vouching.Step.Wait(String reason)) {
                        if (!reason.equals(waitsFor)) NodeLog.info("cluster.waits", "why", reason);
                        waitsFor = reason;
                        return;
                    }
                    stopGathering();
                    waitsFor = "";
                    (step instanceof Vouching.Step.Rebuild ? rebuild : takePart).run();
                },
                0,
                GATHERING_TICK_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    /// Brings the node into its cluster if it does not belong to one yet. On the shard's thread.
    ///
    /// @param tables tables of the single node whose data becomes the cluster's; empty if there is no such data
    /// @param gathered called when the node belongs to a cluster
    /// @param refused receives the reason why the node cannot join
    void gather(Optional<List<Table>> tables, Consumer<Standing> gathered, Consumer<String> refused) {
        if (standing.cluster().isPresent()) {
            gathered.accept(standing);
            return;
        }
        Gathering its = listen(tables, gathered, refused);
        ticks = loop.scheduleAtFixedRate(its::tick, 0, GATHERING_TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Has a node that belongs to a cluster, and does not serve yet, tell the other founders how that was formed.
    void answerFounders() {
        if (listener == null) listen(Optional.empty(), _ -> {}, _ -> {});
    }

    private Gathering listen(Optional<List<Table>> tables, Consumer<Standing> gathered, Consumer<String> refused) {
        var its = new Gathering(
                network, file, standing, newcomer, addresses.list(), division, initial, tables, new Gathering.Owner() {
                    @Override
                    public Optional<String> objection(Standing settled) {
                        return ShardCounts.lackOfHeap(shardCount(settled));
                    }

                    @Override
                    public void gathered(Standing settled) {
                        stopGathering();
                        gathered.accept(settled);
                    }

                    @Override
                    public void refused(String reason) {
                        stopGathering();
                        refused.accept(reason);
                    }
                });
        gathering = its;
        listener = its;
        seeds.discovery().ifPresent(discovery -> its.expect(discovery::founderCount));
        if (!restore.isEmpty()) its.restoreFrom(restore, S3Restore::describe);
        network.start(its.introduction(), new Relay());
        lookForCluster();
        return its;
    }

    private void lookForCluster() {
        seeds.look(true);
        looks = loop.scheduleAtFixedRate(
                () -> {
                    seeds.look(served == null || !served.node().hasFoundCluster());
                    followMembers();
                },
                LOOK_MILLIS,
                LOOK_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private void followMembers() {
        if (served != null) folder.follow(served.node().metadata());
    }

    private void stopGathering() {
        if (ticks != null) ticks.cancel(false);
    }

    /// Connects the node's protocols to the other nodes from now on.
    void serve(ClusterNode node, Standing settled) {
        waitsFor = "the cluster's metadata is not known yet";
        String source = settled.cluster()
                .flatMap(Standing.Belonging::seed)
                .map(Seed::source)
                .orElse("");
        if (!restore.isEmpty() && !restore.equals(source))
            NodeLog.warn(
                    "restore.unused",
                    "why",
                    "the cluster exists already: " + restore + " needs empty folders on all nodes");
        boolean isFirst = listener == null;
        listener = node;
        served = node;
        folder.servesIf(node::isInMajority);
        List<String> list = addresses.list().stream().map(Endpoint::toString).toList();
        var self = new Introduction(newcomer, list, settled.state(false));
        if (isFirst) {
            network.start(self, new Relay());
            lookForCluster();
        } else if (gathering != null && !gathering.introduction().newcomer().equals(newcomer)) network.introduce(self);
    }

    /// Passes messages to the gathering first, and to the node once it serves.
    private final class Relay implements PeerListener {
        private PeerListener current() {
            if (listener == null) throw new IllegalStateException("no listener is set");
            return listener;
        }

        @Override
        public void receive(NodeId from, byte[] frame) {
            if (!folder.receive(from, frame, this::canRebuild)) current().receive(from, frame);
        }

        private boolean canRebuild(NodeId other) {
            return served != null && served.node().health().canRebuild(other);
        }

        @Override
        public void heard(Introduction said) {
            current().heard(said);
        }

        @Override
        public void lost(NodeId node) {
            current().lost(node);
        }

        @Override
        public void ended(ProcessId process) {
            current().ended(process);
        }

        @Override
        public void removed() {
            if (folder.isInDoubt()) folder.removed();
            else current().removed();
        }
    }

    /// The cluster's node; empty while this node does not belong to a cluster yet. Any thread may call.
    Optional<ClusterNode> served() {
        return Optional.ofNullable(served);
    }

    /// True if faults may be set between this node and others.
    boolean mayHaveFaults() {
        return faults.isPresent();
    }

    /// Replaces the faults between this node and others. On the shard's thread.
    ///
    /// @param wanted in the format of [FaultLines]
    /// @return why the faults were refused; empty if they are set
    Optional<String> setFaults(String wanted) {
        if (faults.isEmpty()) return Optional.of("peer-faults: no (faults can be set in test clusters only)");
        if (served == null) return Optional.of("this node does not belong to a cluster yet");
        try {
            FaultLines lines = FaultLines.read(wanted, served.node().metadata().members());
            lines.set(faults.get());
            network.clock().ahead(lines.clockMillis());
            return Optional.empty();
        } catch (IllegalArgumentException wrong) {
            return Optional.of(String.valueOf(wrong.getMessage()));
        }
    }

    /// Sets the reason why the node does not serve yet.
    void waitFor(String what) {
        waitsFor = what;
    }

    /// The reason why the node does not serve yet. Any thread may call.
    String waitsFor() {
        if (!waitsFor.isEmpty()) return waitsFor;
        ClusterNode node = served;
        if (node != null && node.isOutdated()) return OUTDATED;
        Gathering under = gathering;
        return under == null || under.waitsFor().isEmpty()
                ? "the cluster's metadata is not known yet"
                : under.waitsFor();
    }

    /// Waits until the port for other nodes is closed. Not on an event loop.
    void awaitEnd() {
        seeds.close();
        network.awaitEnd();
    }

    /// On the shard's thread.
    void close() {
        stopGathering();
        if (looks != null) looks.cancel(false);
        followMembers();
        network.close();
        NodeLog.info("cluster.left");
    }

    private static LayoutPolicy policyOf(Configuration configuration) {
        int count = configuration.count(Keys.INITIAL_PARTITIONS);
        boolean isSpread =
                count > 0 || configuration.has(Keys.PARTITION) && configuration.get(Keys.PARTITION) == Division.HASH;
        return (isSpread ? LayoutPolicy.spreadOver(count) : LayoutPolicy.USUAL).with(configuration.get(Keys.GATHER));
    }
}
