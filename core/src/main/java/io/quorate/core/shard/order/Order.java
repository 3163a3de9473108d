package io.quorate.core.shard.order;

import static io.quorate.core.shard.request.Verdict.Signal.ROUTED;
import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.command.Command;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;

/// Has a request wait for those earlier ones of its connection that it must not overtake: see [Away].
public record Order(ShardContext shard) {
    private static final Tag<Away> AWAY = new Tag<>();

    /// Lets a routed request begin, or pauses it until the earlier ones are answered.
    public Verdict follow(Request request) {
        Connection connection = request.connection();
        if (connection.heldCount() > 0 && Outbox.isFull(connection)) {
            shard.scheduler().awaitEarlier(request);
            return TAKEN;
        }
        Away away = connection.find(AWAY);
        if (away != null && !away.isEmpty()) {
            if (connection.heldCount() == 0) {
                away.clear();
            } else if (!isHarmless(request)
                    && away.holdsUp(Step.of(request, shard.partitions()), connection.keepsOrder(), shard.rules())) {
                shard.scheduler().awaitEarlier(request);
                return TAKEN;
            }
        }
        // Replicas without a leader have a write only when they have answered.
        if (isLeaderless(request)) sentAway(request);
        return ROUTED;
    }

    /// True for a command such as `PING`, `SELECT` or `MULTI`, which no other connection can observe.
    private static boolean isHarmless(Request request) {
        Command command = request.command();
        return command.is(Command.Flag.FAST)
                && command.keys().isEmpty()
                && !command.is(Command.Flag.PUBSUB)
                && !command.isAboutAllKeys();
    }

    private static boolean isLeaderless(Request request) {
        if (!request.hasTarget() || request.connection().isNode()) return false;
        int number = request.target().number();
        return number >= 0 && PartitionId.of(number).isLeaderless();
    }

    /// Learns that other shards carry a request out, while its connection goes on.
    public void sentAway(Request request) {
        request.connection().state(AWAY, Away::new).add(Step.of(request, shard.partitions()));
    }

    /// True if a request has a script, or a command that publishes.
    public static boolean mayPublish(Request request) {
        return MultiState.partsOf(request).stream().anyMatch(part -> Step.kindOf(part.command()) != Step.Kind.KEYS);
    }

    /// Sends the messages of a run that has taken effect: see [Outbox].
    public void post(Request request, long seen, long done) {
        if (!Outbox.post(shard, request, seen, done) || request.connection().isNode()) return;
        request.connection().state(AWAY, Away::new).add(Step.of(Step.Kind.MESSAGE, request.target(), true));
    }
}
