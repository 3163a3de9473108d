package io.quorate.core.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.store.RowKey;
import java.util.Optional;

/// Deletes what every replica has as removed, leaf by leaf.
final class Pruning {
    private static final int PAGE_ROWS = 500;

    private final QuorumEnv env;
    private final OwnRows rows;
    private boolean isUnderWay;
    /// Removals stamped at or below it are deleted, since the start of this process.
    private long done;

    Pruning(QuorumEnv env, OwnRows rows) {
        this.env = env;
        this.rows = rows;
    }

    /// Begins unless it is under way, or all is done. What a crash, a full disk or a round under way leaves out is
    /// found by a later call.
    ///
    /// @param stable the copy's [Marks#stable()]
    void begin(long stable) {
        if (isUnderWay || stable <= done || rows.leaves().countedTo() != null) return;
        isUnderWay = true;
        next(0, stable);
    }

    private void next(int leaf, long stable) {
        Leaves leaves = rows.leaves();
        int at = leaf;
        while (at < Leaves.COUNT && !leaves.isPrunable(at)) at++;
        if (at == Leaves.COUNT) {
            isUnderWay = false;
            done = stable;
        } else {
            prune(at, leaves.from(at), stable);
        }
    }

    private void prune(int leaf, RowKey from, long stable) {
        RowKey to = rows.leaves().from(leaf + 1);
        rows.whenDurable(
                cells -> {
                    Found part = cells.part(from, to, PAGE_ROWS);
                    part.rows().forEach((row, cell) -> {
                        Optional<Cell> left = cell.prune(stable);
                        if (left.isEmpty()) cells.remove(row);
                        else if (!left.get().equals(cell)) cells.put(row, left.get());
                    });
                    return part.end().orElse(to);
                },
                next -> env.schedule(0, () -> {
                    if (next.equals(to)) next(leaf + 1, stable);
                    else prune(leaf, next, stable);
                }),
                _ -> isUnderWay = false);
    }
}
