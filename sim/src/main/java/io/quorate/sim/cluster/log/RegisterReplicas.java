package io.quorate.sim.cluster.log;

import io.quorate.core.control.PartitionId;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.LogLimits;
import io.quorate.core.log.Position;
import io.quorate.core.log.ReplicaPorts;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.machine.SimStateDisk;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/// The replicas of one process with registers above its logs, and their states on the disk.
final class RegisterReplicas {
    /// Called for each state that the disk keeps.
    interface Kept {
        /// @param number the partition's number
        /// @param last the last entry that the state covers
        void kept(int number, Position last);
    }

    private final SimNodeEnv env;
    private final SimStateDisk disk;
    private final LogLimits limits;
    private final Rules rules;
    private final LeaseAudit leases;

    private final IntConsumer touch;
    private final SortedMap<Integer, PartitionReplica> byNumber = new TreeMap<>();

    /// @param touch called with the code of a partition that has work to do
    RegisterReplicas(
            SimNodeEnv env, SimStateDisk disk, LogLimits limits, LeaseTerms terms, Rules rules, IntConsumer touch) {
        this.env = env;
        this.disk = disk;
        this.limits = limits;
        this.rules = rules;
        leases = new LeaseAudit(env, terms, env.monotonicNanos());

        this.touch = touch;
    }

    /// Creates the replica of a partition.
    ///
    /// @param voting empty if epochs are handed out
    PartitionReplica host(ReplicaPorts ports, Optional<Voting> voting) {
        int code = ports.partition();
        var made = new PartitionReplica(ports, limits, rules, disk, env, leases, () -> touch.accept(code), voting);
        byNumber.put(PartitionId.of(code).number(), made);
        return made;
    }

    /// The replicas by the numbers of their partitions.
    SortedMap<Integer, PartitionReplica> byNumber() {
        return Collections.unmodifiableSortedMap(byNumber);
    }

    /// Writes all states to the disk, except those that a snapshot is replacing.
    ///
    /// @param then runs after the last call of `kept`
    void keep(Kept kept, Runnable then) {
        SortedMap<Integer, SimStateDisk.Kept> states = new TreeMap<>();
        byNumber.forEach((number, replica) -> {
            if (!replica.snapshots().isChanging())
                states.put(number, replica.machine().kept());
        });
        disk.keep(states, () -> {
            states.forEach((number, state) -> kept.kept(number, state.coverage().last()));
            then.run();
        });
    }
}
