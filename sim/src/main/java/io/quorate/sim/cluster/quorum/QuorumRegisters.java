package io.quorate.sim.cluster.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Discard;
import io.quorate.core.store.RowKey;
import io.quorate.sim.cluster.check.QuorumHistory;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// Registers in a table with `conflict=lww`: values are set, deleted and read.
public final class QuorumRegisters implements QuorumWork {
    private static final int KEYS = 4;

    private final QuorumTable table;
    private final Chance chance;
    private final List<RowKey> rows = new ArrayList<>();
    private final List<QuorumHistory> histories = new ArrayList<>();
    private final QuorumDiscards discards;
    private long lastValue;

    public QuorumRegisters(QuorumTable table, Chance chance) {
        this.table = table;
        discards = new QuorumDiscards(table);
        this.chance = chance;
        for (int i = 0; i < KEYS; i++) {
            rows.add(CellRow.of(("r" + i).getBytes(StandardCharsets.UTF_8), 0, new byte[0]));
            histories.add(new QuorumHistory());
        }
    }

    @Override
    public void act(int client, At at, Runnable done) {
        int key = chance.below(KEYS);
        if (chance.oneIn(2)) read(at, key, done);
        else write(at, key, chance.oneIn(5) ? Optional.empty() : Optional.of("v" + ++lastValue), done);
    }

    private void write(At at, int key, Optional<String> value, Runnable done) {
        RowKey row = rows.get(key);
        QuorumHistory.Write write = histories.get(key).write(value, table.run().nowNanos());
        Stamp[] origin = new Stamp[1];
        table.write(
                at,
                cells -> {
                    discards.replaces(cells, row);
                    if (value.isPresent()) {
                        at.edits().set(cells, row, value.get().getBytes(StandardCharsets.UTF_8), 0);
                    } else {
                        at.edits().delete(cells, row);
                    }
                    if (cells.get(row) instanceof Latest mine) origin[0] = mine.origin();
                    value.ifPresent(text -> discards.wrote(origin[0], row, text));
                    return true;
                },
                _ -> {
                    QuorumHistory.acknowledged(write, table.run().nowNanos());
                    discards.acknowledged(origin[0], row, at.replica());
                },
                done);
    }

    private void read(At at, int key, Runnable done) {
        long began = table.run().nowNanos();
        table.read(at, rows.get(key), cell -> check(key, cell, began), done);
    }

    private void check(int key, Optional<Cell> cell, long beganNanos) {
        boolean isPromised = table.isOverlapping() && table.isWriteOverlapping() && !table.mayHaveLost();
        if (!isPromised) return;
        histories
                .get(key)
                .read(text(cell), beganNanos, table.run().nowNanos(), 2 * table.r() > table.n())
                .ifPresent(wrong -> table.run().violate("Q2, Q6: " + wrong));
    }

    private static Optional<String> text(Optional<Cell> cell) {
        return cell.flatMap(latest -> ((Latest) latest).value())
                .map(value -> new String(value, StandardCharsets.UTF_8));
    }

    @Override
    public void check(SortedMap<RowKey, Cell> all) {
        for (int i = 0; i < KEYS; i++)
            check(i, Optional.ofNullable(all.get(rows.get(i))), table.run().nowNanos());
    }

    @Override
    public void checkDiscards(SortedMap<RowKey, Cell> last, List<Discard> noted, boolean isWhole) {
        discards.check(last, noted, isWhole);
    }
}
