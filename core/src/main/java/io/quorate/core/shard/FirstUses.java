package io.quorate.core.shard;

import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.command.Reply;
import io.quorate.core.feature.Feature;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Scheduler;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.store.RowForm;
import io.quorate.core.store.Transaction;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Prepares cluster and data folder for the first use of a feature. Neither can go back to an older release afterwards.
///
/// So both are raised as late as possible: when a request has run and its write set is about to be appended. A request
/// that fails or writes nothing raises neither. A request that raises the cluster waits for that, and then runs again.
final class FirstUses {
    /// The pause before a request that waits for the cluster's level runs again.
    static final long PAUSE_NANOS = 20_000_000;

    /// Longest wait for the level. The change takes one round of consensus, but needs all nodes connected.
    private static final long PATIENCE_NANOS = 1_000_000_000;
    /// Least time between the beginnings of two waits for a feature, so that a missing node does not slow every request
    /// down.
    private static final long PERIOD_NANOS = 10_000_000_000L;

    private static final Reply UNMARKED =
            Reply.error("MISCONF the file FORMAT cannot be written: nothing was done; the node's log says more");

    private final ShardEnv env;
    private final Scheduler scheduler;
    private final Partitions partitions;
    private final CommandObserver observer;
    /// When the last wait for each feature began.
    private final Map<Feature, Long> beganNanos = new EnumMap<>(Feature.class);

    FirstUses(ShardContext shard, CommandObserver observer) {
        env = shard.env();
        scheduler = shard.scheduler();
        partitions = shard.partitions();
        this.observer = observer;
    }

    /// Prepares for the writes of a transaction: first the cluster, then the folder.
    ///
    /// @return the reason why they must not be appended now; null if they may
    @Nullable
    Reply prepare(Transaction transaction) {
        if (!transaction.hasForms()) return null;
        boolean hasKept = transaction.has(RowForm.KEPT);
        boolean hasStream = transaction.has(RowForm.STREAM);
        // The highest level first: it includes the others.
        if (hasKept && !partitions.isRaisedFor(Feature.KEPT_ROWS)) return Reply.error(Feature.KEPT_ROWS.refusal());
        if (hasStream && !partitions.isRaisedFor(Feature.STREAMS)) return Reply.error(Feature.STREAMS.refusal());
        if (transaction.has(RowForm.FIELD_TIMES) && !partitions.isRaisedFor(Feature.FIELD_TIMES)) {
            return Reply.error(Feature.FIELD_TIMES.refusal());
        }
        boolean isMarked = (!hasKept || observer.prepareFor(RowForm.KEPT))
                && (!transaction.has(RowForm.ARRIVAL) || observer.prepareFor(RowForm.ARRIVAL))
                && (!hasStream || observer.prepareFor(RowForm.STREAM));
        return isMarked ? null : UNMARKED;
    }

    /// True if a refusal will soon be out of date, because its request has asked for a higher level.
    boolean isWorthWaiting(Reply refusal) {
        if (!(refusal instanceof Reply.Error(String text)) || !text.startsWith("TRYAGAIN")) return false;
        for (Feature feature : Feature.values()) {
            if (!feature.refusal().equals(text) || !partitions.isKnownToAll(feature)) continue;
            long now = env.monotonicNanos();
            long began = beganNanos.merge(feature, now, (last, _) -> now - last < PERIOD_NANOS ? last : now);
            return now - began < PATIENCE_NANOS;
        }
        return false;
    }

    /// Has a routed request wait for the level that it has asked for.
    Verdict awaitLevel(Request request) {
        return scheduler.delay(request, WaitReason.LEVEL, PAUSE_NANOS);
    }

    /// Refuses a request that could not be routed, unless the refusal is worth waiting out.
    Verdict pauseOrRefuse(Request request, Reply refusal) {
        if (!isWorthWaiting(refusal)) return new Verdict.Refuse(refusal);
        env.schedule(PAUSE_NANOS, scheduler.pause(request));
        return TAKEN;
    }
}
