package io.quorate.core.table;

import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The reason why a placement by hash is whole or spread, and its gathered keys, as `TABLE EXPLAIN` words them.
///
/// @param declined the prefixes that are used together, and that the cluster does not gather by itself
public record Arrangement(Spreading spreading, GatherMode mode, GatheredKeys gathered, List<WatchedPrefix> declined) {
    private static final int NAMED_MAX = 8;

    /// @param count the partitions that own slots
    /// @param isShown false for a prefix whose keys the user may not read
    public List<String> lines(Table table, long count, Predicate<byte[]> isShown) {
        List<String> lines = new ArrayList<>(List.of(count == 1 ? "Whole: " + whyWhole() : "Spread: " + whySpread()));
        Set<String> prefixes = gathered.next().origins().keySet();
        if (!prefixes.isEmpty()) {
            lines.add("Gathered: the keys that begin with "
                    + prefixes.stream()
                            .limit(NAMED_MAX)
                            .map(prefix -> quoted(prefix, isShown))
                            .distinct()
                            .collect(Collectors.joining(", "))
                    + (prefixes.size() > NAMED_MAX ? " and others" : "")
                    + (gathered.isGrowing() ? " are moving to" : " lie in")
                    + " one common partition, where requests over them need no transaction (see GATHER LIST).");
        } else if (count > 1) {
            lines.add("Gathered: no keys. "
                    + (mode == GatherMode.AUTO
                            ? "With gather=auto, keys that are often used together move to one partition."
                            : "With gather=manual, GATHER ADD " + table.name()
                                    + " PREFIX moves keys that are used together to one partition."));
        }
        declined.stream().limit(NAMED_MAX).forEach(each -> lines.add("Not gathered: " + why(each, isShown)));
        return lines;
    }

    private String whyWhole() {
        return "one partition has all slots"
                + (gathered.isEmpty()
                        ? ", so no request pays for a transaction between them. "
                        : ", apart from the gathered keys. ")
                + switch (spreading) {
                    case WHOLE ->
                        "No split has paid yet: it splits when its thread is busy while others are idle, from "
                                + (Spreading.LARGE_WEIGHT >> 20) + " MiB on (each key counts " + Spreading.KEY_WEIGHT
                                + " bytes more), or when further nodes can take data. With split-bytes on one of its tables, it splits earlier.";
                    case FROM_BIRTH -> "It has begun with initial-partitions=1, and splits as soon as it grows.";
                    case FOR_NODES, BY_SIZE, BY_LOAD -> "It is about to split, because " + whySpread();
                };
    }

    private String whySpread() {
        return switch (spreading) {
            case WHOLE -> "TABLE SPLIT or a table's split-bytes has split it.";
            case FOR_NODES -> "the cluster has more nodes than the table has replicas, and these can take data.";
            case BY_SIZE -> "one partition had become too large to be copied in good time.";
            case BY_LOAD -> "its thread was busy while others were idle, and most requests stay within one partition.";
            case FROM_BIRTH ->
                "the cluster was formed with initial-partitions or partition=hash, or by an older release.";
        };
    }

    private static String why(WatchedPrefix watched, Predicate<byte[]> isShown) {
        String keys = "the keys that begin with " + quoted(watched.prefix(), isShown);
        String byHand = " GATHER ADD gathers them all the same.";
        return switch (watched.objection()) {
            case NONE, EMPTY ->
                "some keys that are used together have no common beginning. Give them a prefix, or a {hash tag}.";
            case LARGE -> keys + " have more than 1 GiB, which is too much for one partition." + byHand;
            case RARE ->
                "fewer than 5 % of the requests for " + keys
                        + " use several slots, and one thread would have to serve them all." + byHand;
            case FULL ->
                keys + " would be beyond " + PrefixSet.COUNT_MAX
                        + " prefixes. GATHER ADD a shorter one that covers several.";
        };
    }

    private static String quoted(String prefix, Predicate<byte[]> isShown) {
        byte[] bytes = KeySpan.bytes(prefix);
        return isShown.test(bytes)
                ? "'" + new String(bytes, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?") + "'"
                : "a prefix that you may not read";
    }
}
