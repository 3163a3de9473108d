package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.check.SetHistory;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Backups;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/// Bulk reads and backups of a table whose keys come and go. Both must have each key once that was acknowledged before
/// they began, and no deleted one. The value of a key is its name.

final class ExportWorkload implements ClusterWorkload {
    static final String READ = "a bulk read is complete";
    static final String BACKED_UP = "a backup is complete";

    private static final String TABLE = "export";
    private static final List<String> OPTIONS =
            List.of("n=3", "n=3", "partition=one", "replication=quorum r=2 w=2 durability=fsync conflict=lww");
    private static final long THINK_NANOS_MAX = 400_000_000;
    private static final long BACKUP_PAUSE_NANOS_MAX = 10_000_000_000L;
    private static final long WRITE_NANOS_MAX = 5_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Backups backups;
    private final Callers callers;
    private final SetHistory history;
    private BulkRead reading;

    ExportWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        history = new SetHistory(TABLE + ":", run::violate);
        reading = new BulkRead();
        backups = new Backups(run, chance, WRITE_NANOS_MAX);
        run.countOperations(callers::count);
    }

    @Override
    public void begin() {
        callers.create(TABLE + " " + chance.oneOf(OPTIONS), () -> {
            callers.repeat(THINK_NANOS_MAX, this::write);
            callers.repeat(THINK_NANOS_MAX, this::readOn);
            callers.repeat(BACKUP_PAUSE_NANOS_MAX, _ -> backUp(_ -> {}));
        });
    }

    private void write(NodeClient client) {
        SetHistory.Edit edit = history.next(chance);
        if (edit.isAddition()) callers.ask(client, "SET " + edit.member() + " " + edit.member(), edit.outcome());
        else callers.ask(client, "DEL " + edit.member(), edit.outcome());
    }

    private String checked(byte[] key, byte[] value) {
        if (!Arrays.equals(key, value)) run.violate(text(key) + " is exported with the value " + text(value));
        return text(key);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void check() {
        callers.awaitIdle();
        var last = new BulkRead();
        while (!last.isComplete && run.isClean()) last.take(callers.insist(last.request()));
        backups.awaitIdle();
        backUp(failure -> run.violate("a backup fails in the calm: " + failure));
        backups.awaitIdle();
    }

    // ---- Bulk reads ----

    /// Asks any node for the next page. After an error the same page is asked for again.
    private void readOn(NodeClient client) {
        if (reading.isComplete) reading = new BulkRead();
        callers.askWords(client, List.of(reading.request()), reply -> {
            if (!(reply instanceof Reply.Error)) reading.take(reply);
        });
    }

    private final class BulkRead {
        private final Consumer<Collection<String>> check = history.read("a bulk read");
        private final List<String> keys = new ArrayList<>();

        /// The tokens of the partitions that are yet to be read.
        private final ArrayDeque<String> tokens = new ArrayDeque<>();

        private String cursor = "0";
        private boolean isComplete;

        String[] request() {
            if (tokens.isEmpty()) return new String[] {"BULK", "PLAN", "TABLE", TABLE};
            return new String[] {"BULK", "READ", tokens.element(), cursor, "COUNT", "" + chance.between(1, 50)};
        }

        void take(Reply reply) {
            List<Reply> parts = Replies.elements(reply);
            if (tokens.isEmpty()) {
                for (Reply partition : parts)
                    tokens.add(Replies.toString(Replies.elements(partition).getLast()));
                return;
            }
            var rows = new ByteSource(Replies.toString(parts.get(1)).getBytes(StandardCharsets.ISO_8859_1));
            while (rows.remaining() > 0) {
                rows.getByte(); // the type: a string
                keys.add(checked(rows.getSized(), rows.getSized()));
            }
            cursor = Replies.toString(parts.getFirst());
            if (cursor.equals("0")) tokens.remove();
            if (!tokens.isEmpty()) return;
            isComplete = true;
            run.count(READ);
            check.accept(keys);
        }
    }

    // ---- Backups ----

    private void backUp(Consumer<OrderedStore.Outcome> failed) {
        Consumer<Collection<String>> check = history.read("a backup");
        backups.make(backup -> verify(backup, check), failed);
    }

    private void verify(Backups.Backup backup, Consumer<Collection<String>> check) {
        run.count(BACKED_UP);
        long headCount = backup.rows.keySet().stream()
                .filter(row -> row.kind() == RowKey.HEAD_SPACE)
                .count();
        if (headCount != backup.keyCount)
            run.violate("a backup has " + headCount + " keys, and counts " + backup.keyCount);
        List<String> keys = new ArrayList<>();
        backup.rows.forEach((row, value) -> {
            if (row.kind() == RowKey.HEAD_SPACE && isOwn(Key.ofHead(row).bytes())) {
                keys.add(checked(Key.ofHead(row).bytes(), Head.decode(value).value()));
            } else if (row.kind() == CellRow.SPACE && isOwn(CellRow.keyOf(row))) {
                ((Latest) Cell.of(value)).value().ifPresent(its -> keys.add(checked(CellRow.keyOf(row), its)));
            }
        });
        check.accept(keys);
    }

    private static boolean isOwn(byte[] key) {
        return text(key).startsWith(TABLE + ":");
    }
}
