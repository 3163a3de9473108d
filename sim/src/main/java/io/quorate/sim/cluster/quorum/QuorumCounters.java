package io.quorate.sim.cluster.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.store.RowKey;
import io.quorate.sim.run.Chance;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/// Counters in a table with `conflict=crdt`. An increment that is acknowledged counts once, an uncertain one at most
/// once.
public final class QuorumCounters implements QuorumWork {
    private static final int KEYS = 3;

    /// The increments of a counter so far.
    private static final class Sums {
        long begun;
        long acknowledged;
    }

    private final QuorumTable table;
    private final Chance chance;
    private final List<RowKey> rows = new ArrayList<>();
    private final List<Sums> sums = new ArrayList<>();

    public QuorumCounters(QuorumTable table, Chance chance) {
        this.table = table;
        this.chance = chance;
        for (int i = 0; i < KEYS; i++) {
            rows.add(CellRow.of(("c" + i).getBytes(StandardCharsets.UTF_8), 0, new byte[0]));
            sums.add(new Sums());
        }
    }

    @Override
    public void act(int client, At at, Runnable done) {
        int key = chance.below(KEYS);
        if (chance.oneIn(3)) {
            read(at, key, done);
            return;
        }
        long amount = chance.between(1, 9);
        if (chance.oneIn(2)) add(at, key, amount, done);
        else addAndCount(at, key, amount, done);
    }

    private void add(At at, int key, long amount, Runnable done) {
        sums.get(key).begun += amount;
        table.write(
                at,
                cells -> {
                    at.edits().add(cells, rows.get(key), BigDecimal.valueOf(amount));
                    return true;
                },
                _ -> sums.get(key).acknowledged += amount,
                done);
    }

    /// An increment whose answer is the sum, unless other replicas had another one.
    private void addAndCount(At at, int key, long amount, Runnable done) {
        RowKey row = rows.get(key);
        Sums its = sums.get(key);
        long least = acknowledged(key) + amount;
        its.begun += amount;
        int wanted = Math.max(table.r(), table.w());
        at.replica()
                .change(
                        new TreeSet<>(List.of(row)),
                        cells -> {
                            at.edits().add(cells, row, BigDecimal.valueOf(amount));
                            return Optional.ofNullable(cells.get(row));
                        },
                        wanted,
                        new QuorumTable.Operation<>(table, at, wanted, done) {
                            @Override
                            void succeeded(Optional<Cell> cell) {
                                check(key, cell, least);
                                its.acknowledged += amount;
                            }

                            @Override
                            void differed(Optional<Cell> cell) {
                                its.acknowledged += amount;
                            }
                        });
    }

    /// The increments that every answer from now on must count.
    private long acknowledged(int key) {
        return table.isOverlapping() ? sums.get(key).acknowledged : 0;
    }

    private void read(At at, int key, Runnable done) {
        long least = acknowledged(key);
        table.read(at, rows.get(key), cell -> check(key, cell, least), done);
    }

    private void check(int key, Optional<Cell> cell, long least) {
        long sum = cell.flatMap(counter -> ((Dotted) counter).amount())
                .map(BigDecimal::longValueExact)
                .orElse(0L);
        if (sum < least && !table.mayHaveLost() || sum > sums.get(key).begun) {
            table.run()
                    .violate("a counter is " + sum + ": " + least + " were acknowledged, and " + sums.get(key).begun
                            + " sent");
        }
    }

    @Override
    public void check(SortedMap<RowKey, Cell> all) {
        for (int i = 0; i < KEYS; i++) check(i, Optional.ofNullable(all.get(rows.get(i))), sums.get(i).acknowledged);
    }
}
