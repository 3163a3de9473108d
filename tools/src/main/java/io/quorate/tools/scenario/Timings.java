package io.quorate.tools.scenario;

import static io.quorate.tools.scenario.Stage.SECOND;

import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.identity.NodeId;

/// The times that whole nodes with default settings take to get over a failed machine.
///
/// @param failoverSeconds from the failure of a leader's machine to the next acknowledged write, if that is not
///     the controller's machine
/// @param copySeconds to make a replica of an empty partition
public record Timings(double failoverSeconds, double copySeconds) {
    /// Measures in the simulator.
    public static Timings measure(long seed) {
        var stage = new Stage(seed, 4);
        stage.create("n=3");
        stage.repairAfter(5 * SECOND);
        int controller = stage.controller();
        String key = stage.keyLedBy(node -> node != controller);
        var lost = new NodeId(stage.leaderOf(key));
        long copyCount = stage.story().now().placements().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .filter(state -> state.involves(lost))
                .count();

        long failover = stage.failover(key);
        stage.story()
                .await(() -> stage.story().now().members().conditionOf(lost).isDead());
        long dead = stage.now();
        stage.story().await(() -> !stage.story().now().isInvolved(lost));
        long waveCount = Math.ceilDiv(copyCount, ControllerConfig.DEFAULT.setChangesMax());
        return new Timings((double) failover / SECOND, (double) (stage.now() - dead) / SECOND / (double) waveCount);
    }
}
