package io.quorate.sim.cluster.node;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.blocking.BlockingRequests;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Replies;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Requests on a connection of their own, of which the last reply counts.
public final class NodeCall implements DefaultClient {
    /// Longer than any wait for a lock.
    private static final long TIMEOUT_NANOS = 4_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final NodeProcess process;
    private final Connection.Kind kind;
    private final Consumer<Optional<Reply>> then;
    private int missingCount;
    private boolean isOver;
    private @Nullable Connection connection;

    /// @param then takes the last reply; empty if it is `UNCERTAIN`, or none came in time
    public NodeCall(ClusterRun<NodeProcess> run, NodeProcess process, Consumer<Optional<Reply>> then) {
        this(run, process, Connection.Kind.DIRECT, then);
    }

    /// As above, on either port.
    public NodeCall(
            ClusterRun<NodeProcess> run, NodeProcess process, Connection.Kind kind, Consumer<Optional<Reply>> then) {
        this.kind = kind;
        this.run = run;
        this.process = process;
        this.then = then;
    }

    /// @param lines a request each, with blanks between its words
    public void send(String... lines) {
        missingCount = lines.length;
        process.life().after(0, () -> {
            Connection made = process.connect(this, kind);
            connection = made;
            for (String line : lines) process.shard(made).receive(made, Exchange.request(line.split(" ", -1)));
        });
        run.after(TIMEOUT_NANOS, () -> end(Optional.empty()));
    }

    @Override
    public void reply(Reply reply) {
        if (isOver) return;
        String text = Replies.toString(reply);
        run.trace().add(text);
        if (--missingCount == 0) end(Optional.of(reply).filter(_ -> !text.startsWith("-UNCERTAIN")));
    }

    public boolean isOver() {
        return isOver;
    }

    /// True if the request is in a line of waiting requests, at the shard that has its connection.
    public boolean waitsAt(SimShard shard) {
        return !isOver
                && connection != null
                && process.shard(connection).equals(shard.shard())
                && BlockingRequests.isBlocked(connection);
    }

    /// A process has ended, and its connections with it.
    public void ended(NodeProcess other) {
        if (process.equals(other)) end(Optional.empty());
    }

    private void end(Optional<Reply> reply) {
        if (isOver) return;
        isOver = true;
        process.life().after(0, () -> {
            if (connection != null) process.shard(connection).disconnect(connection);
        });
        then.accept(reply);
    }
}
