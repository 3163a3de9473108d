package io.quorate.sim.cluster.commands;

import io.quorate.core.command.Reply;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Workers that leave while they wait for a job, each for a list of its own. A job that is pushed after the worker's
/// node has seen it leave must stay in the list.
public final class LeavingWorkers implements ClusterWorkload {
    /// Only these clients use it: others list the keys of theirs.
    private static final int DATABASE = 12;

    private static final long PAUSE_NANOS_MAX = 4_000_000_000L;
    /// Often the request of a hasty worker is still on its way when the worker leaves.
    private static final long HASTY_NANOS_MAX = 2_000_000;

    private static final long PATIENT_NANOS_MAX = 1_000_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final String tag;
    private int listCount;

    public LeavingWorkers(ClusterRun<NodeProcess> run, Partitioning partitioning) {
        this.run = run;
        chance = run.chance().split();
        tag = CommandClients.tagOf(partitioning, chance.below(partitioning.count()));
    }

    @Override
    public void begin() {
        run.repeat(() -> chance.between(0, PAUSE_NANOS_MAX), () -> waitAndLeave(tag + "left" + ++listCount));
    }

    private void waitAndLeave(String list) {
        long nanos = chance.between(1, chance.oneIn(3) ? HASTY_NANOS_MAX : PATIENT_NANOS_MAX);
        onAnyNode(process -> {
            Connection worker = send(process, _ -> {}, "BRPOP", list, "0");
            process.life().after(nanos, () -> {
                if (worker.lacksData() && chance.oneIn(2)) closeSendingSide(process, worker);
                else process.shard(worker).disconnect(worker);
                push(list);
            });
        });
    }

    /// The server disconnects a waiting client soon after that. A request that has not waited yet would be answered.
    private void closeSendingSide(NodeProcess process, Connection worker) {
        process.shard(worker).leaves(worker);
        process.life()
                .after(
                        chance.between(0, 5 * HASTY_NANOS_MAX),
                        () -> process.shard(worker).disconnect(worker));
    }

    private void push(String list) {
        Consumer<Reply> check = length -> {
            if (length.equals(Reply.integer(0))) run.violate("a worker that had left took the job in " + list);
        };
        Consumer<Reply> pushed = reply -> {
            if (!reply.equals(Reply.integer(1))) return;
            run.after(chance.between(1, PATIENT_NANOS_MAX), () -> askAnyNode(check, "LLEN", list));
        };
        askAnyNode(pushed, "LPUSH", list, "job");
    }

    private void askAnyNode(Consumer<Reply> then, String... words) {
        if (run.isOpen()) onAnyNode(process -> send(process, then, words));
    }

    private void onAnyNode(Consumer<NodeProcess> task) {
        run.fleet().anyProcess(chance).ifPresent(process -> process.life().after(0, () -> task.accept(process)));
    }

    /// Sends one request on a connection of its own, which ends after the reply.
    private static Connection send(NodeProcess process, Consumer<Reply> then, String... words) {
        var client = new DefaultClient() {
            private @Nullable Connection connection;

            @Override
            public void reply(Reply reply) {
                process.life().after(0, () -> {
                    if (connection != null) process.shard(connection).disconnect(connection);
                });
                then.accept(reply);
            }

            @Override
            public void drop() {
                if (connection != null) process.shard(connection).disconnect(connection);
            }
        };
        Connection connection = process.connect(client, Connection.Kind.PLAIN);
        client.connection = connection;
        connection.select(DATABASE);
        process.shard(connection).receive(connection, Exchange.request(words));
        return connection;
    }
}
