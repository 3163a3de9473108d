package io.quorate.sim.cluster.log;

import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.PartitionState;
import io.quorate.core.control.Standing;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Replica;
import io.quorate.core.node.LocalShards;
import io.quorate.core.node.Node;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.check.LogOracle;
import io.quorate.sim.cluster.control.GovernedProcess;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.OneTable;
import io.quorate.sim.cluster.harness.SimArrival;
import io.quorate.sim.cluster.harness.SimFolder;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.cluster.harness.Surroundings;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Trace;
import io.quorate.sim.run.VirtualTime;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node's process under the real control plane: a real [Node], with registers above its replicas.
final class ControlledProcess implements RegisterProcess, GovernedProcess {
    /// The configuration of a node's processes.
    ///
    /// @param folder names the node's cluster, if it is in one
    /// @param storeNanos time between two writes of the states to the disk
    record Settings(SimFolder folder, NodeConfig node, CommitLogConfig log, long storeNanos, Rules rules) {}

    private final SimNodeEnv env;
    private final Machine machine;
    private final Settings settings;
    private final Recovered recovered;
    private final SplittableRandom random;
    private final Surroundings around;
    private final SimArrival arrival;
    /// Null until the node belongs to a cluster.
    private @Nullable Node node;

    private final RegisterReplicas hosted;
    /// Last entry of `system` that was checked against [LogOracle].
    private long toldOfSystem;
    /// End of the log of `system` at the last check; -1 before the first one.
    private long endOfSystem = -1;

    /// @param seed seed of the process's random numbers
    /// @throws DamagedLogException never while the simulated disk keeps what it has synced
    ControlledProcess(ProcessId self, Life life, Machine machine, Settings settings, long seed, Surroundings around)
            throws DamagedLogException {
        env = new SimNodeEnv(self, life, machine.clocks(), around);
        this.machine = machine;
        this.settings = settings;
        this.around = around;
        random = new SplittableRandom(seed);
        hosted = new RegisterReplicas(
                env,
                machine.states(),
                settings.node().logLimits(),
                settings.node().leaseTerms(),
                settings.rules(),
                this::touch);
        if (machine.notedLsn() > 0) around.count("a recycled log is recovered");
        recovered = machine.recover(settings.rules());
        arrival = new SimArrival(
                env, settings.folder(), Draws.newcomer(self.node(), self.start()), random, this::takePart);
        settings.folder()
                .standing()
                .cluster()
                .ifPresentOrElse(_ -> takePart(settings.folder().standing()), arrival::begin);
    }

    /// Starts the node, which now belongs to a cluster.
    private void takePart(Standing standing) {
        Standing.Belonging belonging = standing.cluster().orElseThrow();
        var setup = new NodeSetup(
                Draws.newcomer(self().node(), self().start()),
                belonging.founding(),
                belonging.contacts(),
                settings.node());
        var made = new Node(
                setup,
                env,
                LocalShards.NONE,
                ports -> hosted.host(ports, Optional.empty()),
                listener -> RegisterProcess.log(machine, settings.log(), recovered, life(), listener),
                machine.store(),
                random,
                settings.rules());
        node = made;
        made.recover(recovered.records());
        life().after(settings.storeNanos(), this::store);
    }

    /// A node with empty disks that runs this program.
    ///
    /// @param ended takes each process that has ended
    static SimNode<ControlledProcess> node(
            NodeId id,
            Settings settings,
            VirtualTime time,
            Chance chance,
            Trace trace,
            Surroundings around,
            Consumer<ControlledProcess> ended) {
        var clocks = new SimClocks(time, chance.split(), Draws.DRIFT_PPM_MAX, Draws.WALL_OFF_NANOS_MAX);
        return new SimNode<>(
                id,
                time,
                () -> Machine.empty(time, chance, trace, Rules.ALL, clocks, 1),
                new RegisterProgram<>(
                        (self, life, machine) ->
                                new ControlledProcess(self, life, machine, settings, chance.next(), around),
                        around,
                        ended));
    }

    /// Writes the states to the disk, again and again.
    private void store() {
        hosted.keep(
                (number, last) -> find(number)
                        .filter(partition -> !partition.snapshots().isChanging())
                        .ifPresent(partition -> partition.stored(last)),
                () -> life().after(settings.storeNanos(), this::store));
    }

    private void touch(int code) {
        node().replicas().touch(code);
    }

    @Override
    public SimNodeEnv env() {
        return env;
    }

    @Override
    public void ended(ProcessId process) {
        if (node != null) node.ended(process);
    }

    @Override
    public Node node() {
        if (node == null) throw new IllegalStateException(self() + " belongs to no cluster yet");
        return node;
    }

    @Override
    public boolean takesPart() {
        return node != null;
    }

    @Override
    public SortedMap<Integer, PartitionReplica> partitions() {
        return hosted.byNumber();
    }

    @Override
    public boolean isServing(int partition, long epoch) {
        return find(PartitionId.of(partition).number())
                .filter(replica -> replica.isServing() && replica.replica().promised() == epoch)
                .isPresent();
    }

    @Override
    public void receive(NodeId from, byte[] frame) {
        if (!arrival.receive(from, frame) && node != null) node.receive(from, frame);
    }

    @Override
    public void ask(Request request, Request.Answer answer) {
        PartitionReplica replica = partitions().get(request.partition());
        if (replica == null) {
            answer.notApplied(leader(request.partition()));
        } else {
            replica.ask(request, answer);
            touch(OneTable.id(request.partition()).code());
        }
    }

    private Optional<NodeId> leader(int partition) {
        return node().metadata()
                .placements()
                .find(OneTable.id(partition))
                .flatMap(PartitionState::leader)
                .map(ProcessId::node);
    }

    /// Checks the log of `system` against [LogOracle].
    void judgeSystem() {
        LogOracle oracle = around.oracle(PartitionId.SYSTEM.code());
        Replica system = Objects.requireNonNull(node().replicas().replica(PartitionId.SYSTEM.code()))
                .replica();
        long base = system.log().base().offset();
        if (endOfSystem >= 0 && base > endOfSystem) around.count("metadata come by a snapshot");
        endOfSystem = system.log().end().offset();
        oracle.committed(self().node(), system.log(), toldOfSystem);
        toldOfSystem = system.log().committed();
        var reign = system.reign();
        if (reign != null) oracle.leads(self(), reign.epoch(), reign.assignment());
    }
}
