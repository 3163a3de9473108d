package io.quorate.sim.cluster;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Position;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.route.Leaders;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.route.Router;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.ClusterShard;
import io.quorate.core.shard.ReplicatedPartition;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.SlotMap;
import io.quorate.core.shard.SlotRange;
import io.quorate.core.tracking.Tracking;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimScripts;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A node's process with the real commands: the real shard above the real [Replicas], on a simulated disk and a
/// simulated store.
final class CommandProcess implements AssignedProcess, ReplicatedPartition.Surroundings {
    /// The configuration of a process.
    ///
    /// @param members all nodes of the cluster
    record Settings(
            List<NodeId> members,
            CommitLogConfig log,
            LogLimits limits,
            long recycleEveryBytes,
            CommandLimits commands,
            ShardConfig shard,
            Partitioning partitioning,
            SlotMap map,
            RouteConfig route,
            Rules rules) {}

    /// Time for which the router believes that a node's process has ended, rightly or not.
    private static final long BELIEVED_NANOS = 200_000_000;

    private final SimNodeEnv env;
    private final Settings settings;
    private final Surroundings around;
    private final Replicas replicas;
    private final ClusterShard shard;
    private final Router router;
    private final Tracking tracking;
    /// The newest leadership of each partition that this process knows.
    private final SortedMap<Integer, Leaders.Leadership> leaders = new TreeMap<>();
    /// When the process of each node was last said to have ended.
    private final SortedMap<NodeId, Long> saidToHaveEnded = new TreeMap<>();

    private final List<ReplicatedPartition> partitions = new ArrayList<>();
    private final List<WitnessedReplica> witnessed = new ArrayList<>();

    /// @throws DamagedLogException never while the simulated disk keeps what it has synced
    CommandProcess(ProcessId self, Life life, Machine machine, Settings settings, Chance chance, Surroundings around)
            throws DamagedLogException {
        env = new SimNodeEnv(self, life, machine.clocks(), around);
        this.settings = settings;
        this.around = around;
        if (machine.notedLsn() > 0) around.count("a recycled log is recovered");
        Recovered recovered = machine.recover(Rules.ALL);
        recovered.tornTail().ifPresent(_ -> around.count("torn tail cut"));
        List<CommitLog> log = new ArrayList<>(1);
        replicas = new Replicas(self, env, LeaseTerms.NONE, settings.rules(), this::host, listener -> {
            log.add(new CommitLog(machine.disk(), settings.log(), recovered, Rules.ALL, listener));
            return log.getFirst();
        });
        router = new Router(
                self, new SimRouteEnv(life, around), new Heard(), settings.route(), settings.rules(), replicas::carry);
        var shardEnv = new SimShardEnv(self, life, machine.clocks(), chance, around);
        var scripts = new SimScripts(shardEnv.aside());
        shard = new ClusterShard(
                shardEnv,
                scripts.with(DataCommands.all(settings.commands())),
                machine.store(),
                log.getFirst(),
                settings.shard(),
                settings.rules(),
                (_, _, _, _, _) -> {},
                settings.map(),
                this,
                router);
        scripts.serve(shard.shard());
        router.serve(shard.shard());
        tracking = new Tracking(task -> life.after(0, task), settings.rules());
        List<NodeId> others = settings.members().stream()
                .filter(node -> !node.equals(self.node()))
                .toList();
        tracking.join(self, shardEnv, () -> others, replicas::carry);
        scripts.join(shardEnv, () -> others, replicas::carry);
        shard.shard().listen((writeSet, _) -> tracking.wrote(writeSet, null));
        for (int number = 0; number < settings.partitioning().count(); number++) {
            partitions.add((ReplicatedPartition) replicas.host(number));
        }
        replicas.recover(recovered.records());
        new Recycling(env, machine.store(), replicas, settings.recycleEveryBytes()).begin();
        shard.start();
    }

    private HostedReplica host(ReplicaPorts ports) {
        int number = ports.partition();
        Partitioning partitioning = settings.partitioning();
        var slots = new SlotRange(partitioning.firstSlot(number), partitioning.slotCount());
        return shard.host(number, slots, (listener, snapshots) -> {
            var made = new WitnessedReplica(env, ports, settings.limits(), settings.rules(), listener, snapshots);
            witnessed.add(made);
            return made.replica();
        });
    }

    @Override
    public SimNodeEnv env() {
        return env;
    }

    Shard shard() {
        return shard.shard();
    }

    Tracking tracking() {
        return tracking;
    }

    @Override
    public Replica replica(int partition) {
        return partitions.get(partition).replica();
    }

    @Override
    public boolean isServing(int partition) {
        return partitions.get(partition).isServing();
    }

    @Override
    public void receive(NodeId from, byte[] frame) {
        replicas.receive(from, frame);
    }

    @Override
    public void assign(int partition, Assignment assignment) {
        var heard = new Leaders.Leadership(assignment.leader(), assignment.epoch());
        leaders.merge(partition, heard, (known, newer) -> newer.epoch() > known.epoch() ? newer : known);
        replicas.assign(partition, assignment);
    }

    @Override
    public void retire(int partition, long epoch) {
        Replica replica = replica(partition);
        Position end = replica.log().end();
        partitions.get(partition).retire(epoch);
        if (!replica.log().end().equals(end)) around.count("a replica is removed");
        replicas.touch(partition);
    }

    /// True while a replica receives a snapshot.
    boolean isReceiving() {
        return witnessed.stream().anyMatch(WitnessedReplica::isReceiving);
    }

    // ---- Callbacks of the router ----

    private final class Heard implements Leaders {
        @Override
        public Optional<Leadership> of(int partition) {
            return Optional.ofNullable(leaders.get(partition));
        }

        @Override
        public Optional<String> directAddress(ProcessId process) {
            return Optional.empty();
        }

        @Override
        public boolean seemsEnded(ProcessId process) {
            Long said = saidToHaveEnded.get(process.node());
            return said != null && env.monotonicNanos() - said < BELIEVED_NANOS;
        }
    }

    @Override
    public void ended(ProcessId process) {
        saidToHaveEnded.put(process.node(), env.monotonicNanos());
    }

    @Override
    public void touch(int partition) {
        replicas.touch(partition);
    }

    @Override
    public void serving(int partition, Assignment assignment) {
        around.serving(partition, assignment);
    }
}
