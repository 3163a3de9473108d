package io.quorate.server.console;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.table.Distribution;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.Measured;
import io.quorate.core.table.TableFigures;
import io.quorate.core.time.LatencyBuckets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The measurements of a table, as the API shows them.
final class TableViews {
    private static final int HOT_KEYS_MAX = 20;

    private TableViews() {}

    /// The figures since the nodes' starts.
    static Json measured(Measured measured) {
        TableFigures figures = measured.figures();
        return new Json()
                .put("writes", times(figures.writes()))
                .put("reads", times(figures.reads()))
                .put("transactions", times(figures.crossing().times()))
                .put("lag-entries", figures.lagEntries())
                .put("lost-writes", measured.lostCount())
                .put("not-heard", measured.unheard())
                .put("leaderless", figures.leaderless().map(TableViews::leaderless));
    }

    private static Json times(LatencyBuckets times) {
        Optional<LatencyBuckets> some = Optional.of(times).filter(its -> its.count() > 0);
        return new Json()
                .put("count", times.count())
                .put("p50-ms", some.map(its -> (double) its.quantileMicros(0.5) / 1_000))
                .put("p99-ms", some.map(its -> (double) its.quantileMicros(0.99) / 1_000));
    }

    private static Json leaderless(LeaderlessFigures figures) {
        return new Json()
                .put("stale-share", figures.measuredCount() == 0 ? null : figures.measuredShare())
                .put("found-after-ms", (double) figures.foundAfterMicros(LeaderlessFigures.USUAL) / 1_000)
                .put("equal-age-ms", figures.isCompared() ? figures.equalNanos() / 1_000_000 : null)
                .put(
                        "hints",
                        figures.hints().values().stream()
                                .mapToLong(Long::longValue)
                                .sum())
                .put("discarded-writes", figures.total(LeaderlessFigures.Event.DISCARD))
                .put("conflicts", figures.total(LeaderlessFigures.Event.CONFLICT));
    }

    /// @param lags the entries that the slowest follower lacks, by the name of the partition
    static List<Json> partitions(Distribution.View view, Map<String, Long> lags) {
        return view.parts().stream()
                .map(part -> new Json()
                        .put("partition", part.name())
                        .put("first-slot", part.span().firstSlot())
                        .put("last-slot", part.lastSlot())
                        .put("from", bound(part.span().from()))
                        .put("to", bound(part.span().to()))
                        .put("leader", part.leader())
                        .put("replicas", part.replicas())
                        .put("keys", part.figures().map(LoadReport.Led::keyCount))
                        .put("bytes", part.figures().map(LoadReport.Led::bytes))
                        .put("requests-per-second", part.figures().map(LoadReport.Led::rate))
                        .put("lag-entries", part.figures().map(_ -> lags.getOrDefault(part.name(), 0L))))
                .toList();
    }

    private static Optional<String> bound(String bound) {
        return Optional.of(bound).filter(its -> !its.isEmpty()).map(its -> Json.text(KeySpan.bytes(its)));
    }

    static List<Json> hotKeys(Distribution.View view) {
        long all = Math.max(1, view.hot().all().sum());
        return view.hot().ranked().stream()
                .limit(HOT_KEYS_MAX)
                .map(each -> new Json()
                        .put("key", Json.text(KeySpan.bytes(each.getKey().substring(1))))
                        .put("database", (int) each.getKey().charAt(0))
                        .put("reads", each.getValue().reads())
                        .put("writes", each.getValue().writes())
                        .put("share", Json.rounded((double) each.getValue().sum() / (double) all)))
                .toList();
    }

    static List<Json> moves(Distribution.View view) {
        return view.moves().stream()
                .map(move -> {
                    LoadReport.Transfer transfer = move.transfer();
                    OptionalLong left = transfer.millisLeft();
                    return new Json()
                            .put("partition", move.partition())
                            .put("node", move.node())
                            .put("reason", transfer.reason())
                            .put("waits-for-room", transfer.waitsForRoom())
                            .put("waits-for-copies", transfer.waitsForCopies())
                            .put("bytes-sent", transfer.sentBytes())
                            .put("bytes", Math.max(transfer.bytes(), transfer.sentBytes()))
                            .put("ms-left", left.isPresent() ? left.getAsLong() : null);
                })
                .toList();
    }
}
