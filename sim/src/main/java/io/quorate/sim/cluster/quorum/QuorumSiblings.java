package io.quorate.sim.cluster.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Context;
import io.quorate.core.merge.Dotted;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.store.RowKey;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Values in a table with `conflict=siblings`. A write replaces exactly the values that its client has read.
public final class QuorumSiblings implements QuorumWork {
    private static final int KEYS = 3;

    /// A value that was written.
    private static final class Written {
        final SortedSet<String> seen;
        boolean isAcknowledged;

        Written(SortedSet<String> seen) {
            this.seen = seen;
        }
    }

    private final QuorumTable table;
    private final Chance chance;
    private final List<RowKey> rows = new ArrayList<>();
    private final List<SortedMap<String, Written>> written = new ArrayList<>();
    private long operationCount;

    public QuorumSiblings(QuorumTable table, Chance chance) {
        this.table = table;
        this.chance = chance;
        for (int i = 0; i < KEYS; i++) {
            rows.add(CellRow.of(("s" + i).getBytes(StandardCharsets.UTF_8), 0, new byte[0]));
            written.add(new TreeMap<>());
        }
    }

    @Override
    public void act(int client, At at, Runnable done) {
        int key = chance.below(KEYS);
        String value = "v" + ++operationCount;
        boolean[] isRead = {false};
        Consumer<Optional<Cell>> then = cell -> {
            isRead[0] = true;
            write(at, key, value, cell.map(Dotted.class::cast).orElse(Dotted.EMPTY), done);
        };
        table.read(at, rows.get(key), then, () -> {
            if (!isRead[0]) done.run();
        });
    }

    private void write(At at, int key, String value, Dotted shown, Runnable done) {
        Context context = shown.context();
        var write = new Written(texts(shown));
        written.get(key).put(value, write);
        table.write(
                at,
                cells -> {
                    at.edits().replace(cells, rows.get(key), value.getBytes(StandardCharsets.UTF_8), 0, context);
                    return true;
                },
                _ -> write.isAcknowledged = true,
                done);
    }

    private static SortedSet<String> texts(Dotted cell) {
        SortedSet<String> texts = new TreeSet<>();
        for (byte[] value : cell.values()) texts.add(new String(value, StandardCharsets.UTF_8));
        return texts;
    }

    @Override
    public void check(SortedMap<RowKey, Cell> all) {
        for (int i = 0; i < KEYS; i++) {
            Cell cell = all.get(rows.get(i));
            SortedSet<String> live = cell == null ? new TreeSet<>() : texts((Dotted) cell);
            Optional<String> wrong = explain(written.get(i), live);
            if (wrong.isPresent() && !table.mayHaveLost()) table.run().violate("Q1: " + wrong.get());
        }
    }

    private static Optional<String> explain(SortedMap<String, Written> writes, SortedSet<String> live) {
        SortedSet<String> replaced = new TreeSet<>();
        SortedSet<String> maybeReplaced = new TreeSet<>();
        for (Written write : writes.values()) (write.isAcknowledged ? replaced : maybeReplaced).addAll(write.seen);
        for (String value : live) {
            if (!writes.containsKey(value)) return Optional.of("nobody has written the sibling " + value);
            if (replaced.contains(value)) return Optional.of("the sibling " + value + " was replaced, and is back");
        }
        for (var write : writes.entrySet()) {
            String value = write.getKey();
            boolean mustBeLive =
                    write.getValue().isAcknowledged && !replaced.contains(value) && !maybeReplaced.contains(value);
            if (mustBeLive && !live.contains(value)) return Optional.of("the sibling " + value + " was dropped");
        }
        return Optional.empty();
    }
}
