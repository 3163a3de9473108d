package io.quorate.core.control.bootstrap;

import io.quorate.core.control.bootstrap.Formation.Step;
import io.quorate.core.control.bootstrap.Introduction.State;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.identity.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Two to five nodes, of which at most one has data. They hear each other late, in one direction or not at all, then
/// well.
final class FormationStorm {
    private static final int STEPS = 200;
    private static final int CALM_STEPS = 600;

    private final Random random;
    private final int nodes;

    /// True if the nodes find each other by one name, and expect their number.
    private final boolean hasOneName;

    /// The node that holds single-node data; 0 if there is none.
    private final int owner;
    private final SortedSet<Integer> cut = new TreeSet<>();
    private final Map<Integer, State> folders = new TreeMap<>();

    /// The last introduction that each node has received from each other node.
    private final Map<Integer, Map<Integer, Introduction>> heard = new TreeMap<>();

    private final SortedSet<Long> clusters = new TreeSet<>();

    private boolean isCalm;
    /// True if a cluster was formed, or may be, without the data that one of its nodes holds.
    private boolean isLost;

    private FormationStorm(long seed) {
        random = new Random(seed);
        hasOneName = seed % 3 == 0;
        nodes = 2 + random.nextInt(random.nextBoolean() ? 2 : 4);
        owner = random.nextInt(3) == 0 ? 1 + random.nextInt(nodes) : 0;
        for (int node = 1; node <= nodes; node++) {
            folders.put(node, state(node, Optional.empty()));
            heard.put(node, new TreeMap<>());
        }
    }

    /// @return the first violation; empty if there was none
    static Optional<String> run(long seed) {
        return new FormationStorm(seed).run();
    }

    private Optional<String> run() {
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(12) == 0) link();
            happen();
        }
        cut.clear();
        isCalm = true;
        for (int step = 0; step < CALM_STEPS; step++) happen();
        if (isLost) return Optional.of("the data of node " + owner + " are not the cluster's");
        if (clusters.size() > 1) return Optional.of("two clusters were formed: " + clusters);
        return folders.values().stream().allMatch(State.Settled.class::isInstance)
                ? Optional.empty()
                : Optional.of("some belong to no cluster: " + folders);
    }

    private State state(int node, Optional<NodeId> pledgedTo) {
        return node == owner ? new State.Alone(pledgedTo) : new State.Empty(pledgedTo);
    }

    /// Cuts or restores one direction of a link, or cuts one node off and restores everything else.
    private void link() {
        if (random.nextBoolean()) {
            cut.clear();
            int alone = 1 + random.nextInt(nodes);
            for (int other = 1; other <= nodes; other++) {
                cut.add(code(alone, other));
                cut.add(code(other, alone));
            }
            heard.values().forEach(of -> of.remove(alone));
            return;
        }
        int link = code(1 + random.nextInt(nodes), 1 + random.nextInt(nodes));
        if (!cut.remove(link)) cut.add(link);
    }

    private void happen() {
        int node = 1 + random.nextInt(nodes);
        int other = 1 + random.nextInt(nodes);
        switch (random.nextInt(6)) {
            case 0, 1, 2 -> {
                if (node != other && !cut.contains(code(other, node))) hear(node, other);
            }
            case 3 -> {
                if (!isCalm) heardOf(node).remove(other); // not heard for a long time
            }
            default -> act(node);
        }
    }

    private void hear(int node, int other) {
        heardOf(node).put(other, introduction(other));
    }

    private void act(int node) {
        if (folders.get(node) instanceof State.Settled) return;
        Collection<Introduction> others = heardOf(node).values();
        switch (hasOneName
                ? Formation.next(introduction(node), others, nodes)
                : Formation.next(introduction(node), others)) {
            case Step.Promise(NodeId former) -> {
                if (node == owner && !former.equals(Samples.node(owner))) isLost = true;
                folders.put(node, state(node, Optional.of(former)));
            }
            case Step.Form _ -> {
                clusters.add((long) node);
                if (owner > 0 && node != owner) isLost = true;
                folders.put(node, new State.Settled(node));
            }
            case Step.Join join -> folders.put(node, new State.Settled(join.clusterId()));
            case Step.Wait _, Step.Refuse _ -> {}
        }
    }

    private Introduction introduction(int node) {
        Introduction listed =
                FormationTest.introduction(node, nodes, folders.getOrDefault(node, state(node, Optional.empty())));
        return hasOneName ? listed.listing(List.of("pool:1")) : listed;
    }

    private Map<Integer, Introduction> heardOf(int node) {
        return heard.computeIfAbsent(node, _ -> new TreeMap<>());
    }

    private int code(int from, int to) {
        return from * 10 + to;
    }
}
