package io.quorate.core.runtime;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.node.Node;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rpc.Timers;
import io.quorate.core.shard.move.Moves;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog.Outcome;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// One `TABLE SPLIT`: repeats its wish to the leaders until the map shows the bound, in every bucket of the table.
final class SplitRequest {
    private static final long AGAIN_NANOS = 50_000_000;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Node node;
    private final Moves moves;
    private final Timers timers;
    private final Table table;
    private final byte[] key;
    private final Consumer<Outcome> then;
    private final long untilNanos;

    SplitRequest(Node node, Moves moves, Timers timers, Table table, byte[] key, Consumer<Outcome> then) {
        this.node = node;
        this.moves = moves;
        this.timers = timers;
        this.table = table;
        this.key = key;
        this.then = then;
        untilNanos = timers.monotonicNanos() + PATIENCE_NANOS;
    }

    void goOn() {
        Metadata metadata = node.metadata();
        Placement placement = metadata.placements().of(table.placement()).orElse(null);
        boolean isSame = metadata.tables()
                .find(table.name())
                .filter(entry -> entry.table().placement().equals(table.placement()) && !entry.isRelocating())
                .isPresent();
        if (placement == null || !isSame) {
            end(new Outcome.Refused("table " + table.name()
                    + " is being altered, or was dropped: see TABLE LIST, and try again when it is open"));
        } else if (undivided(placement).isEmpty()) {
            end(new Outcome.Done());
        } else if (timers.monotonicNanos() - untilNanos > 0) {
            end(new Outcome.Uncertain("table " + table.name() + " is not split after " + PATIENCE_NANOS / 1_000_000_000
                    + " s; a split that has begun goes on (see TABLE MOVES)"));
        } else {
            for (int number : undivided(placement)) {
                placement
                        .partitions()
                        .get(number)
                        .leader()
                        .ifPresent(leader ->
                                moves.wishSplit(leader.node(), new PartitionId(placement.id(), number).code(), key));
            }
            timers.schedule(AGAIN_NANOS, this::goOn);
        }
    }

    /// The partitions that have the key, but do not begin with it.
    private List<Integer> undivided(Placement placement) {
        if (!placement.of().isRanged()) {
            Spans.Owner owner = placement.spans().ownerOf(HashSlot.of(key), "");
            return owner.span().firstSlot() == HashSlot.of(key) ? List.of() : List.of(owner.number());
        }
        int buckets = placement.of().buckets();
        String bound = KeySpan.bound(key);
        return IntStream.range(0, buckets)
                .mapToObj(bucket ->
                        placement.spans().ownerOf(KeySpan.share(bucket, buckets).firstSlot(), bound))
                .filter(owner -> !owner.span().from().equals(bound))
                .map(Spans.Owner::number)
                .toList();
    }

    /// The other nodes get a moment to learn of the split, since the client may ask any of them next.
    private void end(Outcome outcome) {
        timers.schedule(AGAIN_NANOS, () -> then.accept(outcome));
    }
}
