package io.quorate.sim.cluster;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.command.table.TableCommands;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.control.Change;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.Placements;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.Position;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.node.Node;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.route.MetadataLeaders;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.route.Router;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.ClusterShard;
import io.quorate.core.shard.Elsewhere;
import io.quorate.core.shard.ReplicatedPartition;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.SlotRange;
import io.quorate.core.shard.TableMap;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A node's process with the real commands under the real control plane: a real [Node] below a real shard.
final class TableProcess implements GovernedProcess, ReplicatedPartition.Surroundings {
    /// The configuration of a node's processes.
    ///
    /// @param isRouting whether the process forwards requests to other nodes
    /// @param isSteady whether the shard has a [SteadyClock], as in production. Without one every jump of the wall
    ///     clock reaches the partitions
    record Settings(
            Change.Formed founding,
            NodeConfig node,
            CommitLogConfig log,
            ShardConfig shard,
            boolean isRouting,
            boolean isSteady,
            Rules rules) {
        Settings(
                Change.Formed founding,
                NodeConfig node,
                CommitLogConfig log,
                ShardConfig shard,
                boolean isRouting,
                Rules rules) {
            this(founding, node, log, shard, isRouting, false, rules);
        }
    }

    private final SimNodeEnv env;
    private final Settings settings;
    private final Surroundings around;
    private final Node node;
    private final ClusterShard shard;
    private final Map<Integer, ReplicatedPartition> partitions = new TreeMap<>();

    /// @throws DamagedLogException never while the simulated disk keeps what it has synced
    TableProcess(ProcessId self, Life life, Machine machine, Settings settings, Chance chance, Surroundings around)
            throws DamagedLogException {
        env = new SimNodeEnv(self, life, machine.clocks(), around);
        this.settings = settings;
        this.around = around;
        Recovered recovered = machine.recover(Rules.ALL);
        List<CommitLog> log = new ArrayList<>(1);
        node = new Node(
                new NodeSetup(
                        ControlledProcess.newcomer(self.node(), self.start()),
                        Optional.of(settings.founding()),
                        List.of(),
                        settings.node()),
                env,
                this::host,
                listener -> {
                    log.add(new CommitLog(machine.disk(), settings.log(), recovered, Rules.ALL, listener));
                    return log.getFirst();
                },
                machine.store(),
                new SplittableRandom(chance.next()),
                settings.rules());
        List<Command> commands = new ArrayList<>(DataCommands.all(new CommandLimits(1 << 20, 1_000, 1 << 20)));
        commands.add(new TableCommands(node::tables).command());
        Router router = settings.isRouting() ? router(self, life) : null;
        var plain = new SimShardEnv(self, life, machine.clocks(), chance, around);
        shard = new ClusterShard(
                settings.isSteady() ? SteadyShardEnv.of(plain, node, settings.node(), settings.rules()) : plain,
                commands,
                machine.store(),
                log.getFirst(),
                settings.shard(),
                settings.rules(),
                (_, _, _, _, _) -> {},
                router == null ? new TableMap(node::metadata) : new TableMap(node::metadata, node::propose),
                this,
                router == null ? Elsewhere.NONE : router);
        if (settings.isSteady()) node.onLeaderless(ports -> shard.host(slotsOf(ports.partition()), ports));
        if (router != null) router.serve(shard.shard());
        node.onLeaderless(ports -> shard.host(slotsOf(ports.partition()), ports));
        node.recover(recovered.records());
        shard.start();
    }

    /// A node with settings that are drawn from the run.
    ///
    /// @param ended takes each of its processes that has ended
    static SimNode<TableProcess> node(
            ClusterRun<TableProcess> run,
            NodeId id,
            Change.Formed founding,
            Rules rules,
            boolean isRouting,
            Consumer<TableProcess> ended) {
        Chance its = run.chance().split();
        var clocks = new SimClocks(
                run.time(), its.split(), ControlledProcess.DRIFT_PPM_MAX, ControlledProcess.WALL_OFF_NANOS_MAX);
        var shard = new ShardConfig(
                ShardConfig.Durability.FSYNC,
                its.oneOf(List.of(0L, 2_000L, 10_000_000L)),
                10_000_000L,
                1 << 20,
                Duration.ofSeconds(1));
        var settings =
                new Settings(founding, Draws.node(its, LeaseTerms.NONE), Draws.log(its), shard, isRouting, rules);
        return new SimNode<>(
                id,
                run.time(),
                () -> Machine.empty(run.time(), its, run.trace(), rules, clocks),
                SimNode.Program.of(
                        (self, life, machine) -> new TableProcess(self, life, machine, settings, its.split(), run),
                        ended));
    }

    private Router router(ProcessId self, Life life) {
        var leaders = new MetadataLeaders(node::metadata, self.node(), node);
        return new Router(
                self,
                new SimRouteEnv(life, around),
                leaders,
                RouteConfig.DEFAULT,
                settings.rules(),
                node.replicas()::carry);
    }

    private SlotRange slotsOf(int code) {
        PartitionId id = PartitionId.of(code);
        Partitioning partitioning =
                id.among(new Partitioning(settings.founding().partitionCount()));
        return new SlotRange(partitioning.firstSlot(id.number()), partitioning.slotCount());
    }

    private ReplicatedPartition host(ReplicaPorts ports) {
        int code = ports.partition();
        ReplicatedPartition hosted = shard.host(
                code,
                slotsOf(code),
                (listener, snapshots) -> new WitnessedReplica(
                                env, ports, settings.node().logLimits(), settings.rules(), listener, snapshots)
                        .replica());
        partitions.put(code, hosted);
        return hosted;
    }

    @Override
    public SimNodeEnv env() {
        return env;
    }

    @Override
    public void ended(ProcessId process) {
        node.ended(process);
    }

    @Override
    public Node node() {
        return node;
    }

    Shard shard() {
        return shard.shard();
    }

    @Override
    public boolean isServing(int partition, long epoch) {
        ReplicatedPartition hosted = partitions.get(partition);
        return hosted != null && hosted.isServing() && hosted.replica().promised() == epoch;
    }

    /// True if this process has nothing left of deleted partitions but promises.
    boolean hasDroppedWhatEnded(Placements placements) {
        return partitions.entrySet().stream()
                .filter(each -> placements.hasEnded(PartitionId.of(each.getKey())))
                .map(Map.Entry::getValue)
                .allMatch(ended -> ended.replica().log().end().equals(Position.START) && ended.storedOffset() == 0);
    }

    @Override
    public void receive(NodeId from, byte[] frame) {
        node.receive(from, frame);
    }

    // ---- Callbacks of the partitions ----

    @Override
    public void touch(int partition) {
        node.replicas().touch(partition);
    }

    @Override
    public void serving(int partition, Assignment assignment) {
        around.serving(partition, assignment);
        boolean isUnderWay = node.metadata().tables().byName().values().stream()
                .anyMatch(entry -> entry.phase().isClosing());
        if (isUnderWay) around.count("a takeover while a table comes or goes");
    }
}
