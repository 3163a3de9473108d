package io.quorate.server.command;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.forwarding.ReplicaWait;
import io.quorate.core.shard.request.Connection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/// The clients that wait for replicas, each with at most one `WAIT`.
public final class Waits {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Host host;
    private final Map<Long, Wait> byClient = new HashMap<>();

    private record Wait(Reply.Later reply, ReplicaWait replicas) {}

    public Waits(Host host) {
        this.host = host;
    }

    /// Starts a wait. The reply is complete when enough replicas have the client's writes, or when the time is over.
    ///
    /// @param wanted number of replicas to wait for
    /// @param millis longest wait; 0 to wait until [#end] is called
    Reply.Later begin(Connection client, long wanted, long millis) {
        return begin(
                client,
                millis,
                then -> host.shard().awaitReplicas(client, wanted, count -> then.accept(Reply.integer(count))));
    }

    /// As above, for any wait.
    ///
    /// @param start starts the wait, given the receiver of its reply
    Reply.Later begin(Connection client, long millis, Function<Consumer<Reply>, ReplicaWait> start) {
        if (byClient.size() > host.clients().count()) forgetGone();
        var reply = new Reply.Later();
        var wait = new Wait(reply, start.apply(answer -> {
            byClient.remove(client.id());
            reply.complete(answer);
        }));
        byClient.put(client.id(), wait);
        if (millis > 0) {
            long nanos = millis > Long.MAX_VALUE / NANOS_PER_MILLI ? Long.MAX_VALUE : millis * NANOS_PER_MILLI;
            host.schedule(nanos, () -> {
                if (wait.equals(byClient.get(client.id()))) wait.replicas.end();
            });
        }
        return reply;
    }

    boolean isWaiting(long client) {
        return byClient.containsKey(client);
    }

    /// Ends a client's wait, as a timeout or with an error.
    void end(long client, boolean asError) {
        Wait wait = byClient.get(client);
        if (wait == null) return;
        if (!asError) {
            wait.replicas.end();
            return;
        }
        byClient.remove(client);
        wait.replicas.giveUp();
        wait.reply.complete(Reply.error("UNBLOCKED client unblocked via CLIENT UNBLOCK"));
    }

    /// Number of waiting clients.
    int count() {
        forgetGone();
        return byClient.size();
    }

    /// Removes the waits of disconnected clients. Each client has at most one, so more waits than clients mean
    /// leftovers.
    private void forgetGone() {
        byClient.keySet().removeIf(client -> host.clients().find(client) == null);
    }
}
