package io.quorate.verify.serializability;

import io.quorate.verify.history.Call;
import io.quorate.verify.history.Outcome;
import io.quorate.verify.serializability.Anomaly.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The graph in which an edge says that one transaction must precede another. A cycle leaves no serial order.
///
/// The first nodes are the transactions. The others are junctions, which join many transactions to many.
final class Dependencies {
    /// The reasons for an edge. A cycle is sought with the first alone, then with the first two, and so on.
    enum Reason {
        WRITE("appends to %s before"),
        READ("appends to %s, and is read by"),
        MISS("reads %s without the append of"),
        TIME("ends before the start of%s");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    private record Edge(int from, int to, Reason reason, String key) {}

    private final List<? extends Call<?, ?>> calls;
    private final BitSet applied = new BitSet();
    /// The edges that leave each node.
    private final List<List<Edge>> edges = new ArrayList<>();

    Dependencies(List<? extends Call<?, ?>> calls) {
        this.calls = calls;
        for (Call<?, ?> call : calls) applied.set(junction(), call.outcome() instanceof Outcome.Completed);
    }

    /// Learns that a read shows a transaction's append.
    void applied(int transaction) {
        applied.set(transaction);
    }

    boolean isApplied(int transaction) {
        return applied.get(transaction);
    }

    /// Adds a node.
    int junction() {
        edges.add(new ArrayList<>(2));
        return edges.size() - 1;
    }

    /// Adds an edge, unless it leads from a node to itself.
    void add(int from, int to, Reason reason, String key) {
        if (from != to) edges.get(from).add(new Edge(from, to, reason, key));
    }

    /// Adds the order of real time, and finds a short cycle with the fewest kinds of edges.
    Optional<Anomaly> cycle() {
        addRealTime();
        for (Reason last : Reason.values()) {
            int node = nodeOnCycle(last);
            if (node >= 0) return Optional.of(explained(shortestCycle(node, last), last));
        }
        return Optional.empty();
    }

    /// Builds a chain of junctions, one for each end of a transaction. A transaction follows the last end before its
    /// start.
    private void addRealTime() {
        List<Integer> byStart = sorted(Comparator.comparingLong(Call::invoked));
        List<Integer> byEnd =
                sorted(Comparator.comparingLong(call -> call.outcome().end()));
        int endedCount = 0;
        int latest = junction();
        for (int starting : byStart) {
            while (calls.get(byEnd.get(endedCount)).precedes(calls.get(starting))) {
                int next = junction();
                add(byEnd.get(endedCount++), next, Reason.TIME, "");
                add(latest, next, Reason.TIME, "");
                latest = next;
            }
            add(latest, starting, Reason.TIME, "");
        }
    }

    private List<Integer> sorted(Comparator<Call<?, ?>> order) {
        return applied.stream()
                .boxed()
                .sorted((a, b) -> order.compare(calls.get(a), calls.get(b)))
                .toList();
    }

    /// A node on a cycle of edges up to a reason; -1 if there is none. Searches depth first, without recursion.
    private int nodeOnCycle(Reason last) {
        int[] takenCounts = new int[edges.size()];
        boolean[] onPath = new boolean[edges.size()];
        Deque<Integer> path = new ArrayDeque<>();
        for (int start = 0; start < calls.size(); start++) {
            path.push(start);
            while (!path.isEmpty()) {
                int node = path.element();
                boolean isDone = takenCounts[node] == edges.get(node).size();
                onPath[node] = !isDone;
                if (isDone) {
                    path.pop();
                    continue;
                }
                Edge edge = edges.get(node).get(takenCounts[node]++);
                if (edge.reason().compareTo(last) > 0) continue;
                if (onPath[edge.to()]) return edge.to();
                path.push(edge.to());
            }
        }
        return -1;
    }

    /// The cycle through a node with the fewest transactions. Searches breadth first, and takes junctions at once.
    private List<Edge> shortestCycle(int start, Reason last) {
        Map<Integer, Edge> arrivals = new LinkedHashMap<>();
        Deque<Integer> open = new ArrayDeque<>(List.of(start));
        while (!arrivals.containsKey(start)) {
            for (Edge edge : edges.get(open.remove())) {
                if (edge.reason().compareTo(last) > 0 || arrivals.putIfAbsent(edge.to(), edge) != null) continue;
                if (edge.to() < calls.size()) open.addLast(edge.to());
                else open.addFirst(edge.to());
            }
        }
        List<Edge> cycle = new ArrayList<>();
        int node = start;
        do {
            Edge edge = Objects.requireNonNull(arrivals.get(node));
            if (edge.from() < calls.size()) cycle.add(edge);
            node = edge.from();
        } while (node != start);
        return cycle.reversed();
    }

    private Anomaly explained(List<Edge> cycle, Reason last) {
        var text = new StringBuilder("these transactions form a cycle");
        for (Edge edge : cycle) {
            text.append("\n  ").append(calls.get(edge.from()));
            text.append("\n    ").append(edge.reason().text.replace("%s", edge.key()));
        }
        long missCount =
                cycle.stream().filter(edge -> edge.reason() == Reason.MISS).count();
        Kind kind = switch (last) {
            case WRITE -> Kind.WRITE_CYCLE;
            case READ -> Kind.CIRCULAR_FLOW;
            case MISS -> missCount == 1 ? Kind.READ_SKEW : Kind.WRITE_SKEW;
            case TIME -> Kind.REAL_TIME;
        };
        return new Anomaly(kind, text.append(" the first").toString());
    }
}
