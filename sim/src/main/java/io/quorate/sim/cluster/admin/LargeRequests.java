package io.quorate.sim.cluster.admin;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.route.RouteConfig;
import io.quorate.sim.cluster.check.SetHistory;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.fault.WireMessage;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Requests and replies around the tiny limits of [#ROUTE], sent to any node. Checked:
///
/// - A refused write leaves no key, and an acknowledged one leaves its whole value.
/// - A reply is complete, or an error.
/// - A transaction after `UNWATCH` is not aborted.
final class LargeRequests implements ClusterWorkload {
    static final String TOO_LONG = "a request is too long to forward";

    private static final int MESSAGE_BYTES_MAX = 1_500;

    /// Limits that the requests exceed, alone or together.
    static final RouteConfig ROUTE = new RouteConfig(
            Duration.ofSeconds(1),
            Duration.ofSeconds(3),
            Duration.ofSeconds(1),
            Duration.ofMillis(500),
            MESSAGE_BYTES_MAX,
            MESSAGE_BYTES_MAX,
            MESSAGE_BYTES_MAX);

    private static final String PREFIX = "large";
    private static final long THINK_NANOS_MAX = 1_500_000_000;
    private static final long TIMEOUT_NANOS = 4_000_000_000L;
    private static final int BURST_COUNT = 3;
    private static final int PILE_COUNT = 24;
    private static final long UNHEARD_NANOS = 900_000_000;

    private final ClusterRun<NodeProcess> run;
    private final Callers callers;
    private final Chance chance;
    private final SetHistory keys;
    private final Map<String, String> values = new TreeMap<>();

    LargeRequests(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        callers = new Callers(run);
        keys = new SetHistory(PREFIX, run::violate);
    }

    @Override
    public void begin() {
        callers.repeat(THINK_NANOS_MAX, _ -> {
            switch (chance.below(4)) {
                case 0 -> {
                    for (int i = 0; i < BURST_COUNT; i++) write();
                }
                case 1 -> {
                    if (!keys.present().isEmpty()) read(chance.oneOf(keys.present()));
                }
                case 2 -> {
                    if (!keys.present().isEmpty()) readUnheard();
                }
                default -> unwatch();
            }
        });
    }

    private void write() {
        SetHistory.Edit edit = keys.add();
        String value = "v".repeat(1 + chance.below(MESSAGE_BYTES_MAX * 4 / 3));
        values.put(edit.member(), value);
        call("SET " + edit.member() + " " + value, reply -> {
            if (Callers.isError(reply, "ERR nothing was done: the request takes")) run.count(TOO_LONG);
            edit.outcome().accept(reply);
        });
    }

    /// Answers pile up at the leaders, which then take no more requests, and get them again.
    private void readUnheard() {
        String key = Collections.max(
                keys.present(),
                Comparator.comparingInt(each -> values.getOrDefault(each, "").length()));
        NodeId unheard = run.fleet().any(chance);
        run.hold(
                UNHEARD_NANOS,
                message -> message.protocol() == WireMessage.Protocol.ROUTE && unheard.equals(message.from()));

        for (int i = 0; i < PILE_COUNT; i++) run.after(i * UNHEARD_NANOS / 2 / PILE_COUNT, () -> read(key));
    }

    private void read(String key) {
        call("GET " + key, reply -> {
            if (!(reply instanceof Reply.Error) && !Replies.toString(reply).equals(values.get(key))) {
                run.violate(key + " is " + Replies.toString(reply));
            }
        });
    }

    private void unwatch() {
        call("WATCH watched; INCR watched; UNWATCH; MULTI; INCR watched; EXEC", reply -> {
            if (reply.equals(Reply.NULL_ARRAY)) run.violate("a transaction is aborted after UNWATCH");
        });
    }

    private void call(String lines, Consumer<Reply> then) {
        boolean _ = callers.newClient().ask("", TIMEOUT_NANOS, lines, reply -> reply.ifPresent(then));
    }

    @Override
    public void check() {
        callers.awaitIdle();
        List<String> found = new ArrayList<>();
        Consumer<Collection<String>> read = keys.read("the table default");
        values.forEach((key, value) -> {
            long length = Replies.number(callers.insist("STRLEN", key));
            if (length > 0) found.add(key);
            if (length > 0 && length != value.length()) run.violate(key + " has only " + length + " bytes");
        });
        read.accept(found);
    }
}
