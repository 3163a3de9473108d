package io.quorate.sim.cluster.log;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Reign;
import io.quorate.core.log.Replica;
import io.quorate.sim.cluster.check.EstablishedSets;
import io.quorate.sim.cluster.check.LogOracle;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/// Checks the logs of `system` against a [LogOracle], and the controller's decisions against [EstablishedSets]. Counts
/// the controllers and leaders that end in the middle of a replica-set change.
final class ControlAudit implements ClusterWorkload {
    private static final long LOOK_NANOS = 20_000_000;

    /// The offsets of a process's log of `system` at the last look.
    private record Seen(long committed, long end) {}

    private final ClusterRun<NodeProcess> run;
    /// Not the run's oracle, which would pass the entries on to checks that expect rows.
    private final LogOracle oracle;

    private final EstablishedSets establishedSets;
    private final Map<ProcessId, Seen> seen = new LinkedHashMap<>();
    /// The newest epoch in which a process was seen to lead `system`.
    private long controllerEpoch;

    ControlAudit(ClusterRun<NodeProcess> run) {
        this.run = run;
        oracle = new LogOracle(PartitionId.SYSTEM, run.trace(), run::violate);
        establishedSets = new EstablishedSets(id -> run.oracle(id.code()).committedEpoch());
        run.onEnd(this::ended);
    }

    @Override
    public void begin() {
        look();
    }

    private void look() {
        run.fleet().processes().forEach(this::checkSystem);
        establishedSets.look(run.metadata()).ifPresent(run::violate);
        run.after(LOOK_NANOS, this::look);
    }

    private void checkSystem(NodeProcess process) {
        Replica system = Objects.requireNonNull(process.node().replicas().replica(PartitionId.SYSTEM.code()))
                .replica();
        Seen before = seen.put(
                process.self(),
                new Seen(system.log().committed(), system.log().end().offset()));
        if (before != null && system.log().base().offset() > before.end()) run.count("metadata come by a snapshot");
        oracle.committed(process.self().node(), system.log(), before == null ? 0 : before.committed());
        Reign reign = system.reign();
        if (reign == null) return;
        oracle.leads(process.self(), reign.epoch(), reign.assignment());
        if (reign.epoch() <= controllerEpoch) return;
        controllerEpoch = reign.epoch();
        run.metadata().placements().forEach((_, state) -> countChange(state, "a controller goes"));
    }

    private void ended(NodeProcess process) {
        run.metadata().placements().forEach((_, state) -> {
            if (state.leader().filter(process.self()::equals).isPresent()) countChange(state, "a leader goes down");
        });
    }

    private void countChange(PartitionState state, String what) {
        if (state.learner().isPresent()) run.count(what + " while a learner catches up");
        if (state.contender().isPresent()) run.count(what + " while a replica set is tried");
    }
}
