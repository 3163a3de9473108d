package io.quorate.sim.cluster.commands;

import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
import io.quorate.core.partition.Partitioning;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Clients that keep what they read in caches of their own, and drop it when their node tells them to.
///
/// They read and increment counters. A counter only grows, so a cached value is old once a client has seen a higher
/// one.
public final class NearCaches implements ClusterWorkload {
    private static final int CLIENTS = 4;
    private static final int COUNTERS_PER_PARTITION = 2;
    /// Time between two looks for old values.
    private static final long LOOK_NANOS = 500_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final List<NearClient> clients = new ArrayList<>();
    /// The highest value of each counter that a client has seen.
    private final Map<String, Long> highest = new TreeMap<>();
    /// The newest leader of each partition.
    private final SortedMap<Integer, Assignment> leaders = new TreeMap<>();

    public NearCaches(ClusterRun<NodeProcess> run, Partitioning partitioning) {
        this.run = run;
        chance = run.chance().split();
        for (int partition = 0; partition < partitioning.count(); partition++) {
            String tag = CommandClients.tagOf(partitioning, partition);
            for (int i = 0; i < COUNTERS_PER_PARTITION; i++) highest.put(tag + "near:" + i, 0L);
        }
        List<String> keys = List.copyOf(highest.keySet());
        for (int i = 0; i < CLIENTS; i++) clients.add(new NearClient(run, keys, this::saw, chance.split()));
    }

    private void saw(String key, long value) {
        highest.merge(key, value, Math::max);
    }

    @Override
    public void begin() {
        clients.forEach(NearClient::act);
        look();
    }

    private void look() {
        if (!run.isClean()) return;
        clients.forEach(client -> client.look(highest));
        run.after(LOOK_NANOS, this::look);
    }

    /// A leader serves. All nodes learn it from the metadata, which the scenario leaves out.
    void ledBy(int partition, Assignment assignment) {
        leaders.merge(partition, assignment, (known, now) -> now.epoch() > known.epoch() ? now : known);
        tellLeaders();
    }

    /// Tells all nodes who leads.
    void tellLeaders() {
        SortedSet<ShardId> nodes = new TreeSet<>();
        leaders.values()
                .forEach(assignment ->
                        nodes.add(ShardId.first(assignment.leader().node())));
        run.fleet()
                .processes()
                .forEach(process -> process.life()
                        .after(0, () -> process.shards().getFirst().tracking().ledBy(nodes)));
    }
}
