package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;

/// Writes that a single replica acknowledges. In the end each of them must be there, and no key that was deleted.
final class AvailableWorkload implements ClusterWorkload {
    private static final long THINK_NANOS_MAX = 400_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final List<String> written = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();
    private long lastKey;

    AvailableWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        run.countOperations(callers::count);
    }

    @Override
    public void begin() {
        callers.create(
                "lax replication=quorum r=1 w=1 durability=fsync conflict=lww",
                () -> callers.repeat(THINK_NANOS_MAX, this::act));
    }

    private void act(NodeClient client) {
        if (written.isEmpty() || !chance.oneIn(3)) {
            String key = "lax:" + ++lastKey;
            callers.ask(client, "SET " + key + " v", reply -> keep(written, key, reply.equals(Reply.OK)));
        } else {
            String key = written.remove(chance.below(written.size()));
            callers.ask(client, "DEL " + key, reply -> keep(deleted, key, reply.equals(Reply.integer(1))));
        }
    }

    private static void keep(List<String> keys, String key, boolean isAcknowledged) {
        if (isAcknowledged) keys.add(key);
    }

    @Override
    public void check() {
        callers.awaitIdle();
        for (String key : written) if (run.isClean() && !isThere(key)) run.violate(key + " is lost");
        for (String key : deleted) if (run.isClean() && isThere(key)) run.violate(key + " is back");
    }

    private boolean isThere(String key) {
        return callers.insist("AT", "all", "GET", key) instanceof Reply.Bulk;
    }
}
