package io.quorate.sim.cluster.once;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A client that sends a request again and again, to any node, until it has a reply that is final.
final class OnceSender {
    private static final long TIMEOUT_NANOS = 3_000_000_000L;

    /// An impatient attempt is often still under way when the next one begins.
    private static final long IMPATIENT_NANOS_MAX = 10_000_000;

    private static final long PAUSE_NANOS_MAX = 200_000_000;
    private static final int NODE_NAMES = 8;

    /// The beginnings of the errors that faults cause.
    private static final List<String> PASSING =
            List.of("TRYAGAIN", "CLUSTERDOWN", "UNCERTAIN", "MISCONF", "BUSY", "EXECABORT", "ERR cannot read the data");

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final NodeClient client;
    private long attemptCount;

    /// The request without a final reply; empty if there is none.
    private String open = "";

    private String lastHeard = "nothing";

    OnceSender(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        client = new NodeClient(run, Connection.Kind.PLAIN);
    }

    boolean isIdle() {
        return open.isEmpty();
    }

    long attemptCount() {
        return attemptCount;
    }

    /// Sends commands that are separated by `;`, on one connection.
    ///
    /// @param then takes the final reply to the last command
    void send(String commands, Consumer<Reply> then) {
        open = commands;
        attempt(then);
    }

    private void attempt(Consumer<Reply> then) {
        long timeout = chance.oneIn(8) ? chance.between(1, IMPATIENT_NANOS_MAX) : TIMEOUT_NANOS;
        if (client.ask("node " + chance.below(NODE_NAMES), timeout, open, reply -> take(reply, then))) {
            attemptCount++;
        } else {
            repeat(then);
        }
    }

    private void take(Optional<Reply> reply, Consumer<Reply> then) {
        if (reply.isPresent() && isFinal(reply.get())) {
            open = "";
            then.accept(reply.get());
            return;
        }
        lastHeard = reply.map(Replies::toString).orElse("nothing");
        if (reply.isEmpty() || Errors.isUncertain(reply.get())) run.count("an uncertain write is repeated");
        repeat(then);
    }

    private static boolean isFinal(Reply reply) {
        return !(reply instanceof Reply.Error(String text)) || PASSING.stream().noneMatch(text::startsWith);
    }

    private void repeat(Consumer<Reply> then) {
        run.after(chance.between(1, PAUSE_NANOS_MAX), () -> attempt(then));
    }

    @Override
    public String toString() {
        return open + ", answered last with " + lastHeard;
    }
}
