package io.quorate.core.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The lines of `TABLE EXPLAIN` about partitions and load: hash or range, and which remedy fits what was measured.
public final class SpreadAdvice {
    /// Share of a table's requests from which one key is hot, and one partition busy.
    private static final double HOT_SHARE = 0.1;

    private static final double BUSY_SHARE = 0.4;

    /// Fewer requests say nothing about skew.
    private static final int REQUESTS_MIN = 200;

    private SpreadAdvice() {}

    /// Each line has one or two sentences.
    public static List<String> of(Table table, TableSetting setting, Distribution.View view) {
        List<String> lines = new ArrayList<>();
        if (table.quorum().isEmpty() && !table.placement().isWhole()) {
            if (setting.isCluster() || table.placement().isRanged())
                lines.add("Partitions: " + division(table, view.slotOwnerCount()));
        }
        if (setting.isCluster() && view.hot().all().sum() >= REQUESTS_MIN)
            lines.add("Measured, skew: " + skew(table, view));
        LoadReport.SerialReads serial = view.hot().serial();
        if (serial.keys() > 0) lines.add("Measured, round trips: " + roundTrips(serial));
        return lines;
    }

    private static String roundTrips(LoadReport.SerialReads serial) {
        return String.format(
                Locale.ROOT,
                "in the last minute, %,d %s %,d keys one round trip at a time. If the keys are known beforehand,"
                        + " MGET or a pipeline of %d keys would save %,d round trips, which took %,d ms.",
                serial.connections(),
                serial.connections() == 1 ? "connection has read" : "connections have read",
                serial.keys(),
                LoadReport.SerialReads.BATCH_KEYS,
                serial.savedTrips(),
                Math.ceilDiv(serial.nanos(), 1_000_000));
    }

    private static String division(Table table, long count) {
        if (table.placement().isRanged()) {
            return count
                    + " by range, so RANGE reads keys in order. If no client needs that, partition=hash spreads any load, and creates keys faster.";
        }
        return count
                + (count == 1 ? " by hash. " : " by hash, which spreads any keys evenly. ")
                + (table.spread().isSalted()
                        ? "Each key has " + table.spread().salt()
                                + " parts: a write touches one, and a read of the whole key all."
                        : "To read keys in order, use a table with partition=range.");
    }

    private static String skew(Table table, Distribution.View view) {
        long all = view.hot().all().sum();
        Optional<Map.Entry<String, LoadReport.Use>> hottest = view.hot().ranked().stream()
                .findFirst()
                .filter(first -> first.getValue().sum() >= HOT_SHARE * all);
        if (hottest.isPresent()) {
            LoadReport.Use use = hottest.get().getValue();
            return "one key has " + percent(use.sum(), all) + " of the requests (TABLE HOTKEYS " + table.name()
                    + " names it), and no split helps one key. " + remedy(table, use);
        }
        List<LoadReport.Led> led =
                view.parts().stream().flatMap(part -> part.figures().stream()).toList();
        long rate = led.stream().mapToLong(LoadReport.Led::rate).sum();
        LoadReport.Led busiest =
                led.stream().max(Comparator.comparingLong(LoadReport.Led::rate)).orElse(null);
        if (busiest == null || rate == 0 || busiest.rate() < BUSY_SHARE * rate)
            return "none: no key and no partition has much of the load.";
        return "one partition has " + percent(busiest.rate(), rate) + " of the requests. "
                + switch (table.placement().division()) {
                    case RANGE ->
                        busiest.isGrowing()
                                ? "Its keys only grow, so the last range stays hot whatever splits: TABLE ALTER "
                                        + table.name() + " buckets="
                                        + Math.min(
                                                Math.max(
                                                        8, 2 * table.placement().buckets()),
                                                PlacementClass.BUCKETS_MAX)
                                        + " spreads them."
                                : "It splits by itself under lasting load; TABLE SPLIT does so at once.";
                    case HASH -> whyBusy(view, busiest);
                    case ONE -> "partition=hash spreads them over all nodes.";
                };
    }

    private static String whyBusy(Distribution.View view, LoadReport.Led busiest) {
        if (view.parts().stream()
                .anyMatch(part -> part.isCommon() && part.figures().equals(Optional.of(busiest))))
            return "It has the gathered keys.";
        return view.slotOwnerCount() <= 2
                ? "It splits by itself when that pays; TABLE SPLIT does so at once."
                : "Keys with one {hash tag} stay together: give them more tags, or none.";
    }

    private static String remedy(Table table, LoadReport.Use use) {
        if (table.quorum().isPresent()) return "All its replicas share the work.";
        if (table.spread().isSalted())
            return "Its parts share COUNTER ADD and the commands about members; INCR and whole reads touch all parts.";
        if (use.writes() > use.reads())
            return "It is mostly written: keep it in a table with salt=8, and count with COUNTER ADD.";
        return table.read() == ReadLevel.LINEARIZABLE
                ? "It is mostly read: with read=causal or read=eventual all its replicas answer."
                : "It is mostly read, and all its replicas answer: connect the clients to all nodes, or raise n.";
    }

    private static String percent(long part, long of) {
        return Math.round(100.0 * (double) part / (double) of) + " %";
    }
}
