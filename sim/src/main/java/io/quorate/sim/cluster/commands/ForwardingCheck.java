package io.quorate.sim.cluster.commands;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;

/// The check that every node carries out a pipeline for every partition, whole and in order, once the faults are over.
/// Other clients accept errors, so they would miss a link that is stuck for good.
record ForwardingCheck(ClusterRun<NodeProcess> run, Partitioning partitioning) {
    private static final int REQUESTS = 40;
    private static final long RETRY_NANOS = 500_000_000;

    void check() {
        long until = run.nowNanos() + ClusterWorkload.PATIENCE_NANOS;
        for (NodeId node : run.fleet().ids()) {
            for (int partition = 0; partition < partitioning.count(); partition++) {
                while (run.isClean() && !succeeds(node, partition)) {
                    if (run.nowNanos() > until)
                        run.violate(node + " does not reach partition " + partition + " in the calm");
                    run.pass(RETRY_NANOS);
                }
            }
        }
    }

    /// A narrow link carries only a part of the pipeline within a short patience. The refused rest is sent again, for
    /// as long as each round gets further.
    private boolean succeeds(NodeId node, int partition) {
        String key = CommandClients.tagOf(partitioning, partition) + "pipeline:" + run.nowNanos();
        for (int done = 0; done < REQUESTS; ) {
            int before = done;
            List<Reply> replies = increment(node, key, REQUESTS - done);
            for (Reply reply : replies) {
                if (reply instanceof Reply.Error(String text)) {
                    if (!text.startsWith("TRYAGAIN")) return false;
                } else if (Replies.number(reply) != ++done) {
                    run.violate("after " + before + " increments, a pipeline of them is answered " + replies);
                }
            }
            if (done == before) return false;
        }
        return true;
    }

    /// The replies to a pipeline of increments; none unless all come in time.
    private List<Reply> increment(NodeId node, String key, int count) {
        List<Reply> replies = new ArrayList<>();
        DefaultClient client = replies::add;
        run.fleet()
                .process(node)
                .ifPresent(process -> process.life().after(0, () -> {
                    Connection connection = process.connect(client, Connection.Kind.PLAIN);
                    for (int i = 0; i < count; i++) {
                        process.shard(connection).receive(connection, Exchange.request("INCR", key));
                    }
                }));
        return run.await(() -> replies.size() == count, REQUESTS * RETRY_NANOS) ? replies : List.of();
    }
}
