package io.quorate.core.shard;

import io.quorate.core.backup.ClusterBackup;
import io.quorate.core.backup.KnownCluster;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reply;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.HandDisk;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Seat;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.host.LeaderlessPorts;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.route.Leaders;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.route.RouteEvent;
import io.quorate.core.route.Router;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.replicated.CopyCounts;
import io.quorate.core.shard.replicated.ReplicatedPartition;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableFigures;
import io.quorate.core.txn.TxnNetwork;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// A node of a cluster, and its clients. The test controls its disk, store and clock.
final class ClusterNode {
    /// Carries frames between nodes.
    interface Network {
        void send(long from, long to, byte[] frame);
    }

    static final int MESSAGE_BYTES_MAX = 2 << 20;
    static final int READ_BYTES_MAX = 32 << 20;

    /// Small limits, so that a test can fill a connection with replies and exceed the length of a message.
    private static final RouteConfig ROUTE = new RouteConfig(
            RouteConfig.DEFAULT.patience(),
            RouteConfig.DEFAULT.silence(),
            RouteConfig.DEFAULT.answerWithin(),
            RouteConfig.DEFAULT.reignOverAfter(),
            RouteConfig.DEFAULT.bytesMax(),
            64 << 10,
            MESSAGE_BYTES_MAX);

    private static final CommitLogConfig LOG = new CommitLogConfig(1 << 16, 1 << 14, 2);
    /// Limits that keep no log entries that the stored state already contains.
    private static final LogLimits LIMITS = new LogLimits(1 << 18, 1 << 20, 100, 0);

    private static final ShardConfig CONFIG = new ShardConfig(
                    ShardConfig.Durability.FSYNC, 1 << 20, 1 << 20, 1 << 20, Duration.ofSeconds(1))
            .withReadBytesMax(READ_BYTES_MAX);

    /// A client's end of a connection to the node.
    public final class Session {
        final Talker talker = new Talker();
        public final Connection connection;

        Session(Connection.Kind kind) {
            connection = shard.connect(talker, kind);
        }

        /// Sends requests.
        Session say(String... lines) {
            for (String line : lines) shard.receive(connection, Talker.words(line));
            return this;
        }

        /// Disconnects without waiting for replies.
        void leave() {
            shard.disconnect(connection);
        }

        /// Closes the sending side.
        void stopSending() {
            talker.onDrop = this::leave;
            shard.leaves(connection);
        }

        /// All replies until now.
        List<String> heard() {
            return talker.heard;
        }

        /// The last reply.
        String lastHeard() {
            return talker.heard.getLast();
        }
    }

    final ProcessId self;
    final HandDisk disk;
    final HandStore store;
    final HandEnv env;
    final Shard shard;
    /// The assignments under which this node has begun to serve, in order of time.
    final List<Assignment> reigns = new ArrayList<>();

    /// The nodes that this one knows to be out of reach.
    final Set<NodeId> lost = new TreeSet<>();

    /// True if this node takes the others for busy, not lost, when they owe it an answer.
    boolean hearsAll;

    final ClusterBackup backup;

    private final Rules rules;
    private final SlotMap map;
    private final Network network;
    private final Replicas replicas;
    private final ClusterShard clusterShard;
    private final SortedMap<Integer, Leaders.Leadership> leaders = new TreeMap<>();

    ClusterNode(
            ProcessId self, HandDisk disk, HandStore store, HandEnv env, Rules rules, SlotMap map, Network network) {
        this.self = self;
        this.disk = disk;
        this.store = store;
        this.env = env;
        this.rules = rules;
        this.map = map;
        this.network = network;
        Recovered recovered = recovered();
        var log = new ArrayList<CommitLog>(1);
        replicas = new Replicas(self, ShardId.FIRST, new NodeEnv(), LeaseTerms.NONE, rules, this::host, listener -> {
            log.add(new CommitLog(disk, LOG, recovered, Rules.ALL, listener));
            return log.getFirst();
        });
        replicas.onLeaderless(this::hostLeaderless);
        var router = new Router(self, ShardId.FIRST, new RouteEnv(), new Heard(), ROUTE, rules, replicas::carry);
        clusterShard = new ClusterShard(
                env,
                commands(),
                store,
                log.getFirst(),
                CONFIG,
                rules,
                (_, _, _, _, _) -> {},
                map,
                new Around(),
                router);
        router.serve(clusterShard.shard());
        clusterShard.shard().transactions().network().join(self, replicas.shard(), this::leaderOf, replicas::carry);
        backup = new ClusterBackup(self, env, replicas, store, LIMITS.chunkBytesMax(), new Known());
        shard = clusterShard.shard();
        for (int i = 1; i <= ShardCluster.PARTITIONS; i++) replicas.host(i);
        replicas.recover(recovered.records());
        clusterShard.start();
    }

    CopyCounts counts() {
        return clusterShard.counts();
    }

    /// All commands, and `LINGER key`, which stands for a script that takes longer than a turn. It says whether the key
    /// exists.
    private List<Command> commands() {
        List<Command> all = new ArrayList<>(DataCommands.all(new CommandLimits(1 << 20, 100, 1 << 20)));
        all.add(Command.named("linger")
                .arity(2)
                .flags(Command.Flag.READONLY)
                .keys(KeyRange.one(1, KeyRange.Use.RO))
                .does(execution -> {
                    env.aside.look();
                    return execution.transaction().exists(execution.key(1)) ? Reply.ONE : Reply.ZERO;
                }));
        all.add(PrefixTest.DRY_RUN);
        return all;
    }

    private Recovered recovered() {
        try {
            return Recovery.run(disk, Recycling.notedLsn(store), Rules.ALL);
        } catch (DamagedLogException e) {
            throw new AssertionError(e);
        }
    }

    private ReplicatedPartition host(ReplicaPorts ports) {
        return clusterShard.host(
                ports.partition(),
                ShardCluster.slotsOf(ports.partition()),
                (listener, snapshots) -> new Replica(ports, listener, snapshots, LIMITS, rules));
    }

    private LeaderlessCopy hostLeaderless(LeaderlessPorts ports) {
        return clusterShard.host(
                ShardCluster.slotsOf(1 + PartitionId.of(ports.partition()).number()), ports);
    }

    /// Gives the node copies of all partitions without leaders.
    ///
    /// @param nodes all nodes with copies
    void seat(long... nodes) {
        List<Seat> seats =
                LongStream.of(nodes).mapToObj(id -> new Seat(new NodeId(id), 1)).toList();
        for (Layout.Area area : map.partitions()) {
            if (replicas.host(area.partition()) instanceof LeaderlessCopy copy) {
                copy.seated(new Seating(1, seats, List.of(), Collections.emptySortedSet()));
            }
        }
    }

    private final class Around implements ReplicatedPartition.Surroundings {
        @Override
        public void touch(int partition) {
            replicas.touch(partition);
        }

        @Override
        public void serving(int partition, Assignment assignment) {
            reigns.add(assignment);
        }
    }

    /// The cluster as a backup sees it. Each node has a copy of every partition; the next node is asked first.
    private final class Known implements KnownCluster {
        @Override
        public boolean isKnownUntil(long nanos) {
            return true;
        }

        @Override
        public List<Layout.Area> partitions() {
            return map.partitions();
        }

        @Override
        public SortedMap<String, Table> tables() {
            SortedMap<String, Table> tables = new TreeMap<>();
            for (Layout.Area area : map.partitions()) {
                for (Table table : map.tablesOf(area.partition())) tables.put(table.name(), table);
            }
            return tables;
        }

        @Override
        public List<NodeId> copies(int partition) {
            long own = self.node().value();
            return List.of(new NodeId(own % 3 + 1), new NodeId((own + 1) % 3 + 1), self.node());
        }

        @Override
        public String name(NodeId node) {
            return "n" + node.value();
        }
    }

    private final class RouteEnv implements Router.Env {
        @Override
        public long monotonicNanos() {
            return env.monotonicNanos();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            env.schedule(delayNanos, task);
        }

        @Override
        public void happened(RouteEvent event) {}
    }

    private final class Heard implements Leaders {
        @Override
        public boolean isLost(NodeId node) {
            return lost.contains(node);
        }

        @Override
        public boolean isInTouch(NodeId node) {
            return hearsAll;
        }

        @Override
        public Optional<Leadership> of(int partition) {
            if (PartitionId.of(partition).isLeaderless()) {
                return Optional.of(new Leadership(self, PartitionId.LEADERLESS_EPOCH));
            }
            return Optional.ofNullable(leaders.get(partition));
        }

        @Override
        public Optional<String> directAddress(ProcessId process) {
            return Optional.empty();
        }
    }

    private final class NodeEnv implements io.quorate.core.node.transport.NodeEnv {
        @Override
        public long monotonicNanos() {
            return env.monotonicNanos();
        }

        @Override
        public long wallMicros() {
            return env.wallMillis() * 1_000;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            env.schedule(delayNanos, task);
        }

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {
            network.send(self.node().value(), to.value(), frame);
        }

        @Override
        public void failed(String why) {
            throw new AssertionError(why);
        }
    }

    /// The node after a power failure, as a new process.
    ClusterNode afterPowerCut() {
        var next = new ProcessId(self.node(), self.start() + 1);
        var later = new HandEnv(env.monotonicNanos());
        return new ClusterNode(next, disk.afterPowerCut(), store.afterCrash(), later, rules, map, network);
    }

    /// The same node, not yet started, with the rows of an earlier one.
    ClusterNode with(HandStore rows) {
        return new ClusterNode(self, new HandDisk(), rows, new HandEnv(0), rules, map, network);
    }

    /// The figures of a table's copies on this node.
    TableFigures figures(String table) {
        var figures = new TableFigures();
        for (Layout.Area area : map.partitions())
            replicas.host(area.partition()).measured(table, figures);
        return figures;
    }

    void receive(long from, byte[] frame) {
        replicas.receive(new NodeId(from), frame);
    }

    void assign(int partition, Assignment assignment) {
        leaders.put(partition, new Leaders.Leadership(assignment.leader(), assignment.epoch()));
        replicas.assign(partition, assignment);
    }

    /// Makes the node believe that a process leads all partitions.
    void hear(long epoch, ProcessId leader) {
        for (int i = 1; i <= ShardCluster.PARTITIONS; i++) leaders.put(i, new Leaders.Leadership(leader, epoch));
    }

    /// Truncates the logs up to the state that the store has.
    void truncate() {
        for (int i = 1; i <= ShardCluster.PARTITIONS; i++) {
            Replica replica = replica(i);
            replica.release(replica.log().positionAt(partition(i).storedOffset()), Long.MAX_VALUE);
            replica.checkpoint();
            replicas.touch(i);
        }
    }

    /// Begins to recycle the commit log, as every node of a cluster does.
    void recycle(long everyBytes) {
        new Recycling(new NodeEnv(), store, replicas, everyBytes, LogLimits.DEFAULT).begin();
    }

    /// Removes this node's replica of a partition.
    void retire(int partition, long epoch) {
        partition(partition).retire(epoch);
        replicas.touch(partition);
    }

    /// Tells the node the ends of another leader's logs, which in a real cluster happens once a second.
    void mark(ClusterNode leader) {
        for (int i = 1; i <= ShardCluster.PARTITIONS; i++) {
            partition(i).marked(leader.replica(i).log().end().offset(), env.monotonicNanos());
        }
    }

    ReplicatedPartition partition(int number) {
        return (ReplicatedPartition) replicas.host(number);
    }

    Replica replica(int partition) {
        return partition(partition).replica();
    }

    /// Runs one pending task of the clock, the disk or the store; false if there is none.
    boolean step() {
        return env.step() || disk.stepIfAny() || store.step();
    }

    Session connect() {
        return new Session(Connection.Kind.DIRECT);
    }

    /// Connects a client that relies on the node to find the leaders.
    Session connectPlain() {
        return new Session(Connection.Kind.PLAIN);
    }

    /// The value of a key in the store; empty if there is none.
    String stored(String key) {
        Key named = Key.of(key.getBytes(StandardCharsets.UTF_8));
        byte[] row = store.get(ShardCluster.partitionOf(named.slot()), named.head());
        return row.length == 0 ? "" : text(Head.decode(row));
    }

    private static String text(Head head) {
        return new String(head.value(), StandardCharsets.UTF_8);
    }

    /// Has this node believe in a leader of one partition, without a word to its replica.
    void hear(int partition, long epoch, ProcessId leader) {
        leaders.put(partition, new Leaders.Leadership(leader, epoch));
    }

    private TxnNetwork.@Nullable Leader leaderOf(int partition) {
        Leaders.Leadership known = leaders.get(partition);
        return known == null ? null : new TxnNetwork.Leader(known.shard(), known.epoch());
    }
}
