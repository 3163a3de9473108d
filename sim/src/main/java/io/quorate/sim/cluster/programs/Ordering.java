package io.quorate.sim.cluster.programs;

import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.table.PipelineOrder;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;

/// An operator who sets `pipeline-order`. By the seed the order stays `connection`, becomes `key`, or keeps changing.
final class Ordering implements ClusterWorkload {
    static final String BY_KEY = "pipeline-order becomes key";
    static final String BY_CONNECTION = "pipeline-order becomes connection again";

    private static final long RETRY_NANOS = 300_000_000;

    /// An operator who keeps changing the order does so about every third second.
    private static final int CHANGE_ONE_IN = 10;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final boolean keepsChanging;
    private PipelineOrder wanted;
    private PipelineOrder newest = PipelineOrder.CONNECTION;
    private long changedIndex;

    Ordering(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        keepsChanging = chance.oneIn(3);
        wanted = chance.oneIn(3) ? PipelineOrder.KEY : PipelineOrder.CONNECTION;
        run.onMetadata((_, after) -> {
            if (after.members().pipelineOrder() == newest) return;
            newest = after.members().pipelineOrder();
            changedIndex = after.index();
            run.count(newest == PipelineOrder.KEY ? BY_KEY : BY_CONNECTION);
        });
    }

    @Override
    public void begin() {
        run.after(RETRY_NANOS, this::act);
    }

    private void act() {
        if (!run.isOpen()) return;
        run.after(RETRY_NANOS, this::act);
        if (keepsChanging && chance.oneIn(CHANGE_ONE_IN))
            wanted = wanted == PipelineOrder.KEY ? PipelineOrder.CONNECTION : PipelineOrder.KEY;
        if (wanted == newest) return;
        var wish = new Rearrangement.OrderPipelines(wanted);
        run.fleet().anyProcess(chance).filter(NodeProcess::admitsClients).ifPresent(process -> process.wish(wish));
    }

    /// Index of the metadata that changed the order last; 0 if none has.
    long changedIndex() {
        return changedIndex;
    }

    /// The order that a process promises now.
    PipelineOrder at(NodeProcess process) {
        boolean knowsIt =
                process.nodes().stream().allMatch(node -> node.metadata().index() >= changedIndex);
        return knowsIt ? newest : PipelineOrder.KEY;
    }
}
