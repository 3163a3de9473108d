package io.quorate.cli.cluster;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Marks;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSource;
import io.quorate.storage.DataFolder;
import io.quorate.storage.RocksConfig;
import io.quorate.storage.RocksStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The rows of tables without leaders, as stopped nodes have them on disk.
final class StoredTables {
    private static final int PAGE_BYTES = 1 << 20;
    /// See `StoredCells`.
    private static final RowKey MARKS = new RowKey(new byte[] {7, 1});

    private StoredTables() {}

    /// The clients' rows of each node, with all their bytes in hexadecimal.
    ///
    /// Left out is what a node has for itself: its marks, its hints, and its notes of discarded values.
    /// Removals are left out once one replica has forgotten them, because each does so in its own time.
    ///
    /// @param folders the data folders of all replicas
    static List<SortedMap<String, String>> read(List<Path> folders) throws Exception {
        List<SortedMap<Integer, SortedMap<RowKey, byte[]>>> nodes = new ArrayList<>();
        SortedMap<Integer, Long> forgotten = new TreeMap<>();
        for (Path folder : folders) {
            SortedMap<Integer, SortedMap<RowKey, byte[]>> rows = rows(folder);
            rows.forEach((partition, its) -> {
                byte[] marks = its.get(MARKS);
                long stable =
                        marks == null ? 0 : Marks.decode(new ByteSource(marks)).stable();
                forgotten.merge(partition, stable, Math::max);
            });
            nodes.add(rows);
        }
        List<SortedMap<String, String>> all = new ArrayList<>();
        for (var node : nodes) {
            SortedMap<String, String> cells = new TreeMap<>();
            node.forEach((partition, its) -> its.subMap(
                            RowKey.startOf(CellRow.SPACE), RowKey.startOf(CellRow.SPACE + 1))
                    .forEach((row, value) -> Cell.of(value)
                            .prune(forgotten.getOrDefault(partition, 0L))
                            .ifPresent(cell -> cells.put(
                                    PartitionId.of(partition) + " " + hex(row.bytes()), hex(cell.encoded())))));
            all.add(cells);
        }
        return all;
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    /// All rows of a node's partitions without leaders.
    private static SortedMap<Integer, SortedMap<RowKey, byte[]>> rows(Path folder) throws Exception {
        SortedMap<Integer, SortedMap<RowKey, byte[]>> all = new TreeMap<>();
        try (var data = DataFolder.open(folder);
                var store = RocksStore.open(data.rows(), RocksConfig.DEFAULT, Runnable::run)) {
            for (int partition : store.applied().keySet()) {
                if (!PartitionId.of(partition).isLeaderless()) continue;
                OrderedStore.View view = answer(then -> store.open(partition, then));
                all.put(partition, rows(view));
                view.close();
            }
        }
        return all;
    }

    private static SortedMap<RowKey, byte[]> rows(OrderedStore.View view) throws Exception {
        SortedMap<RowKey, byte[]> rows = new TreeMap<>();
        Optional<RowKey> next = Optional.of(RowKey.startOf(0));
        while (next.isPresent()) {
            RowKey from = next.get();
            OrderedStore.Fetched<Page> fetched = answer(then -> view.read(from, PAGE_BYTES, then));
            if (!(fetched instanceof OrderedStore.Fetched.Value<Page>(Page page))) {
                throw new AssertionError(fetched);
            }
            for (Page.Row row : page.rows()) rows.put(row.key(), row.value());
            next = page.next();
        }
        return rows;
    }

    private static <T> T answer(Consumer<Consumer<T>> call) throws Exception {
        var answer = new CompletableFuture<T>();
        call.accept(answer::complete);
        return answer.get(1, TimeUnit.MINUTES);
    }
}
