package io.quorate.sim.cluster.log;

import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Election;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.log.SetRefusal;
import io.quorate.core.node.host.Hosted;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.control.AssignedProcess;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimStateDisk;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A node's process under a [SimAuthority]: the real [Replicas] on a simulated disk, with registers above them.
public final class ReplicaProcess implements AssignedProcess {
    /// The configuration of a node's processes.
    ///
    /// @param flushNanos time between two writes of the states to the disk
    /// @param keptRecords number of records whose entries stay in memory although the log need not keep them
    /// @param voting the node's part in the partition that elects its leader; empty if there is none
    record Settings(
            int partitionCount,
            CommitLogConfig log,
            LogLimits limits,
            long flushNanos,
            int keptRecords,
            LeaseTerms leaseTerms,
            Rules rules,
            Optional<Voting> voting) {}

    private static final long POLL_NANOS = 500_000_000;

    private final SimNodeEnv env;
    private final ClusterRun<?> around;
    private final SimStateDisk stateDisk;
    private final long flushNanos;
    private final int keptRecords;
    private final Replicas replicas;
    private final SortedMap<Integer, PartitionReplica> partitions = new TreeMap<>();

    /// @throws DamagedLogException never while the simulated disk keeps what it has synced
    ReplicaProcess(ProcessId self, Life life, Machine machine, Settings settings, ClusterRun<?> around)
            throws DamagedLogException {
        env = new SimNodeEnv(self, life, machine.clocks(), around);
        this.around = around;
        stateDisk = machine.states();
        flushNanos = settings.flushNanos();
        keptRecords = settings.keptRecords();
        Recovered recovered = machine.recover(settings.rules());
        recovered.tornTail().ifPresent(_ -> around.count("torn tail cut"));
        var leases = new LeaseAudit(env, settings.leaseTerms(), env.monotonicNanos());
        replicas = new Replicas(
                self,
                ShardId.FIRST,
                env,
                settings.leaseTerms(),
                settings.rules(),
                ports -> host(ports, settings, leases),
                listener -> polled(new CommitLog(machine.disk(), settings.log(), recovered, Rules.ALL, listener)));
        for (int i = 0; i < settings.partitionCount(); i++) {
            Hosted _ = replicas.host(i);
        }
        replicas.recover(recovered.records());
        life.after(flushNanos, this::flush);
    }

    private PartitionReplica host(ReplicaPorts ports, Settings settings, LeaseAudit leases) {
        int number = ports.partition();
        var replica = new PartitionReplica(
                ports,
                settings.limits(),
                settings.rules(),
                stateDisk,
                env,
                leases,
                () -> replicas.touch(number),
                settings.voting().filter(vote -> vote.partition() == number));
        partitions.put(number, replica);
        return replica;
    }

    /// Polls the commit log from now on, as a shard would. The log then notes how far it is synced.
    private CommitLog polled(CommitLog log) {
        life().after(POLL_NANOS, () -> {
            log.poll();
            CommitLog _ = polled(log);
        });
        return log;
    }

    @Override
    public SimNodeEnv env() {
        return env;
    }

    PartitionReplica partition(int number) {
        return Objects.requireNonNull(partitions.get(number));
    }

    @Override
    public Replica replica(int partition) {
        return partition(partition).replica();
    }

    @Override
    public boolean isServing(int partition) {
        return partition(partition).isServing();
    }

    /// The replicas by the numbers of their partitions.
    SortedMap<Integer, PartitionReplica> partitions() {
        return Collections.unmodifiableSortedMap(partitions);
    }

    // ---- Messages and requests ----

    @Override
    public void receive(NodeId from, byte[] frame) {
        replicas.receive(from, frame);
    }

    @Override
    public void assign(int partition, Assignment assignment) {
        replicas.assign(partition, assignment);
    }

    void ask(Request request, Request.Answer answer) {
        partition(request.partition()).ask(request, answer);
        replicas.touch(request.partition());
    }

    /// Asks for other voters in the partition that elects its leader.
    Optional<SetRefusal> changeVoters(int partition, List<NodeId> voters) {
        Election election = partition(partition).election();
        replicas.touch(partition);
        return election == null ? Optional.of(SetRefusal.NOT_LEADING) : election.changeVoters(voters);
    }

    @Override
    public void retire(int partition, long epoch) {
        partition(partition).retire(epoch);
        replicas.touch(partition);
    }

    // ---- Truncation ----

    /// Writes the states to the disk, releases the entries that they cover, and recycles the segments that were
    /// released before. A state that a snapshot is replacing is left out.
    private void flush() {
        recycle();
        SortedMap<Integer, SimStateDisk.Kept> states = new TreeMap<>();
        partitions.forEach((number, replica) -> {
            if (!replica.snapshots().isChanging())
                states.put(number, replica.machine().kept());
        });
        stateDisk.keep(states, () -> {
            states.forEach((number, state) -> {
                Replica replica = replica(number);
                replica.release(state.coverage().last(), replicas.appendedLsn() - keptRecords);
                replica.checkpoint();
                replicas.touch(number);
            });
            life().after(flushNanos, this::flush);
        });
    }

    private void recycle() {
        long needed = replicas.oldestNeededLsn();
        if (needed - 1 <= stateDisk.flushedLsn()) return;
        stateDisk.noteFlushed(needed - 1, () -> {
            around.count("what the log need not keep is recycled");
            replicas.recycleBelow(needed);
        });
    }
}
