package io.quorate.core.shard.move;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/// Counts the moves of each partition that were given up in a row, over all its reigns on this shard.
final class Restarts {
    /// Time without an attempt after which the move is not wanted any more, or another node has it.
    private static final long QUIET_NANOS = 30_000_000_000L;

    private record Streak(int count, long lastNanos) {}

    private final Map<Integer, Streak> byPartition = new TreeMap<>();

    void failed(int partition, long nowNanos) {
        byPartition.merge(partition, new Streak(1, nowNanos), (old, _) -> new Streak(old.count() + 1, nowNanos));
    }

    void succeeded(int partition) {
        byPartition.remove(partition);
    }

    /// The partitions whose moves have failed so often, and are still tried.
    List<Integer> atLeast(int count, IntPredicate isSending, long nowNanos) {
        byPartition
                .entrySet()
                .removeIf(its -> !isSending.test(its.getKey())
                        && nowNanos - its.getValue().lastNanos() > QUIET_NANOS);
        return byPartition.entrySet().stream()
                .filter(its -> its.getValue().count() >= count)
                .map(Map.Entry::getKey)
                .toList();
    }
}
