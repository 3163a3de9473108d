package io.quorate.core.table;

import io.quorate.core.time.LatencyBuckets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Measurements of a table, for `TABLE EXPLAIN`.
///
/// @param figures figures of all nodes that have replied
/// @param lostCount acknowledged writes to the table that failovers have cut off, or may have cut off, and that are
///     listed
/// @param unlistedCount number of further such writes, of all tables
/// @param unheard nodes that have not replied
/// @param hints number of waiting hints by the name of the node that they are for
public record Measured(
        TableFigures figures, long lostCount, long unlistedCount, List<String> unheard, SortedMap<String, Long> hints) {
    private static final double MICROS_PER_MILLI = 1_000;
    private static final double NANOS_PER_MILLI = 1_000_000;
    private static final double MEDIAN = 0.5;
    private static final double TAIL = 0.99;

    public Measured {
        unheard = List.copyOf(unheard);
        hints = Collections.unmodifiableSortedMap(new TreeMap<>(hints));
    }

    /// As above, without hints.
    public Measured(TableFigures figures, long lostCount, long unlistedCount, List<String> unheard) {
        this(figures, lostCount, unlistedCount, unheard, Collections.emptySortedMap());
    }

    /// A copy without the names of keys that a user may not read.
    public Measured shownTo(Predicate<byte[]> mayRead) {
        String prefix = figures.crossing().prefix();
        if (prefix.isEmpty() || mayRead.test(prefix.getBytes(StandardCharsets.UTF_8))) return this;
        var shown = new TableFigures();
        shown.add(figures);
        shown.crossing().forgetPrefix();
        return new Measured(shown, lostCount, unlistedCount, unheard, hints);
    }

    /// Each line has one or two sentences. Missing measurements are named.
    List<String> lines(Table table, TableSetting setting) {
        List<String> lines = new ArrayList<>();
        lines.add("Measured, writes: "
                + (figures.writes().count() == 0
                        ? "none since the nodes started."
                        : quantiles(figures.writes(), "writes so far were acknowledged") + after(table)));
        if (!setting.isCluster()) return lines;
        if (table.quorum().isPresent()) return leaderless(lines, table, setting);
        if (table.read() == ReadLevel.LINEARIZABLE) {
            lines.add("Measured, reads: "
                    + (figures.reads().count() == 0
                            ? "no leader has had to confirm a read yet."
                            : quantiles(figures.reads(), "reads so far were confirmed")));
        }
        lines.add("Measured, several partitions: " + crossing(table));
        if (setting.replicaCount(table.placement()) > 1) lines.add("Measured, replicas: " + lag(table));
        lines.add("Measured, changes of leaders: "
                + (figures.takeoverNanos().isEmpty()
                        ? "none since the nodes started."
                        : "the last one took " + millis(figures.takeoverNanos().getAsLong() / NANOS_PER_MILLI)
                                + " from the decision until the new leader served. After a crash, the time to detect it"
                                + " is added."));
        lines.add("Measured, losses: "
                + (lostCount == 0
                        ? "as far as the nodes know, no failover has lost an acknowledged write."
                        : lostCount + " writes were lost in failovers although they were, or may have been,"
                                + " acknowledged: LOST " + table.name()
                                + " lists them, so that you can repeat them.")
                + (unlistedCount == 0
                        ? ""
                        : " " + unlistedCount + " more, of all tables together, are too many to list."));
        lines.addAll(unheardLines());
        return lines;
    }

    private List<String> leaderless(List<String> lines, Table table, TableSetting setting) {
        lines.add("Measured, reads: "
                + (figures.reads().count() == 0
                        ? "none since the nodes started."
                        : quantiles(figures.reads(), "reads so far were answered")));
        figures.leaderless().ifPresent(its -> lines.addAll(new LeaderlessState(table, setting, its, hints).lines()));
        lines.addAll(unheardLines());
        return lines;
    }

    private String crossing(Table table) {
        LatencyBuckets times = figures.crossing().times();
        if (times.count() == 0) return "no request has crossed partitions since the nodes started.";
        long all = times.count() + figures.writes().count() + figures.reads().count();
        String prefix = figures.crossing().prefix();
        String tag = prefix.isEmpty()
                ? "Give keys that are used together one {hash tag}"
                : "Most use only keys that begin with '" + prefix + "': give these the hash tag "
                        + tagOf(table, prefix);
        String option = table.placement().isWhole()
                ? "give the other tables the same n, zones and partition"
                : "use partition=one";
        return String.format(
                        Locale.ROOT,
                        "%.1f %% of the writes and confirmed reads cross partitions; ",
                        100.0 * times.count() / all)
                + quantiles(times, "took effect") + " A write of these takes three commits in place of one. " + tag
                + ", or " + option + ".";
    }

    /// The prefix with its last word in braces. The name of the table has to stay in front.
    private static String tagOf(Table table, String prefix) {
        if (prefix.equals(table.name() + ":")) return prefix + "{" + table.name() + "}:";
        int last = prefix.lastIndexOf(':', prefix.length() - 2) + 1;
        return prefix.substring(0, last) + "{" + prefix.substring(last, prefix.length() - 1) + "}:";
    }

    private List<String> unheardLines() {
        return unheard.isEmpty()
                ? List.of()
                : List.of("No reply from " + String.join(", ", unheard) + ". Their figures are missing above.");
    }

    private static String after(Table table) {
        if (table.quorum().isPresent()) return "";
        return table.ack() == Ack.ALL ? " The slowest replica sets the pace." : "";
    }

    private String lag(Table table) {
        if (figures.lagEntries() == 0) return "each has the whole log of its leader.";
        String behind =
                "the one that is furthest behind lacks " + entries(figures.lagEntries()) + " of its leader's log.";
        return table.ack() == Ack.LEADER
                ? behind + " If that leader crashed now and this replica took over, these entries would be lost."
                : behind + " It catches up by itself; acknowledged writes do not depend on it.";
    }

    private static String entries(long count) {
        return count + (count == 1 ? " entry" : " entries");
    }

    private static String quantiles(LatencyBuckets times, String what) {
        return String.format(
                Locale.ROOT,
                "half of the %,d %s within %s, and 99 of 100 within %s.",
                times.count(),
                what,
                millis(times.quantileMicros(MEDIAN) / MICROS_PER_MILLI),
                millis(times.quantileMicros(TAIL) / MICROS_PER_MILLI));
    }

    private static String millis(double millis) {
        return String.format(Locale.ROOT, millis < 10 ? "%.1f ms" : "%.0f ms", millis);
    }
}
