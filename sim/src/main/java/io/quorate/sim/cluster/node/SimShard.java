package io.quorate.sim.cluster.node;

import io.quorate.core.node.Node;
import io.quorate.core.runtime.NodeRuntime;
import io.quorate.core.runtime.NodeServices;
import io.quorate.core.shard.Shard;
import io.quorate.core.store.WriteSet;
import io.quorate.core.tracking.Tracking;
import java.util.function.Consumer;

/// One shard of a [NodeProcess].
public record SimShard(NodeRuntime runtime, NodeServices services, SimThread thread) {
    public Node node() {
        return runtime.node();
    }

    public Shard shard() {
        return runtime.shard();
    }

    public Tracking tracking() {
        return services.tracking();
    }

    /// Shows a check each write that this shard executes.
    public void onWrite(Consumer<WriteSet> check) {
        shard().listen((writes, _) -> {
            tracking().wrote(writes, null);
            check.accept(writes);
        });
    }

    /// True if the server would give this shard clients.
    boolean takesClients() {
        return node().isInUse() && node().metadata().index() > 0;
    }

    /// Lets the shard's work take time from now on, which it reports to the controller.
    public void charge(SimThread.Costs costs) {
        thread.charge(costs);
        runtime.loads().followWork(thread::measure);
    }
}
