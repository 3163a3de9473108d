package io.quorate.sim.cluster.all;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.overload.AdmissionQueue;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A connection that takes its turns in an [AdmissionQueue], as those of the server do.
public final class FloodClient implements DefaultClient {
    private final NodeProcess process;
    private final Connection connection;
    private final AdmissionQueue.Place place;
    private final Consumer<Reply> then;
    private final ArrayDeque<String> input = new ArrayDeque<>();
    private Consumer<Boolean> onTurn = _ -> {};
    private boolean isRefused;

    /// On the thread of the process.
    ///
    /// @param user for the queue alone
    /// @param then takes each reply
    public FloodClient(NodeProcess process, AdmissionQueue queue, String user, Consumer<Reply> then) {
        this.process = process;
        this.then = then;
        connection = process.connect(this, Connection.Kind.PLAIN);
        place = queue.join(
                user,
                this::readOn,
                () -> input.stream().mapToLong(String::length).sum());
    }

    /// Sets the receiver of each turn of a request: true if the queue refuses it.
    void onTurn(Consumer<Boolean> receiver) {
        onTurn = receiver;
    }

    /// Sends a pipeline, on the thread of the process.
    public void send(List<String> lines) {
        if (input.isEmpty()) place.received();
        input.addAll(lines);
        readOn();
    }

    private void readOn() {
        while (!input.isEmpty() && place.lets()) {
            process.shard(connection)
                    .receive(connection, Exchange.request(input.remove().split(" ", -1)));
            place.took(connection.busyCount());
            onTurn.accept(isRefused);
        }
    }

    /// Ends the connection, on the thread of the process.
    public void close() {
        place.leave();
        process.shard(connection).disconnect(connection);
    }

    /// True if all requests are answered.
    boolean isIdle() {
        return input.isEmpty() && connection.unansweredCount() == 0;
    }

    @Override
    public void reply(Reply reply) {
        place.holds(connection.busyCount());
        then.accept(reply);
    }

    @Override
    public @Nullable Reply refusal(Command command) {
        Reply refusal = place.refusal(command);
        isRefused = refusal != null;
        return refusal;
    }
}
