package io.quorate.sim.cluster.log;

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
import io.quorate.core.log.SetRefusal;
import io.quorate.core.node.host.Hosted;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.control.AssignedProcess;
import io.quorate.sim.cluster.harness.Machine;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.cluster.harness.Surroundings;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimStateDisk;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// A node's process under a [SimAuthority]: the real [Replicas] on a simulated disk, with registers above them.
public final class ReplicaProcess implements RegisterProcess, AssignedProcess {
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

    private final SimNodeEnv env;
    private final Surroundings around;
    private final SimStateDisk stateDisk;
    private final long flushNanos;
    private final int keptRecords;
    private final Replicas replicas;
    private final RegisterReplicas partitions;

    /// @throws DamagedLogException never while the simulated disk keeps what it has synced
    ReplicaProcess(ProcessId self, Life life, Machine machine, Settings settings, Surroundings around)
            throws DamagedLogException {
        env = new SimNodeEnv(self, life, machine.clocks(), around);
        this.around = around;
        stateDisk = machine.states();
        flushNanos = settings.flushNanos();
        keptRecords = settings.keptRecords();
        Recovered recovered = machine.recover(settings.rules());
        recovered.tornTail().ifPresent(_ -> around.count("torn tail cut"));
        partitions = new RegisterReplicas(
                env, stateDisk, settings.limits(), settings.leaseTerms(), settings.rules(), this::touch);
        replicas = new Replicas(
                self,
                ShardId.FIRST,
                env,
                settings.leaseTerms(),
                settings.rules(),
                ports ->
                        partitions.host(ports, settings.voting().filter(vote -> vote.partition() == ports.partition())),
                listener -> RegisterProcess.log(machine, settings.log(), recovered, life, listener));
        for (int i = 0; i < settings.partitionCount(); i++) {
            Hosted _ = replicas.host(i);
        }
        replicas.recover(recovered.records());
        life.after(flushNanos, this::flush);
    }

    private void touch(int partition) {
        replicas.touch(partition);
    }

    @Override
    public SimNodeEnv env() {
        return env;
    }

    /// @throws NoSuchElementException if there is no partition of that number
    PartitionReplica partition(int number) {
        return find(number).orElseThrow();
    }

    @Override
    public Replica replica(int partition) {
        return partition(partition).replica();
    }

    @Override
    public boolean isServing(int partition) {
        return partition(partition).isServing();
    }

    @Override
    public SortedMap<Integer, PartitionReplica> partitions() {
        return partitions.byNumber();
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

    @Override
    public void ask(Request request, Request.Answer answer) {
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
    /// released before.
    private void flush() {
        recycle();
        partitions.keep(
                (number, last) -> {
                    Replica replica = replica(number);
                    replica.release(last, replicas.appendedLsn() - keptRecords);
                    replica.checkpoint();
                    replicas.touch(number);
                },
                () -> life().after(flushNanos, this::flush));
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
