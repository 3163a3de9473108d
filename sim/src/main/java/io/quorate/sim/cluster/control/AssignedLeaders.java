package io.quorate.sim.cluster.control;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.route.Leaders;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A process's knowledge of the leaders that a [SimAuthority] names.
public final class AssignedLeaders implements Leaders {
    /// Time for which the router believes that a node's process has ended, rightly or not.
    private static final long BELIEVED_NANOS = 200_000_000;

    private final SimNodeEnv env;
    private final Map<Integer, Leadership> newest = new TreeMap<>();

    /// The time at which the process of each node was last said to have ended.
    private final Map<NodeId, Long> saidToHaveEnded = new TreeMap<>();

    public AssignedLeaders(SimNodeEnv env) {
        this.env = env;
    }

    public void heard(int partition, Assignment assignment) {
        var heard = new Leadership(assignment.leader(), assignment.epoch());
        newest.merge(partition, heard, (known, next) -> next.epoch() > known.epoch() ? next : known);
    }

    public void ended(ProcessId process) {
        saidToHaveEnded.put(process.node(), env.monotonicNanos());
    }

    @Override
    public Optional<Leadership> of(int partition) {
        return Optional.ofNullable(newest.get(partition));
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
