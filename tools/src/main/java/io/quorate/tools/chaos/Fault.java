package io.quorate.tools.chaos;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.cluster.Hosts;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// A fault that is applied to some nodes of a cluster and ended after a while.
enum Fault {
    KILL("kill -9", Effect.ENDS, 6),
    RESTART("SIGTERM", Effect.ENDS, 2),
    POWER("power cut", Effect.ENDS, 4),
    PAUSE("SIGSTOP", Effect.STOPS, 4),
    ISOLATE("cut off", Effect.CUTS, 4),
    ONE_WAY("heard by nobody", Effect.CUTS, 3),
    LOSS("a fifth of all packets lost from", Effect.CUTS, 3);

    /// The effect on a node's process.
    enum Effect {
        /// The process ends, and a new one replaces it.
        ENDS,
        /// The process is paused.
        STOPS,
        /// The process runs, but other nodes do not hear it.
        CUTS
    }

    private static final double LOST = 0.2;

    private final String text;
    private final Effect effect;
    private final int weight;

    /// @param weight relative probability of the fault
    Fault(String text, Effect effect, int weight) {
        this.text = text;
        this.effect = effect;
        this.weight = weight;
    }

    Effect effect() {
        return effect;
    }

    /// A random fault among those that the surroundings allow.
    static Fault drawn(SplittableRandom random, Surroundings around) {
        List<Fault> possible = Arrays.stream(values())
                .filter(fault -> !fault.isPrivileged() || around.whyNot().isEmpty())
                .toList();
        int drawn =
                random.nextInt(possible.stream().mapToInt(fault -> fault.weight).sum());
        for (Fault fault : possible) {
            drawn -= fault.weight;
            if (drawn < 0) return fault;
        }
        throw new IllegalStateException("the weights have changed");
    }

    /// True if the fault needs our own network namespaces or disks.
    private boolean isPrivileged() {
        return effect == Effect.CUTS || this == POWER;
    }

    void begin(ClusterProcesses cluster, Surroundings around, List<Integer> nodes) throws IOException {
        // All disks fail at once: a node that lives longer must not sync any more.
        if (this == POWER) for (int node : nodes) around.disk(node).cut();
        for (int node : nodes) {
            switch (this) {
                case KILL, POWER -> cluster.kill(node);
                case RESTART -> stop(cluster, node);
                case PAUSE -> cluster.pause(node);
                case ISOLATE -> around.network().isolate(node);
                case ONE_WAY -> loseFrom(around.network(), cluster.size(), node, 1);
                case LOSS -> loseFrom(around.network(), cluster.size(), node, LOST);
            }
        }
    }

    void end(ClusterProcesses cluster, Surroundings around, List<Integer> nodes) throws IOException {
        for (int node : nodes) {
            if (this == POWER) around.disk(node).powerUp();
            switch (effect) {
                case ENDS -> cluster.launch(node);
                case STOPS -> cluster.resume(node);
                case CUTS -> around.network().heal();
            }
        }
    }

    /// The fault and its nodes, for messages.
    String of(List<Integer> nodes) {
        return text + " " + nodes.stream().map(ClusterProcesses::name).collect(Collectors.joining(" "));
    }

    private static void stop(ClusterProcesses cluster, int node) throws IOException {
        int status = cluster.stop(node);
        if (status != 0)
            throw new IOException(ClusterProcesses.name(node) + " ended with status " + status + " after SIGTERM");
    }

    private static void loseFrom(Hosts hosts, int count, int from, double share) throws IOException {
        for (int to = 0; to < count; to++) if (from != to) hosts.lose(from, to, share);
    }
}
