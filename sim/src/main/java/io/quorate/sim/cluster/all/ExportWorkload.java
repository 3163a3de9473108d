package io.quorate.sim.cluster.all;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.RowSink;
import io.quorate.core.command.Reply;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.check.SetHistory;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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
    private final Callers callers;
    private final SetHistory history;
    private BulkRead reading;

    /// The process that makes a backup; null if none does.
    private @Nullable NodeProcess backingUp;

    ExportWorkload(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        history = new SetHistory(TABLE + ":", run::violate);
        reading = new BulkRead();
        run.onEnd(process -> {
            if (process.equals(backingUp)) backingUp = null;
        });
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
        if (edit.isAddition()) callers.ask(client, edit.outcome(), "SET", edit.member(), edit.member());
        else callers.ask(client, edit.outcome(), "DEL", edit.member());
    }

    private String checked(byte[] key, byte[] value) {
        if (!Arrays.equals(key, value)) run.violate(text(key) + " is exported with the value " + text(value));
        return text(key);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public long operationCount() {
        return callers.count();
    }

    @Override
    public void check() {
        callers.awaitIdle();
        var last = new BulkRead();
        while (!last.isComplete && run.isClean()) last.take(callers.insist(last.request()));
        awaitBackup();
        backUp(failure -> run.violate("a backup fails in the calm: " + failure));
        awaitBackup();
    }

    // ---- Bulk reads ----

    /// Asks any node for the next page. After an error the same page is asked for again.
    private void readOn(NodeClient client) {
        if (reading.isComplete) reading = new BulkRead();
        callers.ask(
                client,
                reply -> {
                    if (!(reply instanceof Reply.Error)) reading.take(reply);
                },
                reading.request());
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
        NodeProcess process = run.fleet().anyProcess(chance).orElse(null);
        if (backingUp != null || process == null) return;
        backingUp = process;
        var backup = new Backup(process.life());
        process.life()
                .after(
                        0,
                        () -> process.runtime().backup().make(backup, new Gaps(false), outcome -> {
                            backingUp = null;
                            if (outcome instanceof OrderedStore.Outcome.Done) backup.verify();
                            else failed.accept(outcome);
                        }));
    }

    private void awaitBackup() {
        if (!run.await(() -> backingUp == null, PATIENCE_NANOS)) run.violate("a backup does not end");
    }

    private final class Backup implements RowSink {
        private final Consumer<Collection<String>> check = history.read("a backup");
        private final NavigableMap<RowKey, byte[]> rows = new TreeMap<>();
        private final Life life;
        private long keyCount;

        Backup(Life life) {
            this.life = life;
        }

        @Override
        public void write(OrderedStore.Batch batch, Consumer<OrderedStore.Outcome> then) {
            for (WriteSet writes : batch.writeSets().toList())
                writes.changes().forEach(change -> SimStore.change(rows, change));
            keyCount = batch.mark().keyCount();
            life.after(chance.between(0, WRITE_NANOS_MAX), () -> then.accept(new OrderedStore.Outcome.Done()));
        }

        void verify() {
            run.count(BACKED_UP);
            long headCount = rows.keySet().stream()
                    .filter(row -> row.kind() == RowKey.HEAD_SPACE)
                    .count();
            if (headCount != keyCount) run.violate("a backup has " + headCount + " keys, and counts " + keyCount);
            List<String> keys = new ArrayList<>();
            rows.forEach((row, value) -> {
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
}
