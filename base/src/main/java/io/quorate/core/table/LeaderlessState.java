package io.quorate.core.table;

import io.quorate.core.table.LeaderlessFigures.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

/// The lines of `TABLE EXPLAIN` about the state of a table without leaders.
final class LeaderlessState {
    private final Table table;
    private final Replication.Quorum options;
    private final int n;
    private final LeaderlessFigures figures;
    private final SortedMap<String, Long> hints;

    /// @param hints number of hints by the name of the node that they are for
    /// @throws java.util.NoSuchElementException if the table has leaders
    LeaderlessState(Table table, TableSetting setting, LeaderlessFigures figures, SortedMap<String, Long> hints) {
        this.table = table;
        this.figures = figures;
        this.hints = hints;
        options = table.quorum().orElseThrow();
        n = setting.replicaCount(table.placement());
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(staleness());
        if (n > 1) {
            lines.add("Waiting hints: " + hints());
            lines.add("Repair: " + repair());
        }
        switch (options.conflict()) {
            case LWW ->
                lines.add("Discarded values: " + rate(Event.DISCARD) + " lost against a concurrent write. DISCARDED "
                        + table.name() + " lists them.");
            case SIBLINGS ->
                lines.add("Conflicts: " + rate(Event.CONFLICT) + " answered -CONFLICT, " + rate(Event.SIBLING)
                        + " new siblings, and " + rate(Event.SIBLING_REFUSED) + " refused at the limit of siblings.");
            case CRDT -> {} // nothing is lost, and nobody has to decide
        }
        return lines;
    }

    private List<String> staleness() {
        if (table.replicas(options.r()) + table.replicas(options.w()) > n) {
            return List.of("Staleness, predicted and measured: none, since r + w > n.");
        }
        if (figures.measuredCount() == 0) {
            return List.of("Staleness: no write was measured since the nodes started.");
        }
        long micros = figures.foundAfterMicros(LeaderlessFigures.USUAL);
        return List.of(
                "Predicted staleness: " + percent(figures.predictedShare())
                        + " of the reads that begin when a write is acknowledged miss it"
                        + (micros == 0 ? "." : "; after " + millis(micros) + " fewer than 1 in 1,000 do."),
                String.format(
                        Locale.ROOT,
                        "Measured staleness: %s, by the delays of %,d sampled writes.",
                        percent(figures.measuredShare()),
                        figures.measuredCount()));
    }

    private String hints() {
        if (hints.isEmpty()) return "none.";
        List<String> each = new ArrayList<>();
        hints.forEach((node, count) -> each.add(String.format(Locale.ROOT, "%,d for %s", count, node)));
        return String.join(", ", each) + ". A node gets these rows as soon as it can be reached.";
    }

    private String repair() {
        String known = figures.isCompared()
                ? "all replicas have every write that is older than " + seconds(figures.equalNanos()) + "."
                : "not all replicas have been compared since the nodes started.";
        if (figures.differingRows() == 0) return known;
        return known
                + String.format(
                        Locale.ROOT,
                        " Found to differ: about %,d %s, equal in %s.",
                        figures.differingRows(),
                        figures.differingRows() == 1 ? "row" : "rows",
                        seconds(figures.mendNanos()));
    }

    private String rate(Event event) {
        return String.format(Locale.ROOT, "%.1f per second", figures.perSecond(event));
    }

    private static String percent(double share) {
        if (share > 0 && share < 0.001) return "fewer than 0.1 %";
        return String.format(Locale.ROOT, "%.1f %%", 100 * share);
    }

    private static String millis(long micros) {
        return String.format(Locale.ROOT, micros < 10_000 ? "%.1f ms" : "%.0f ms", micros / 1e3);
    }

    private static String seconds(long nanos) {
        long seconds = nanos / 1_000_000_000 + 1;
        return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
    }
}
