package io.quorate.sim.cluster.node;

import io.quorate.core.clocks.SteadyClock;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Reply;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.command.table.TableCommands;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placements;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Position;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.Snapshots;
import io.quorate.core.node.Node;
import io.quorate.core.node.host.Hosted;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.publish.Exchange;
import io.quorate.core.publish.Kind;
import io.quorate.core.route.Leaders;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.route.RouteEvent;
import io.quorate.core.rule.Rules;
import io.quorate.core.runtime.NodeHooks;
import io.quorate.core.runtime.NodePorts;
import io.quorate.core.runtime.NodeRuntime;
import io.quorate.core.runtime.NodeServices;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.replicated.ReplicatedPartition;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.WriteSet;
import io.quorate.core.time.HybridTime;
import io.quorate.core.users.ClusterUsers;
import io.quorate.sim.cluster.control.AssignedLeaders;
import io.quorate.sim.cluster.control.AssignedProcess;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimAside;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.machine.SimFiles;
import io.quorate.sim.machine.SimScripts;
import io.quorate.sim.machine.SimShardEnv;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The process of a whole node: the product's [NodeRuntime] for each shard, on a simulated machine.

public final class NodeProcess implements AssignedProcess {
    /// The source of the decisions about leaders and replicas.
    public sealed interface Control {
        /// The real control plane: see [NodeSetup].
        record Real(Optional<Change.Formed> founding, List<NodeId> contacts) implements Control {}

        /// The simulator, which decides worse than the control plane ever would. The node joins no cluster.
        record Simulated(SlotMap map, List<NodeId> members) implements Control {}
    }

    /// The configuration of a node's processes.
    ///
    /// @param isSteady whether the node keeps its time as in production. Otherwise every jump of the wall clock
    ///     reaches the partitions
    public record Settings(
            Control control,
            Partitioning partitioning,
            NodeConfig node,
            RouteConfig route,
            boolean isSteady,
            Rules rules) {}

    private static final Tag<SimShard> SHARD = new Tag<>();
    private static final CommandLimits LIMITS = new CommandLimits(1 << 20, 1_000, 1 << 20);

    private final SimNodeEnv env;
    private final Settings settings;
    private final AssignedLeaders assigned;
    private final SimMail mail;
    private final List<SimShard> shards = new ArrayList<>();
    private long connectionCount;
    private int turn;
    private final List<WitnessedReplica> witnessed = new ArrayList<>();

    /// @throws DamagedLogException never while the simulated disk keeps what it has synced
    public NodeProcess(SimNodeEnv env, Machine machine, Settings settings, Chance chance) throws DamagedLogException {
        this.env = env;
        this.settings = settings;
        assigned = new AssignedLeaders(env);
        int count = env.around().shardCount();
        mail = new SimMail(env, count, shards::get);
        List<Recovered> logs = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            if (machine.notedLsn(number) > 0) env.around().count("a recycled log is recovered");
            logs.add(machine.recover(number, Rules.ALL));
            logs.getLast().tornTail().ifPresent(_ -> env.around().count("torn tail cut"));
            shards.add(newShard(number, machine, logs.getLast(), chance));
        }
        for (int number = 0; number < count; number++)
            shards.get(number).runtime().start(logs.get(number).records());
    }

    private SimShard newShard(int number, Machine machine, Recovered recovered, Chance chance) {
        SimClocks clocks = machine.clocks();
        SteadyClock steady = settings.isSteady()
                ? new SteadyClock(
                        clocks::wallMicros,
                        clocks::monotonicNanos,
                        settings.node().quorum().skewMax(),
                        settings.rules())
                : null;
        var shardEnv = new SimShardEnv(
                life(),
                clocks::monotonicNanos,
                () -> steady == null ? clocks.wallMicros() / 1_000 : steady.millis(),
                () -> steady == null || steady.isChecked(),
                chance,
                new SimAside(life(), chance),
                env.around().trace(),
                () -> life().after(0, () -> env.around().failed(self())));
        SimFiles files =
                number == ShardId.FIRST ? machine.files() : machine.files().copy();
        ClusterUsers.Host users = files.users();
        NodeServices services = new SimScripts(life(), shardEnv.aside())
                .services(files, () -> users.present().accounts(), settings.rules());
        List<Command> commands = new ArrayList<>(
                DataCommands.all(LIMITS, new Encodings(), env.around().types()));
        commands.addAll(new TableCommands(() -> shards.get(number).node().tables()).commands());
        commands.add(publishing(services.exchange()));
        Machine.Drive drive = machine.drive(number);
        var thread = new SimThread(life());
        var runtime = new NodeRuntime(
                new NodeRuntime.Settings(
                        setup(),
                        settings.partitioning(),
                        settings.route(),
                        env.around().hasAmpleBuffers() ? Draws.AMPLE_SHARD : Draws.shard(chance),
                        commands,
                        (_, _, _, _, _) -> thread.executed(),
                        settings.rules()),
                new NodePorts(
                        env.on(thread),
                        shardEnv,
                        drive.store(),
                        listener -> new CommitLog(
                                drive.disk(),
                                env.around().hasAmpleBuffers() ? Draws.AMPLE_LOG : Draws.log(chance),
                                recovered,
                                Rules.ALL,
                                listener),
                        users,
                        mail.of(number),
                        () -> ++connectionCount),
                services,
                new Hooks(thread));
        runtime.shard().longScript().refuseOthersAfter(SimScripts.PATIENCE);
        if (steady != null) compare(steady, runtime);
        return new SimShard(runtime, services, thread);
    }

    /// Compares a shard's clock with those of the node's peers, again and again.
    private void compare(SteadyClock clock, NodeRuntime runtime) {
        clock.look(runtime.peerClocks());
        life().after(SteadyClock.LOOK_NANOS, () -> compare(clock, runtime));
    }

    /// `PUBLISH`, as the server declares it.
    private static Command publishing(Exchange exchange) {
        return Command.named("publish")
                .arity(3)
                .flags(
                        Command.Flag.PUBSUB,
                        Command.Flag.LOADING,
                        Command.Flag.STALE,
                        Command.Flag.MAY_REPLICATE,
                        Command.Flag.FAST)
                .group("pubsub")
                .since("2.0.0")
                .summary("Posts a message to a channel.")
                .examples("%channel %value")
                .does(execution -> {
                    byte[] channel = execution.argument(1);
                    byte[] payload = execution.argument(2);
                    var connection = (Connection) execution.caller();
                    execution.effect(() -> exchange.publish(connection, Kind.CHANNEL, channel, payload));
                    return Reply.integer(exchange.receivers(Kind.CHANNEL, channel));
                });
    }

    /// A node with empty disks that runs this program.
    public static SimNode<NodeProcess> node(
            ClusterRun<NodeProcess> run, NodeId id, Settings settings, SimClocks clocks, Chance chance) {
        var program = new SimNode.Program<NodeProcess>() {
            @Override
            public NodeProcess start(ProcessId self, Life life, Machine machine) throws DamagedLogException {
                return new NodeProcess(new SimNodeEnv(self, life, clocks, run), machine, settings, chance.split());
            }

            @Override
            public void ended(NodeProcess process, boolean losesPower) {
                run.ended(process);
            }
        };
        return new SimNode<>(id, run.time(), () -> run.newMachine(chance, settings.rules(), clocks), program);
    }

    private NodeSetup setup() {
        Newcomer newcomer = Draws.inRegion(
                        Draws.newcomer(
                                self().node(),
                                env.around().namesake(self().node()),
                                self().start(),
                                env.around().level(self().node()),
                                env.around().moveCount()),
                        env.around().region(self().node()))
                .running(env.around().shardCount());
        return switch (settings.control()) {
            case Control.Real real -> new NodeSetup(newcomer, real.founding(), real.contacts(), settings.node());
            case Control.Simulated _ ->
                new NodeSetup(newcomer, Optional.empty(), List.of(self().node()), settings.node());
        };
    }

    @Override
    public SimNodeEnv env() {
        return env;
    }

    /// The first shard's.
    public NodeRuntime runtime() {
        return shards.getFirst().runtime();
    }

    /// The first shard's.
    public Node node() {
        return runtime().node();
    }

    /// The parts of all shards.
    public List<Node> nodes() {
        return shards.stream().map(SimShard::node).toList();
    }

    /// The first one.
    public Shard shard() {
        return runtime().shard();
    }

    public List<SimShard> shards() {
        return Collections.unmodifiableList(shards);
    }

    /// The shards that take clients, in turn.
    public SimShard nextShard() {
        SimShard next = shards.get(turn++ % shards.size());
        return next.takesClients() ? next : shards.getFirst();
    }

    /// Has a shard take nothing from the others for a while.
    public void holdMail(int shard, long nanos) {
        mail.hold(shard, nanos);
    }

    /// Connects a client to the next shard.
    public Connection connect(Client client, Connection.Kind kind) {
        return connect(nextShard(), client, kind);
    }

    public Connection connect(SimShard to, Client client, Connection.Kind kind) {
        Connection connection = to.shard().connect(client, kind);
        connection.state(SHARD, () -> to);
        return connection;
    }

    /// The shard that has a connection.
    public Shard shard(Connection connection) {
        return Objects.requireNonNull(connection.find(SHARD)).shard();
    }

    /// Shows a check each write that this process executes.
    public void onWrite(Consumer<WriteSet> check) {
        for (SimShard each : shards) each.onWrite(check);
    }

    @Override
    public void receive(NodeId from, byte[] frame) {
        // The first shard passes the frames of the others on, unless they would then wait for its work.
        SimShard to = shards.get(shards.getFirst().thread().hasCosts() ? ShardNumber.receiverOf(frame) : ShardId.FIRST);
        to.thread().run(() -> {
            to.thread().receivedFrame();
            to.node().receive(from, frame);
        });
    }

    @Override
    public void ended(ProcessId process) {
        node().ended(process);
        assigned.ended(process);
    }

    @Override
    public Metadata metadata() {
        return node().metadata();
    }

    /// The copy of a partition, on whichever shard; null if there is none.
    public @Nullable Hosted copyOf(int partition) {
        for (Node each : nodes()) {
            Hosted hosted = each.replicas().find(partition);
            if (hosted != null) return hosted;
        }
        return null;
    }

    /// The epoch in which this process leads `system`; 0 if it does not.
    public long systemReign() {
        Reign reign = Objects.requireNonNull(node().replicas().replica(PartitionId.SYSTEM.code()))
                .replica()
                .reign();
        return reign == null ? 0 : reign.epoch();
    }

    /// Proposes a change of the metadata, in the process's next turn.
    public void propose(Change change) {
        life().after(0, () -> node().propose(change));
    }

    /// Sets the `move-rate` of all shards; 0 stands for no limit.
    public void limitMoves(LongSupplier bytesASecond) {
        for (SimShard each : shards) each.runtime().loads().follow(bytesASecond, () -> Long.MAX_VALUE);
    }

    /// The newest epoch of a partition that this process knows; 0 if it knows none.
    public long epochOf(int partition) {
        return assigned.of(partition)
                .map(Leaders.Leadership::epoch)
                .or(() ->
                        metadata().placements().find(PartitionId.of(partition)).map(PartitionState::epoch))
                .orElse(0L);
    }

    /// True if this process leads a partition in an epoch, and serves.
    public boolean isServing(int partition, long epoch) {
        return copyOf(partition) instanceof ReplicatedPartition hosted
                && hosted.isServing()
                && hosted.replica().promised() == epoch;
    }

    /// False until the node knows its cluster. The server keeps clients out until then.
    public boolean admitsClients() {
        return settings.control() instanceof Control.Simulated
                || node().metadata().index() > 0;
    }

    /// Asks for a rearrangement at this node, and ignores the answer.
    public void wish(Rearrangement wish) {
        life().after(0, () -> node().members().ask(wish, _ -> {}));
    }

    /// Does what `NODE REWIND` does at this node.
    ///
    /// @param then runs after any answer
    public void rewind(Runnable then) {
        var wish = new Rearrangement.Rewind(HybridTime.eraMillis(shards().stream()
                .mapToLong(its -> its.shard().times().rewound())
                .max()
                .orElseThrow()));
        life().after(0, () -> node().members().ask(wish, _ -> then.run()));
    }

    /// True while a replica receives a snapshot.
    public boolean isReceiving() {
        return witnessed.stream().anyMatch(WitnessedReplica::isReceiving);
    }

    /// True if this process has nothing left of deleted partitions but promises.
    public boolean hasDroppedWhatEnded(Placements placements) {
        return nodes().stream()
                .flatMap(node -> node.replicas().partitions().entrySet().stream())
                .noneMatch(each -> each.getValue() instanceof ReplicatedPartition copy
                        && placements.hasEnded(PartitionId.of(each.getKey()))
                        && (!copy.replica().log().end().equals(Position.START) || copy.storedOffset() > 0));
    }

    // ---- Decisions of the simulator ----

    private ReplicatedPartition hosted(int number) {
        return (ReplicatedPartition) node().replicas().host(OneTable.id(number).code());
    }

    @Override
    public Replica replica(int partition) {
        return hosted(partition).replica();
    }

    @Override
    public boolean isServing(int partition) {
        return hosted(partition).isServing();
    }

    @Override
    public void assign(int partition, Assignment assignment) {
        int code = OneTable.id(partition).code();
        assigned.heard(code, assignment);
        node().replicas().assign(code, assignment);
    }

    @Override
    public void retire(int partition, long epoch) {
        Position end = replica(partition).log().end();
        hosted(partition).retire(epoch);
        if (!replica(partition).log().end().equals(end)) env.around().count("a replica is removed");
        node().replicas().touch(OneTable.id(partition).code());
    }

    private final class Hooks implements NodeHooks {

        private final SimThread thread;
        private @Nullable SlotMap map;

        Hooks(SimThread thread) {
            this.thread = thread;
        }

        @Override
        public void serving(int partition, Assignment assignment) {
            env.around().serving(partition, assignment);
        }

        @Override
        public void routed(RouteEvent event) {
            env.around().count(event.text());
        }

        @Override
        public Replica replica(
                ReplicaPorts ports, Replica.Listener listener, Snapshots snapshots, LogLimits limits, Rules rules) {
            witnessed.add(new WitnessedReplica(
                    env, thread, Objects.requireNonNull(map), ports, limits, rules, listener, snapshots));
            return witnessed.getLast().replica();
        }

        @Override
        public Routing routing(Routing byMetadata) {
            map = byMetadata.map();
            if (!(settings.control() instanceof Control.Simulated simulated)) return byMetadata;
            map = simulated.map();
            List<ShardId> peers = simulated.members().stream()
                    .filter(member -> !member.equals(self().node()))
                    .map(ShardId::first)
                    .toList();
            return new Routing(simulated.map(), assigned, () -> peers);
        }
    }
}
