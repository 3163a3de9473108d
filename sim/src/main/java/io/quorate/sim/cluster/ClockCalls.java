package io.quorate.sim.cluster;

import io.quorate.core.command.Reply;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The clients of a [ClockCluster] as connections: each thinks, sends one request to any node, and thinks again.
final class ClockCalls {
    /// Stands for a reply that has not come.
    private static final Reply SILENCE = Reply.error("UNCERTAIN no reply");

    private static final long TIMEOUT_NANOS = 1_500_000_000;

    private final ClusterRun<TableProcess> run;
    private final Chance chance;
    private final List<TableClient> clients = new ArrayList<>();
    private long count;

    ClockCalls(ClusterRun<TableProcess> run) {
        this.run = run;
        chance = run.chance().split();
    }

    /// Adds a client that acts again and again while the storm lasts, but never while it waits for a reply.
    void repeat(long thinkNanosMax, Consumer<TableClient> act) {
        var client = new TableClient(run);
        clients.add(client);
        repeat(client, thinkNanosMax, act);
    }

    private void repeat(TableClient client, long thinkNanosMax, Consumer<TableClient> act) {
        run.after(chance.between(1, thinkNanosMax), () -> {
            if (!run.isOpen()) return;
            if (!client.isWaiting()) act.accept(client);
            repeat(client, thinkNanosMax, act);
        });
    }

    /// @param then takes the reply: `-UNCERTAIN` if none comes, `-CLUSTERDOWN` if the node is down
    void ask(TableClient client, Consumer<Reply> then, String... words) {
        String about = "node " + chance.below(8);
        if (client.ask(about, TIMEOUT_NANOS, reply -> then.accept(reply.orElse(SILENCE)), words)) count++;
        else then.accept(Reply.error("CLUSTERDOWN the node is down"));
    }

    static boolean isError(Reply reply, String start) {
        return reply instanceof Reply.Error(String text) && text.startsWith(start);
    }

    long count() {
        return count;
    }

    boolean isIdle() {
        return clients.stream().noneMatch(TableClient::isWaiting);
    }

    /// A process has ended, and its connections with it.
    void ended(TableProcess process) {
        clients.forEach(client -> client.ended(process));
    }
}
