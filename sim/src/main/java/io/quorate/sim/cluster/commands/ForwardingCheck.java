package io.quorate.sim.cluster.commands;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.User;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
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
                    run.runUntil(run.nowNanos() + RETRY_NANOS);
                }
            }
        }
    }

    private boolean succeeds(NodeId node, int partition) {
        String key = CommandClients.tagOf(partitioning, partition) + "pipeline:" + run.nowNanos();
        var client = new Collector(new ArrayList<>());
        run.fleet()
                .process(node)
                .ifPresent(process -> process.life().after(0, () -> {
                    Connection connection = process.shard().connect(client, Connection.Kind.PLAIN);
                    for (int i = 0; i < REQUESTS; i++) {
                        process.shard().receive(connection, new byte[][] {
                            "INCR".getBytes(StandardCharsets.UTF_8), key.getBytes(StandardCharsets.UTF_8)
                        });
                    }
                }));
        List<Reply> replies = client.replies();
        if (!run.await(() -> replies.size() == REQUESTS, REQUESTS * RETRY_NANOS)
                || replies.stream().anyMatch(reply -> reply instanceof Reply.Error)) return false;
        for (int i = 0; i < REQUESTS; i++) {
            if (Replies.number(replies.get(i)) != i + 1) run.violate("a pipeline of increments is answered " + replies);
        }
        return true;
    }

    private record Collector(List<Reply> replies) implements Client {
        @Override
        public void reply(Reply reply) {
            replies.add(reply);
        }

        @Override
        public User user() {
            return User.DEFAULT;
        }
    }
}
