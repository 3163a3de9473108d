package io.quorate.core.runtime;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.node.Node;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.rpc.Timers;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableCatalog.Outcome;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// One `GATHER ADD` or `GATHER REMOVE`: waits for its turn, proposes its change, and waits until the keys have moved.
final class GatherRequest {
    private static final long AGAIN_NANOS = 50_000_000;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Node node;
    private final Timers timers;
    private final Table table;
    private final UnaryOperator<PrefixSet> edit;
    private final Consumer<Outcome> then;

    /// The gathered keys when they last made progress, and that time.
    private GatheredKeys seen = GatheredKeys.NONE;

    private long seenNanos;

    private boolean isProposed;

    GatherRequest(Node node, Timers timers, Table table, UnaryOperator<PrefixSet> edit, Consumer<Outcome> then) {
        this.node = node;
        this.timers = timers;
        this.table = table;
        this.edit = edit;
        this.then = then;
        seenNanos = timers.monotonicNanos();
    }

    void goOn() {
        // The other nodes also get this moment to learn of the end, since the client may ask any of them next.
        Optional<Outcome> outcome = step(node.metadata());
        timers.schedule(AGAIN_NANOS, () -> outcome.ifPresentOrElse(then, this::goOn));
    }

    private Optional<Outcome> step(Metadata metadata) {
        Placement placement = metadata.tables()
                .find(table.name())
                .filter(entry -> entry.table().placement().equals(table.placement()) && !entry.isRelocating())
                .flatMap(_ -> metadata.placements().of(table.placement()))
                .orElse(null);
        if (placement == null)
            return failed("table " + table.name()
                    + " is being altered, or was dropped: see TABLE LIST, and try again when it is open");
        GatheredKeys keys = placement.spans().gathered();
        if (edit.apply(keys.former()).equals(keys.former())
                && (isProposed || edit.apply(keys.next()).equals(keys.next()))) return Optional.of(new Outcome.Done());
        PrefixSet wanted = edit.apply(keys.next());
        if (wanted.origins().size() > PrefixSet.COUNT_MAX)
            return failed("the partitions of table " + table.name() + " gather at most " + PrefixSet.COUNT_MAX
                    + " prefixes: use shorter ones, or GATHER REMOVE some");
        if (!keys.equals(seen)) seenNanos = timers.monotonicNanos();
        seen = keys;
        if (timers.monotonicNanos() - seenNanos > PATIENCE_NANOS)
            return failed("no keys were gathered or released for " + PATIENCE_NANOS / 1_000_000_000
                    + " s: see TABLE MOVES and TABLE LIST for what they wait for");
        if (!keys.isChanging() && metadata.tables().isSteady(placement.of())) {
            isProposed = true;
            node.propose(new Change.Gathered(placement.id(), keys.version(), wanted));
        }
        return Optional.empty();
    }

    private Optional<Outcome> failed(String reason) {
        return Optional.of(
                !isProposed
                        ? new Outcome.Refused(reason)
                        : new Outcome.Uncertain(reason + "; a change that has begun goes on"));
    }
}
