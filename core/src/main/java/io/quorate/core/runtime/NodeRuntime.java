package io.quorate.core.runtime;

import io.quorate.core.backup.ClusterBackup;
import io.quorate.core.clients.ClientIds;
import io.quorate.core.clocks.ClockSurvey;
import io.quorate.core.command.Command;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.node.LocalShards;
import io.quorate.core.node.Node;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.host.LeaderlessPorts;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.route.Leaders;
import io.quorate.core.route.MetadataLeaders;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.route.RouteEvent;
import io.quorate.core.route.Router;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.ClusterShard;
import io.quorate.core.shard.CommandObserver;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.Transactions;
import io.quorate.core.shard.cache.Caches;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.readindex.ClusterFacts;
import io.quorate.core.shard.replicated.ReplicatedPartition;
import io.quorate.core.shard.replicated.WatchHandOvers;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.core.txn.TxnNetwork;
import io.quorate.core.users.ClusterUsers;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One shard of a cluster's node, whole: control plane, replicas, router, request path and services. A process has one
/// for each of its shards. They share nothing, and reach each other as they reach the shards of other nodes.
///
/// All methods are called on one thread, and none blocks.
public final class NodeRuntime {
    /// The settings of a node.
    ///
    /// @param partitioning the same on all nodes. A partition may be hosted before the metadata is known
    /// @param commands all but those of the shard itself and of the [NodeServices]
    /// @param observer notified of each command that ran
    public record Settings(
            NodeSetup setup,
            Partitioning partitioning,
            RouteConfig route,
            ShardConfig shard,
            List<Command> commands,
            CommandObserver observer,
            Rules rules) {}

    private final Settings settings;
    private final ProcessId self;
    private final ShardEnv env;
    private final NodeServices services;
    private final NodeHooks hooks;
    private final Node node;
    private final SlotMap map;
    private final ClusterShard shard;
    private final ClusterBackup backup;
    private final ClusterUsers users;
    private final WholeCluster wholeCluster;
    private final LocalShards shards;

    /// Null on all shards but the first.
    private final @Nullable ClockSurvey clocks;

    private final ClusterLoads loads;

    /// All other shards of the cluster.
    private List<ShardId> peers = List.of();

    /// A node that has yet to read its commit log: see [#start].
    public NodeRuntime(Settings settings, NodePorts ports, NodeServices services, NodeHooks hooks) {
        this.settings = settings;
        this.services = services;
        this.hooks = hooks;
        self = settings.setup().newcomer().process();
        env = ports.shardEnv();
        shards = ports.shards();
        Rules rules = settings.rules();

        // Control plane and replicas.
        List<CommitLog> log = new ArrayList<>(1);
        node = new Node(
                settings.setup(),
                new ProtocolEnv(ports.nodeEnv()),
                shards,
                this::host,
                listener -> {
                    log.add(ports.log().apply(listener));
                    return log.getFirst();
                },
                ports.store(),
                new SplittableRandom(env.random()),
                rules);
        node.onLeaderless(this::hostLeaderless);

        // The request path.
        NodeHooks.Routing routing = hooks.routing(new NodeHooks.Routing(
                new TableMap(node::metadata, node::propose, node.shard()),
                new MetadataLeaders(node::metadata, self.node(), node),
                () -> peers));
        map = routing.map();
        var callbacks = new Callbacks();
        var router = new Router(
                self, shards.own(), callbacks, routing.leaders(), settings.route(), rules, node.replicas()::carry);
        router.publishWith(services.exchange()::publishReturned);
        List<Command> commands = new ArrayList<>(settings.commands());
        commands.addAll(services.commands());
        shard = new ClusterShard(
                env,
                commands,
                ports.store(),
                log.getFirst(),
                settings.shard(),
                rules,
                settings.observer(),
                map,
                callbacks,
                router);
        router.serve(shard.shard());
        joinShard(shard.shard(), routing.leaders(), ports.nodeEnv());

        // Services.
        backup = new ClusterBackup(
                self,
                env,
                node.replicas(),
                ports.store(),
                logLimits().chunkBytesMax(),
                new KnownMetadata(self.node(), node, map, shard.shard().transactions()));
        users = new ClusterUsers(node, env, ports.users());
        services.join(self, env, node, routing.peers());
        wholeCluster = new OneServer(env, node, shard, map, services.exchange());
        shard.numberConnections(_ -> ClientIds.of(
                self,
                ports.connectionCount().getAsLong(),
                node.metadata().members().byId().keySet()));
        clocks = node.shard().isFirst() ? new ClockSurvey(self, env, node.membership(), node.replicas()::carry) : null;
        node.tables()
                .locateWith(
                        clocks != null
                                ? new RegionSurvey(node, clocks)::locate
                                : (table, then) -> node.askFirst(
                                        (first, answer) -> first.tables().locate(table, answer), then));
        loads = new ClusterLoads(self, node, shard, map);
        node.tables().distributeWith(loads);
        services.serve(shard.shard());
    }

    /// Connects the features of the request path to the cluster.
    private void joinShard(Shard own, Leaders leaders, NodeEnv nodeEnv) {
        Function<PeerService, PeerChannel> carriage = node.replicas()::carry;
        Transactions transactions = own.transactions();
        ClusterDisks.join(node, own.storage().backpressure());
        own.commitWait().measureWith(() -> allClocks(nodeEnv));
        node.tables().measureWith(transactions.counts()::addTo);
        transactions.network().join(self, node.shard(), partition -> leaderOf(leaders, partition), carriage);
        transactions.stamps().allow(settings.setup().config().quorum().skewMax());
        own.feeds().join(transactions.network(), carriage);
        transactions.joinTurns(carriage);
        WatchHandOvers.join(own.storage(), own.watches(), node::metadata, carriage);
        var facts = new ClusterFacts(
                self,
                node.shard(),
                other -> node.distances().isLocal(other),
                () -> node.metadata().index());
        own.followerReads().join(facts, carriage);
        var cluster = new Caches.Cluster(
                () -> peers, partition -> leaders.of(partition).map(Leaders.Leadership::shard), map::runsCurrent);
        own.caches().join(cluster, carriage);
        own.idleTimes().join(self, () -> peers, node::isAlive, carriage);
    }

    /// Replays the commit log, then takes part in the cluster.
    ///
    /// @param records the records of the commit log, in order
    public void start(Iterator<LogRecord> records) {
        node.recover(records);
        shard.start();
        follow(node.metadata());
    }

    /// Hands the other shards what this one has for them. Called before replies leave, so that a client finds on every
    /// shard what it has been told of, such as its subscription.
    public void beforeReplies() {
        services.exchange().reportNow();
        node.replicas().outbox().flushLocal();
    }

    // ---- The parts ----

    /// The protocols, which take the frames of other nodes, and their view of the cluster.
    public Node node() {
        return node;
    }

    /// The shard, which serves the clients.
    public Shard shard() {
        return shard.shard();
    }

    public ClusterBackup backup() {
        return backup;
    }

    public ClusterUsers users() {
        return users;
    }

    public WholeCluster wholeCluster() {
        return wholeCluster;
    }

    public ClusterLoads loads() {
        return loads;
    }

    /// On the first shard.
    public ClockSurvey clocks() {
        return Objects.requireNonNull(clocks, "only the first shard measures clocks");
    }

    /// The clocks with which this node compares its own.
    public PeerClocks peerClocks() {
        PeerClocks clocks = node.peerClocks();
        // The only voter serves without the others, which are spares. So it must not wait for their clocks.
        boolean isAlone = clocks.nodeCount() > 0
                && clocks.heard().isEmpty()
                && node.voters().equals(List.of(self.node()));
        return isAlone ? PeerClocks.NONE : clocks;
    }

    /// The wall clocks of the other nodes and of this one, which the node's time does not always follow.
    private List<PeerClocks.Span> allClocks(NodeEnv own) {
        List<PeerClocks.Span> all = new ArrayList<>(peerClocks().heard());
        long before = own.monotonicNanos() / 1_000;
        long wall = own.wallMicros();
        all.add(new PeerClocks.Span(wall - own.monotonicNanos() / 1_000, wall - before));
        return all;
    }

    /// The name of a node, for people.
    public String nameOf(NodeId other) {
        return map.nameOf(other);
    }

    // ---- Partitions ----

    private static TxnNetwork.@Nullable Leader leaderOf(Leaders leaders, int partition) {
        Leaders.Leadership leads = leaders.of(partition).orElse(null);
        if (leads == null || leaders.seemsEnded(leads.process()) || leaders.hasEnded(leads.process())) return null;
        return new TxnNetwork.Leader(leads.shard(), leads.epoch());
    }

    private HostedReplica host(ReplicaPorts ports) {
        // The map says which slots the partition has, once it is known.
        return shard.host(
                ports.partition(),
                slotsOf(ports.partition()),
                (listener, snapshots) -> hooks.replica(ports, listener, snapshots, logLimits(), settings.rules()));
    }

    private LeaderlessCopy hostLeaderless(LeaderlessPorts ports) {
        return shard.host(slotsOf(ports.partition()), ports);
    }

    private SlotRange slotsOf(int code) {
        PartitionId id = PartitionId.of(code);
        Partitioning partitioning = id.among(settings.partitioning());
        if (id.number() >= partitioning.count()) return SlotRange.ALL;
        return new SlotRange(partitioning.firstSlot(id.number()), partitioning.slotCount());
    }

    private LogLimits logLimits() {
        return settings.setup().config().logLimits();
    }

    // ---- Metadata ----

    /// Passes new metadata to the services, before other nodes are told that this node has it.
    private void follow(Metadata metadata) {
        if (metadata.index() == 0) return;
        users.follow(metadata.users());
        loads.changed();
        peers = metadata.shards().of(metadata.members().present()).stream()
                .filter(other -> !other.equals(node.shard()))
                .toList();
        services.tracking().ledBy(leaders(metadata));
    }

    private static Set<ShardId> leaders(Metadata metadata) {
        Set<ShardId> leaders = new TreeSet<>();
        metadata.placements()
                .forEach((id, partition) ->
                        partition.leader().ifPresent(leader -> leaders.add(metadata.shardOf(id, leader.node()))));
        return leaders;
    }

    // ---- Callbacks ----

    /// The owner's environment, with the events that shard and services must hear first.
    private final class ProtocolEnv implements NodeEnv {
        private final NodeEnv outer;

        ProtocolEnv(NodeEnv outer) {
            this.outer = outer;
        }

        @Override
        public void roomChanged() {
            shard.roomChanged();
        }

        @Override
        public void changed(Metadata metadata) {
            follow(metadata);
            outer.changed(metadata);
        }

        @Override
        public long monotonicNanos() {
            return outer.monotonicNanos();
        }

        @Override
        public long wallMicros() {
            return outer.wallMicros();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            outer.schedule(delayNanos, task);
        }

        @Override
        public void scheduleTick(long periodNanos, Runnable task) {
            outer.scheduleTick(periodNanos, task);
        }

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {
            if (!node.isInUse()) return;
            if (to.equals(self.node())) shards.post(ShardNumber.receiverOf(frame), other -> other.receive(to, frame));
            else if (!node.isSilenced()) outer.send(to, frame, isUrgent);
        }

        @Override
        public int level(NodeId peer) {
            return outer.level(peer);
        }

        @Override
        public void failed(String why) {
            outer.failed(why);
        }
    }

    private final class Callbacks implements Router.Env, ReplicatedPartition.Surroundings {
        @Override
        public long monotonicNanos() {
            return env.monotonicNanos();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            env.schedule(delayNanos, task);
        }

        @Override
        public void happened(RouteEvent event) {
            hooks.routed(event);
        }

        @Override
        public void touch(int partition) {
            node.replicas().touch(partition);
        }

        @Override
        public void serving(int partition, Assignment assignment) {
            hooks.serving(partition, assignment);
        }
    }
}
