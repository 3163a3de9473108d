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

/// Elements on their way to clients that wait for them, at any node.
///
/// A client waits for a new list, and another pushes two elements to it. Once both have their replies, a third takes
/// what is left. Each element must go to exactly one of the two takers. Each delivery has a list of its own, so a
/// request of unknown outcome excuses the loss of those elements only.
public final class Deliveries implements ClusterWorkload {
    /// Only these clients use it: others list the keys of theirs.
    private static final int DATABASE = 10;

    private static final long PAUSE_NANOS_MAX = 1_000_000_000;
    private static final int WAIT_MILLIS_MAX = 1_500;
    /// Longer than most changes of leaders: the reply often comes from the next leader.
    private static final long TIMEOUT_NANOS = 8_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final Partitioning partitioning;
    private final Chance chance;
    private long listCount;

    public Deliveries(ClusterRun<NodeProcess> run, Partitioning partitioning) {
        this.run = run;
        this.partitioning = partitioning;
        chance = run.chance().split();
    }

    /// Begins the next delivery, and goes on as long as the storm lasts.
    @Override
    public void begin() {
        if (!run.isOpen()) return;
        run.after(chance.between(0, PAUSE_NANOS_MAX), this::begin);
        String tag = CommandClients.tagOf(partitioning, chance.below(partitioning.count()));
        var delivery = new Delivery(tag + "delivery:" + ++listCount);
        long millis = chance.between(100, WAIT_MILLIS_MAX);
        ask(delivery::waited, "BLPOP", delivery.key, Double.toString(millis / 1000.0));
        Runnable push = () -> ask(_ -> delivery.goOn(), "RPUSH", delivery.key, "e", "f");
        run.after(chance.between(0, millis * 1_000_000), push);
    }

    private final class Delivery {
        private final String key;
        /// Replies to the waiting and to the pushing client that have not come yet.
        private int missingCount = 2;
        private boolean isDelivered;

        Delivery(String key) {
            this.key = key;
        }

        void waited(Reply reply) {
            isDelivered = reply instanceof Reply.Array;
            goOn();
        }

        void goOn() {
            if (--missingCount == 0) ask(this::check, "LPOP", key, "2");
        }

        private void check(Reply reply) {
            int leftCount = reply instanceof Reply.Array left ? left.elements().size() : 0;
            int count = leftCount + (isDelivered ? 1 : 0);
            if (count > 2) run.violate("an element of " + key + " was taken twice");
            if (count < 2) run.violate("an element of " + key + " is gone, and its waiting client has not got it");
            if (isDelivered) run.count("an element is delivered to a waiting client");
        }
    }

    /// Sends a request on a connection of its own, through any node.
    ///
    /// @param then takes the reply; not called after an error, or if no reply comes
    private void ask(Consumer<Reply> then, String... words) {
        if (!run.isOpen()) return;
        DefaultClient client = reply -> {
            if (!(reply instanceof Reply.Error)) then.accept(reply);
        };
        run.fleet()
                .anyProcess(chance)
                .ifPresent(process -> process.life().after(0, () -> {
                    Connection connection = process.connect(client, Connection.Kind.PLAIN);
                    connection.select(DATABASE);
                    process.life()
                            .after(
                                    TIMEOUT_NANOS,
                                    () -> process.shard(connection).disconnect(connection));
                    process.shard(connection).receive(connection, Exchange.request(words));
                }));
    }
}
