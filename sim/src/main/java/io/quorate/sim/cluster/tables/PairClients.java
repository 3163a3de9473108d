package io.quorate.sim.cluster.tables;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Clients that set, delete and read two keys of different slots in one transaction. That is possible where one
/// partition has both keys: in tables with `partition=one`. Nobody writes one key alone, so both are always equal.
final class PairClients {
    private static final long TIMEOUT_NANOS = 1_500_000_000;

    /// Two keys. If they belong to two tables, one may be deleted with its table.
    private record Pair(String one, String other, boolean isOfOneTable) {}

    private static final List<Pair> PAIRS = List.of(
            new Pair("a:pair", "a:other", true),
            new Pair("b:pair", "b:other", true),
            new Pair("a:shared", "b:also-shared", false));

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final List<NodeClient> clients = new ArrayList<>();
    private final long thinkNanosMax;
    private long lastValue;

    PairClients(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        thinkNanosMax = chance.between(40_000_000, 300_000_000);
        for (int i = 0; i < 2; i++) clients.add(new NodeClient(run));
    }

    void begin() {
        for (NodeClient client : clients) run.after(chance.between(0, 3_000_000_000L), () -> use(client));
    }

    Stream<NodeClient> all() {
        return clients.stream();
    }

    private void use(NodeClient client) {
        if (!run.isOpen()) return;
        if (!client.isWaiting()) ask(client, chance.oneOf(PAIRS));
        run.after(chance.between(1, thinkNanosMax), () -> use(client));
    }

    /// Deletes as often as it writes, so that tables are empty often enough to be dropped.
    private void ask(NodeClient client, Pair pair) {
        String value = "p" + ++lastValue;
        switch (chance.below(4)) {
            case 0 -> ask(client, pair, "SET", " " + value);
            case 1 -> ask(client, pair, "DEL", "");
            default -> ask(client, pair, "GET", "");
        }
    }

    /// @param tail the words behind each key, each after a blank
    private void ask(NodeClient client, Pair pair, String command, String tail) {
        String both = command + " " + pair.one() + tail + "; " + command + " " + pair.other() + tail;
        client.ask(
                pair.one(),
                TIMEOUT_NANOS,
                "MULTI; " + both + "; EXEC",
                reply -> reply.ifPresent(its -> answered(pair, command, its)));
    }

    private void answered(Pair pair, String command, Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> both))) return; // refused: the keys lie in two partitions
        run.count(pair.isOfOneTable() ? "a transaction over two slots" : "a transaction over two tables");
        if (!command.equals("GET")) return;
        Optional<String> one = Replies.value(both.getFirst());
        Optional<String> other = Replies.value(both.getLast());
        boolean mayDiffer = !pair.isOfOneTable() && (one.isEmpty() || other.isEmpty());
        if (!mayDiffer && !one.equals(other)) {
            run.violate("half of a transaction: " + pair.one() + " is " + one + ", " + pair.other() + " is " + other);
        }
    }
}
