package io.quorate.sim.cluster.watermark;

import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.time.HybridTime;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.OwnRecords;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Clients that write to a table, alter it, and ask for its watermark. Every write is checked at the moment when it is
/// committed: it must be stamped above all watermarks that clients have got.
public final class WatermarkClients implements ClusterWorkload {
    private static final String TABLE = "w";
    private static final List<String> KEYS = List.of("w:1", "w:2", "w:3");
    private static final long TIMEOUT_NANOS = 10_000_000_000L;
    private static final long THINK_NANOS_MAX = 300_000_000;
    private static final long ALTER_NANOS_MAX = 2_000_000_000;

    /// Those of replicas and partitions move the table, if it is empty.
    private static final List<String> OPTIONS = List.of(
            "n=2",
            "n=3",
            "n=3",
            "partition=one",
            "partition=hash",
            "partition=hash",
            "durability=buffered",
            "durability=fsync",
            "ack=leader read=eventual",
            "ack=majority");

    private final ClusterRun<NodeProcess> run;
    private final OwnRecords own;
    private final Chance chance;
    private final List<RowKey> rows = KEYS.stream()
            .map(key -> Key.of(key.getBytes(StandardCharsets.UTF_8)).head())
            .toList();
    private final List<NodeClient> clients = new ArrayList<>();
    private long operationCount;
    private boolean isCreated;

    /// The highest watermark that a client has got.
    private long watermarkMillis;

    /// The placement in which the last write was committed.
    private int placement;

    /// Number of answers that waited for no partition that is silent.
    private int movedCount;

    /// The last answer to `WATERMARK`.
    private Reply last = Reply.NULL;

    public WatermarkClients(ClusterRun<NodeProcess> run) {
        this.run = run;
        own = new OwnRecords(run);
        chance = run.chance().split();
        run.onWrites((partition, _, writes) -> committed(partition, writes));
        run.countOperations(() -> operationCount);
    }

    /// A cluster with only these clients.
    public static NodeCluster cluster(ClusterRun<NodeProcess> run, Rules rules) {
        return new NodeCluster(run, rules).with(new WatermarkClients(run));
    }

    @Override
    public void begin() {
        repeat(THINK_NANOS_MAX, this::write);
        repeat(THINK_NANOS_MAX, this::askWatermark);
        repeat(THINK_NANOS_MAX, this::askWatermark);
        repeat(ALTER_NANOS_MAX, this::define);
    }

    private void repeat(long thinkNanosMax, Consumer<NodeClient> act) {
        var client = new NodeClient(run);
        clients.add(client);
        run.repeat(() -> chance.between(1, thinkNanosMax), () -> {
            if (!client.isWaiting()) act.accept(client);
        });
    }

    /// @param about the key by which the client chooses the node
    private void ask(NodeClient client, String about, String line, Consumer<Reply> then) {
        if (client.ask(about, TIMEOUT_NANOS, line, reply -> reply.ifPresent(then))) operationCount++;
    }

    /// Most writes delete, so that the table is empty often enough to move.
    private void write(NodeClient client) {
        String key = chance.oneOf(KEYS);
        if (!isCreated) return;
        if (chance.oneIn(2)) ask(client, key, "SET " + key + " v", _ -> ask(client, key, "DEL " + key, _ -> {}));
        else ask(client, key, "DEL " + key, _ -> {});
    }

    private void define(NodeClient client) {
        if (!isCreated) {
            // A table that is still being created is refused after all if a client writes one of its keys meanwhile.
            ask(
                    client,
                    TABLE,
                    "TABLE CREATE " + TABLE,
                    reply -> isCreated =
                            reply.equals(Reply.OK) || says(reply, "already") && NodeCluster.isOpen(run, TABLE));
            return;
        }
        ask(client, TABLE, "TABLE ALTER " + TABLE + " " + chance.oneOf(OPTIONS), _ -> {});
    }

    private static boolean says(Reply reply, String words) {
        return reply instanceof Reply.Error(String text) && text.contains(words);
    }

    private void askWatermark(NodeClient client) {
        ask(client, "node " + chance.below(8), "WATERMARK " + TABLE, this::take);
    }

    private void take(Reply reply) {
        last = reply;
        if (!(reply instanceof Reply.Pairs(List<Reply> pairs))) return;
        watermarkMillis = Math.max(watermarkMillis, Replies.number(pairs.get(3)));
        boolean isMoving = ((Reply.Array) pairs.get(5))
                .elements().stream().allMatch(reason -> Replies.toString(reason).contains("the clock there is"));
        if (isMoving) movedCount++;
        else run.count("a watermark stands still");
    }

    private void committed(PartitionId partition, WriteSet writes) {
        Optional<RowKey> written = writes.changes().stream()
                .flatMap(change -> change instanceof WriteSet.Change.OfRow row ? Stream.of(row.key()) : Stream.empty())
                .filter(rows::contains)
                .findFirst();
        if (written.isEmpty() || !own.has(writes)) return;
        if (HybridTime.millis(writes.time()) <= watermarkMillis) {
            run.violate("a write stamped " + HybridTime.toString(writes.time()) + " is committed in partition "
                    + partition + " after the watermark " + watermarkMillis);
        }
        if (placement != 0 && placement != partition.placement() && watermarkMillis > 0) {
            run.count("a write follows a watermark in other partitions");
        }
        placement = partition.placement();
    }

    /// Asks until the watermark moves again, when all is at rest.
    @Override
    public void check() {
        long deadline = run.nowNanos() + PATIENCE_NANOS;
        int before = movedCount;
        NodeClient client = clients.getFirst();
        while (run.isClean() && movedCount == before) {
            if (!client.isWaiting() && isCreated) askWatermark(client);
            else if (!client.isWaiting()) define(client);
            run.pass(THINK_NANOS_MAX);
            if (run.nowNanos() > deadline)
                run.violate("the watermark stands still in the calm: " + Replies.toString(last));
        }
    }
}
