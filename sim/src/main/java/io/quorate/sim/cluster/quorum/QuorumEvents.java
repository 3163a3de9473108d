package io.quorate.sim.cluster.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.ClosedTime;
import io.quorate.core.quorum.Found;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.store.RowKey;
import io.quorate.core.time.HybridTime;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Chance;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Events in a table with `conflict=lww`, each in a row of its own, and times that are closed meanwhile.
///
/// Once a time is closed, a read of a single replica must find exactly those events up to it that are there at the end.
public final class QuorumEvents implements QuorumWork {
    private static final int ROWS_MAX = 10_000;
    private static final int TRIES_MAX = 30;
    private static final long TRY_NANOS = 3_000_000_000L;

    /// A read that began after a time was closed.
    ///
    /// @param events those that are stamped at or below the time
    private record Seen(NodeId node, long time, Set<RowKey> events) {}

    private final QuorumTable table;
    private final Chance chance;
    private final List<Seen> seen = new ArrayList<>();
    private long operationCount;

    /// The highest time that a replica has named as closed.
    private long closedTime;

    /// The last answer.
    private @Nullable ClosedTime last;

    public QuorumEvents(QuorumTable table, Chance chance) {
        this.table = table;
        this.chance = chance;
    }

    @Override
    public void act(int client, At at, Runnable done) {
        operationCount++;
        if (client == 0) at.replica().close(closed -> take(closed, done));
        else if (client == 1) read(at, done);
        else if (chance.oneIn(4)) write(at, done);
        else done.run();
    }

    private void write(At at, Runnable done) {
        byte[] key = ("e" + operationCount).getBytes(StandardCharsets.UTF_8);
        RowKey row = CellRow.of(key, 0, new byte[0]);
        // Whether an event was acknowledged says nothing about its time.
        table.write(
                at,
                cells -> {
                    at.edits().set(cells, row, key, 0);
                    return true;
                },
                _ -> {},
                done);
    }

    private void take(ClosedTime closed, Runnable done) {
        closedTime = Math.max(closedTime, closed.time());
        last = closed;
        table.run()
                .count(
                        closed.whyStill().isEmpty()
                                ? "a time is closed without a leader"
                                : "a watermark stands still without a leader");
        done.run();
    }

    private void read(At at, Runnable done) {
        long time = closedTime;
        Consumer<Found> then = found -> {
            if (found.end().isEmpty()) seen.add(new Seen(at.node(), time, upTo(time, found.rows())));
        };
        at.replica().read(CellRow.startOf(0), CellRow.startOf(HashSlot.COUNT), ROWS_MAX, 1, new LocalRead(then, done));
    }

    private void closeInTheCalm() {
        ClusterRun<QuorumProcess> run = table.run();
        long before = closedTime;
        List<QuorumReplica> replicas = run.fleet()
                .processes()
                .flatMap(process -> process.replica().stream())
                .toList();
        for (int i = 0; i < TRIES_MAX && closedTime == before; i++) {
            replicas.get(i % replicas.size()).close(closed -> take(closed, () -> {}));
            run.pass(TRY_NANOS);
        }
        if (closedTime == before) run.violate("no time is closed in the calm: " + last);
    }

    private static Set<RowKey> upTo(long time, SortedMap<RowKey, Cell> rows) {
        Set<RowKey> events = new TreeSet<>();
        rows.forEach((row, cell) -> {
            if (cell.newest().time() <= time) events.add(row);
        });
        return events;
    }

    @Override
    public void check(SortedMap<RowKey, Cell> rows) {
        closeInTheCalm();
        for (Seen read : seen) {
            Set<RowKey> all = upTo(read.time(), rows);
            if (all.equals(read.events())) continue;
            table.run()
                    .violate("up to the closed time " + HybridTime.toString(read.time()) + ", " + read.node() + " had "
                            + read.events().size() + " events, and there are " + all.size() + " at the end");
            return;
        }
    }
}
