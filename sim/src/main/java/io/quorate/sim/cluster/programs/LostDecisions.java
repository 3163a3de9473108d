package io.quorate.sim.cluster.programs;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.shard.request.Request;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.TxnLimits;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OpenConnection;
import io.quorate.sim.program.Program;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// A fault that keeps a node from learning the decision of a transaction that requests of a pipeline share.
final class LostDecisions {
    static final String STRUCK = "a node misses the decision of a shared transaction";

    /// Time after a fault in which there is no other, so that transactions also succeed.
    private static final long REST_NANOS = 10_000_000_000L;

    private record Pipeline(String program, NodeId node, OpenConnection connection) {}

    private final ClusterRun<NodeProcess> run;
    private final List<Pipeline> pipelines = new ArrayList<>();
    private long nextNanos;

    LostDecisions(ClusterRun<NodeProcess> run) {
        this.run = run;
        if (!run.chance().oneIn(3)) run.onStart(process -> process.onWrite(this::written));
    }

    /// Makes a connection of a program a possible victim.
    ///
    /// @return spares the connection again
    Runnable watch(Program program, NodeId node, OpenConnection connection) {
        var pipeline = new Pipeline(program.name(), node, connection);
        pipelines.add(pipeline);
        return () -> pipelines.remove(pipeline);
    }

    private void written(WriteSet writes) {
        if (!puts(writes, row -> TransactionRows.isOne(row) && TransactionRows.kindOf(row) == TransactionRows.DECISION))
            return;
        for (Pipeline each : pipelines) {
            if (!puts(writes, row -> new String(row.bytes(), StandardCharsets.ISO_8859_1).endsWith(each.program())))
                continue;
            each.connection().use(open -> {
                Request request = open.parked();
                if (request != null && request.sharing() != null) strike(each.node());
            });
        }
    }

    private static boolean puts(WriteSet writes, Predicate<RowKey> which) {
        return writes.changes().stream()
                .anyMatch(change -> change instanceof WriteSet.Change.Put put && which.test(put.key()));
    }

    private void strike(NodeId node) {
        if (!run.isOpen() || run.nowNanos() < nextNanos) return;
        long nanos = TxnLimits.PATIENCE_NANOS * 5 / 4;
        nextNanos = run.nowNanos() + nanos + REST_NANOS;
        run.count(STRUCK);
        run.hold(nanos, message -> message.to().equals(node) && message.kind() == MessageKind.TRANSACTIONS.code());
    }
}
