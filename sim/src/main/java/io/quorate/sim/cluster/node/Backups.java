package io.quorate.sim.cluster.node;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.RowSink;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.machine.SimStore;
import io.quorate.sim.run.Chance;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Makes backups into memory, at any node and one at a time.
public final class Backups {
    /// The contents of a backup.
    public static final class Backup {
        public final NavigableMap<RowKey, byte[]> rows = new TreeMap<>();

        /// The number of keys that the last batch has named.
        public long keyCount;
    }

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final long writeNanosMax;

    /// The process that makes a backup; null if none does.
    private @Nullable NodeProcess backingUp;

    /// @param writeNanosMax longest time that a batch takes to be written
    public Backups(ClusterRun<NodeProcess> run, Chance chance, long writeNanosMax) {
        this.run = run;
        this.chance = chance;
        this.writeNanosMax = writeNanosMax;
        run.onEnd(process -> {
            if (process.equals(backingUp)) backingUp = null;
        });
    }

    /// Begins a backup, unless one is under way or the drawn node is down.
    public void make(Consumer<Backup> done, Consumer<OrderedStore.Outcome> failed) {
        NodeProcess process = run.fleet().anyProcess(chance).orElse(null);
        if (backingUp != null || process == null) return;
        backingUp = process;
        var backup = new Backup();
        RowSink sink = (batch, then) -> {
            for (WriteSet writes : batch.writeSets().toList())
                writes.changes().forEach(change -> SimStore.change(backup.rows, change));
            backup.keyCount = batch.mark().keyCount();
            process.life().after(chance.between(0, writeNanosMax), () -> then.accept(new OrderedStore.Outcome.Done()));
        };
        Consumer<OrderedStore.Outcome> ended = outcome -> {
            backingUp = null;
            if (outcome instanceof OrderedStore.Outcome.Done) done.accept(backup);
            else failed.accept(outcome);
        };
        process.life().after(0, () -> process.runtime().backup().make(sink, new Gaps(false), ended));
    }

    /// Lets time pass until no backup is under way.
    public void awaitIdle() {
        run.expect(() -> backingUp == null, "a backup does not end");
    }
}
