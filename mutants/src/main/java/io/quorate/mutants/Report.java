package io.quorate.mutants;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The verdicts on all mutants.
final class Report {
    private final List<Judged> judged = new ArrayList<>();

    private record Judged(Mutant mutant, Verdict verdict) {}

    void add(Mutant mutant, Verdict verdict) {
        judged.add(new Judged(mutant, verdict));
    }

    /// Counts by kind, for each room and in total. The last column is the share of all mutants that was caught.
    String table() {
        StringBuilder table = new StringBuilder(String.format(Locale.ROOT, "%-12s%8s", "room", "mutants"));
        for (Verdict.Kind kind : Verdict.Kind.values()) {
            table.append(String.format(Locale.ROOT, "%14s", kind.title));
        }
        table.append("    caught\n");
        Map<String, List<Judged>> rooms = judged.stream()
                .collect(Collectors.groupingBy(one -> one.mutant.topRoom(), TreeMap::new, Collectors.toList()));
        rooms.forEach((room, ofRoom) -> row(table, room, ofRoom));
        row(table, "all", judged);
        return table.toString();
    }

    private static void row(StringBuilder table, String name, List<Judged> some) {
        table.append(String.format(Locale.ROOT, "%-12s%8d", name, some.size()));
        long caught = 0;
        for (Verdict.Kind kind : Verdict.Kind.values()) {
            long count = some.stream().filter(one -> one.verdict.kind() == kind).count();
            if (kind.isCaught()) caught += count;
            table.append(String.format(Locale.ROOT, "%14d", count));
        }
        table.append(String.format(Locale.ROOT, "%8.1f %%%n", 100.0 * caught / some.size()));
    }

    /// Every mutant: first those that no test detected, then the others with the test that did.
    String details() {
        return judged.stream()
                .sorted(Comparator.comparing((Judged one) -> one.verdict.kind().isCaught())
                        .thenComparing(one -> one.mutant.room())
                        .thenComparing(one -> one.mutant.type())
                        .thenComparingInt(one -> one.mutant.line()))
                .map(one -> one.verdict.kind().title + ": " + one.mutant
                        + (one.verdict.test().isEmpty() ? "" : "\n        " + one.verdict.test())
                        + (one.verdict.reason().isEmpty() ? "" : "\n        " + one.verdict.reason()))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /// Keys of the mutants that no test detected.
    List<String> survivors() {
        return judged.stream()
                .filter(one -> !one.verdict.kind().isCaught() && one.verdict.kind() != Verdict.Kind.EQUIVALENT)
                .map(one -> one.mutant.key())
                .sorted()
                .toList();
    }
}
