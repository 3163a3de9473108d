package io.quorate.sim.cluster.clocks;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.PartitionTimes;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;
import java.util.List;

/// Watches the time of all partitions, with leaders and without, while clocks go wrong.
///
/// In the storm one machine's clock is wrong again and again, also when its node starts: no partition's time may run
/// ahead. In the calm two clocks jump for some seconds, which must do no more. Then all clocks jump, which every node
/// must follow; they are set right, and a rewind must bring all partitions back.
final class OutvotedClock {
    static final String STARTS = "a node starts with a clock that is a day ahead";
    static final String REWOUND = "the time is rewound";

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final long DAY_MILLIS = 86_400_000;
    private static final long DAY_NANOS = DAY_MILLIS * 1_000_000;

    /// More than right clocks differ.
    private static final long ALLOWED_MILLIS = 2_000;

    private static final long LOOK_NANOS = 50_000_000;
    private static final long PATIENCE_NANOS = 30 * SECOND_NANOS;
    private static final List<String> KEYS = List.of("a", "b", "loose:a", "loose:b");

    private final ClusterRun<NodeProcess> run;
    private final Callers calls;
    private final Chance chance;
    private boolean isCreated;
    private boolean isWatching = true;

    OutvotedClock(ClusterRun<NodeProcess> run, Callers calls) {
        this.run = run;
        this.calls = calls;
        chance = run.chance().split();
    }

    void begin() {
        calls.repeat(SECOND_NANOS / 10, this::work);
        fail(chance.oneOf(nodes()));
        watch();
    }

    private List<SimNode<NodeProcess>> nodes() {
        return run.fleet().nodes();
    }

    private void work(NodeClient client) {
        String key = chance.oneOf(KEYS);
        if (!isCreated) create(client);
        else if (chance.oneIn(3)) calls.ask(client, "AT eventual GET " + key, _ -> {});
        else if (chance.oneIn(4)) calls.ask(client, "DEL " + key, _ -> {});
        else calls.ask(client, "SET " + key + " v PX 500", _ -> {});
    }

    private void create(NodeClient client) {
        calls.ask(
                client,
                "TABLE CREATE loose replication=quorum r=2 w=2 conflict=lww",
                reply -> isCreated |= reply.equals(Reply.OK) || reply.toString().contains("already"));
    }

    // ---- The storm ----

    private void fail(SimNode<NodeProcess> node) {
        run.after(chance.between(SECOND_NANOS, 6 * SECOND_NANOS), () -> {
            node.clocks().setWall();
            if (!run.isOpen()) return;
            boolean isAhead = !chance.oneIn(4);
            if (!chance.oneIn(4)) node.clocks().jump(isAhead ? DAY_NANOS : -DAY_NANOS);
            if (node.isUp() && isAhead(node.clocks()) && chance.oneIn(2)) {
                run.count(STARTS);
                node.kill();
                run.startLater(node);
            }
            fail(node);
        });
    }

    private static boolean isAhead(SimClocks clocks) {
        return clocks.wallMicros() / 1_000 - clocks.trueMillis() > ALLOWED_MILLIS;
    }

    private void watch() {
        if (!isWatching) return;
        for (SimNode<NodeProcess> node : nodes()) {
            if (!node.isUp()) continue;
            long lead = leadMillis(node);
            if (lead > 0) run.violate("the time of a partition on " + node.id() + " is " + lead + " ms ahead");
        }
        run.after(LOOK_NANOS, this::watch);
    }

    /// How far the partitions of a node are ahead of the true time; 0 if that is allowed.
    private static long leadMillis(SimNode<NodeProcess> node) {
        return node.process().stream()
                .flatMap(process -> process.shards().stream())
                .map(its -> its.shard().times().lead(node.clocks().trueMillis(), ALLOWED_MILLIS))
                .mapToLong(PartitionTimes.Lead::millis)
                .max()
                .orElse(0L);
    }

    // ---- The calm ----

    void finish() {
        nodes().forEach(node -> node.clocks().setWall());
        pass(15); // the end of all pauses, and of a wait for a step
        nodes().stream().skip(1).forEach(node -> node.clocks().jump(DAY_NANOS));
        pass(5);
        nodes().forEach(node -> node.clocks().setWall());
        pass(1);
        isWatching = false;

        nodes().forEach(node -> node.clocks().jump(DAY_NANOS));
        pass(2);
        expectExpiry("after all clocks were set ahead");
        long token = token();

        nodes().forEach(node -> node.clocks().setWall());
        pass(2);
        if (nodes().stream().allMatch(node -> leadMillis(node) == 0)) run.violate("no partition is ahead");
        rewind();
        expectExpiry("after a rewind");
        if (token() <= token) run.violate("a fencing token after a rewind is not above " + token);
    }

    private void rewind() {
        chance.oneOf(nodes()).process().orElseThrow().rewind(() -> run.count(REWOUND));
        if (!run.await(() -> nodes().stream().allMatch(node -> leadMillis(node) == 0), PATIENCE_NANOS)) {
            run.violate("a partition is still ahead after a rewind");
        }
    }

    /// Checks that deadlines count by the clocks, which all agree.
    private void expectExpiry(String when) {
        for (String key : KEYS) {
            long nowMillis = nodes().getFirst().clocks().wallMicros() / 1_000;
            calls.insist("SET", key + ":stays", "v", "PXAT", Long.toString(nowMillis + 3_600_000));
            calls.insist("SET", key, "v", "PXAT", Long.toString(nowMillis + 1_000));
            calls.insist("SET", key + ":goes", "v", "PX", "1000");
        }
        pass(3);
        for (String key : KEYS) {
            if (calls.insist("GET", key + ":stays").equals(Reply.NULL)) run.violate(key + " has expired early " + when);
            boolean isGone = calls.insist("GET", key).equals(Reply.NULL)
                    && calls.insist("GET", key + ":goes").equals(Reply.NULL);
            if (!isGone) run.violate(key + " does not expire " + when);
        }
    }

    /// The token of a lock that has no row yet.
    private long token() {
        while (run.isClean()) {
            if (calls.insist("LOCK", "{job}" + run.nowNanos(), "1") instanceof Reply.Int(long token)) return token;
        }
        return 0;
    }

    private void pass(int seconds) {
        run.pass(seconds * SECOND_NANOS);
    }
}
