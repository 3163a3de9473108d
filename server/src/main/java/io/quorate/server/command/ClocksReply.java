package io.quorate.server.command;

import io.quorate.core.clocks.ClockTable;
import io.quorate.core.command.NamedValues;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.ClockReading;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// The reply to `CLOCKS`: figures for programs, and findings in words. Nodes are in the order of their names.
final class ClocksReply {
    private static final long MICROS_PER_MILLI = 1_000;

    private final ClockTable table;
    private final Function<NodeId, String> names;
    private final long allowedMillis;
    private final List<NodeId> nodes;
    private final List<NodeId> wrong;

    /// @param allowedMillis how far two clocks may differ
    ClocksReply(ClockTable table, Function<NodeId, String> names, long allowedMillis) {
        this.table = table;
        this.names = names;
        this.allowedMillis = allowedMillis;
        nodes = table.nodes().stream().sorted(Comparator.comparing(names)).toList();
        wrong = nodes.stream()
                .filter(node -> table.wrongByMicros(node, allowedMicros()).isPresent())
                .toList();
    }

    Reply reply() {
        return new NamedValues()
                .with(
                        "findings",
                        Reply.array(findings().stream().map(Reply::bulk).toList()))
                .with("max-clock-skew-ms", allowedMillis)
                .with("nodes", named(_ -> true))
                .with("probably-wrong", named(wrong::contains))
                .with("silent", named(table::isSilent))
                .with("older", Reply.EMPTY_ARRAY)
                .with("offsets", offsets())
                .reply();
    }

    private long allowedMicros() {
        return allowedMillis * MICROS_PER_MILLI;
    }

    private Reply named(Predicate<NodeId> which) {
        return Reply.array(
                nodes.stream().filter(which).map(names).map(Reply::bulk).toList());
    }

    private Reply offsets() {
        List<Reply> all = new ArrayList<>();
        for (NodeId from : nodes) {
            for (NodeId to : nodes) table.reading(from, to).ifPresent(reading -> all.add(offset(from, to, reading)));
        }
        return Reply.array(all);
    }

    private Reply offset(NodeId from, NodeId to, ClockReading reading) {
        Optional<ClockReading.Drift> drift = reading.drift();
        return new NamedValues()
                .with("from", names.apply(from))
                .with("to", names.apply(to))
                .with("offset-us", reading.offsetMicros())
                .with("error-us", reading.errorMicros())
                .with("drift-ppm", drift.map(its -> Reply.integer(its.ppm())).orElse(Reply.NULL))
                .with(
                        "drift-error-ppm",
                        drift.map(its -> Reply.integer(its.errorPpm())).orElse(Reply.NULL))
                .reply();
    }

    private List<String> findings() {
        if (nodes.size() == 1) return List.of("There is one node, and no other clock to compare with.");
        List<String> findings = new ArrayList<>();
        for (NodeId node : wrong) {
            findings.add("The clock of " + names.apply(node) + " is probably wrong: it is "
                    + lead(table.wrongByMicros(node, allowedMicros()).orElseThrow()) + " a majority of the nodes.");
        }
        addDisputes(findings);
        if (findings.isEmpty()) {
            boolean isMeasured = table.answers().values().stream().anyMatch(readings -> !readings.isEmpty());
            findings.add(
                    isMeasured
                            ? "No two clocks were found to differ by more than " + allowedMillis + " ms."
                            : "No clock could be measured.");
        }
        for (NodeId node : nodes) {
            String name = names.apply(node);
            if (table.isSilent(node)) findings.add(name + " does not answer: its measurements are missing.");
        }
        return findings;
    }

    /// Adds one line for each node that is too far from others, although neither is outvoted.
    private void addDisputes(List<String> findings) {
        List<NodeId> rest = nodes.stream().filter(node -> !wrong.contains(node)).toList();
        for (int i = 0; i < rest.size(); i++) {
            NodeId node = rest.get(i);
            List<String> leads = new ArrayList<>();
            for (NodeId other : rest.subList(i + 1, rest.size())) {
                table.leadMicros(node, other, allowedMicros())
                        .ifPresent(micros -> leads.add(lead(micros) + " " + names.apply(other)));
            }
            if (leads.isEmpty()) continue;
            findings.add("The clock of " + names.apply(node) + " is " + String.join(", ", leads)
                    + ", and no majority says which is wrong.");
        }
    }

    private static String lead(long micros) {
        return Math.round(Math.abs(micros) / (double) MICROS_PER_MILLI) + (micros > 0 ? " ms ahead of" : " ms behind");
    }
}
