package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import java.util.Map;
import java.util.TreeMap;

/// The committed entries that receivers of rolling snapshots lack, from their first chunk until they follow the log
/// closely. The log keeps these entries, and a leader slows its writes down before they outgrow their memory.
public final class Backlogs {
    /// Silence after which a leader forgets a receiver: time for a restart.
    private static final int SILENT_TICKS_MAX = 600;

    /// As above for a follower, which does not hear when its receiver is done.
    private static final int DELEGATE_SILENT_TICKS_MAX = 100;

    /// Writes do not wait for a receiver that has been silent for a second, or has stood still for ten.
    private static final int BRAKE_SILENT_TICKS_MAX = 20;

    private static final int BRAKE_STANDING_TICKS_MAX = 200;

    /// Each level halves the ticks in which writes pass. At the highest, a write waits for up to 350 ms.
    private static final int BRAKE_LEVEL_MAX = 3;

    /// After so many failures a receiver seems too slow, and writes wait only for one of so many of its attempts.
    private static final int FAILURES_MAX = 4;

    /// A receiver follows closely if it lacks at most this part of [LogLimits#viewBytesMax].
    private static final int CLOSE_PARTS = 16;

    /// The entries behind `from` and up to `to`, with their payload bytes.
    private static final class Backlog {
        long from;
        long to;
        long bytes;
        int silentTicks;
        int standingTicks;
    }

    private final ReplicaLog log;
    private final LogLimits limits;
    private final Map<NodeId, Backlog> byNode = new TreeMap<>();

    /// How often the backlog of a node was given up since it last caught up.
    private final Map<NodeId, Integer> failures = new TreeMap<>();

    private int brakeLevel;
    private long tickCount;

    Backlogs(ReplicaLog log, LogLimits limits) {
        this.log = log;
        this.limits = limits;
    }

    /// Learns that a node needs the entries behind an offset.
    void awaits(NodeId node, long offset) {
        if (offset < log.base().offset() || offset > log.committed()) return;
        Backlog its = byNode.computeIfAbsent(node, _ -> new Backlog());
        if (log.base().offset() <= its.from && its.from <= offset && offset <= its.to) {
            its.bytes -= log.bytesBetween(its.from, offset, Long.MAX_VALUE);
        } else {
            its.to = offset;
            its.bytes = 0;
        }
        if (offset != its.from) its.standingTicks = 0;
        its.from = offset;
        its.silentTicks = 0;
        count(its);
    }

    /// Learns that the log of a node matches this one up to an offset.
    void accepted(NodeId node, long offset) {
        Backlog its = byNode.get(node);
        if (its == null || offset < its.from) return;
        awaits(node, Math.min(offset, log.committed()));
        if (its.bytes > limits.viewBytesMax() / CLOSE_PARTS) return;
        byNode.remove(node);
        failures.remove(node);
    }

    private void count(Backlog its) {
        its.bytes += log.bytesBetween(its.to, log.committed(), Long.MAX_VALUE);
        its.to = log.committed();
    }

    /// The offset behind which entries are needed; the highest `long` if none are.
    long neededOffset() {
        return byNode.values().stream().mapToLong(its -> its.from).min().orElse(Long.MAX_VALUE);
    }

    /// The payload bytes that are kept, as of the last tick.
    public long bytes() {
        return byNode.values().stream().mapToLong(its -> its.bytes).max().orElse(0);
    }

    /// Gives up the backlogs above a size. Their snapshots begin again if the log releases the entries now.
    public void limit(long bytesMax) {
        byNode.forEach((node, its) -> {
            if (its.bytes > bytesMax) failures.merge(node, 1, Integer::sum);
        });
        byNode.values().removeIf(its -> its.bytes > bytesMax);
    }

    void tick(boolean isLeading) {
        tickCount++;
        brakeLevel = 0;
        if (byNode.isEmpty()) return;
        int silentMax = isLeading ? SILENT_TICKS_MAX : DELEGATE_SILENT_TICKS_MAX;
        byNode.values()
                .removeIf(its ->
                        its.silentTicks > silentMax || its.from < log.base().offset());
        byNode.forEach((node, its) -> {
            count(its);
            its.silentTicks++;
            its.standingTicks++;
            if (isLeading && isWorthWaiting(node, its))
                brakeLevel =
                        Math.clamp(2 * its.bytes / Math.max(1, limits.viewBytesMax()), brakeLevel, BRAKE_LEVEL_MAX);
        });
    }

    private boolean isWorthWaiting(NodeId node, Backlog its) {
        int failed = failures.getOrDefault(node, 0);
        return its.silentTicks <= BRAKE_SILENT_TICKS_MAX
                && its.standingTicks <= BRAKE_STANDING_TICKS_MAX
                && (failed < FAILURES_MAX || failed % FAILURES_MAX == 0);
    }

    /// True if writes are to wait for the next tick.
    public boolean isBraking() {
        return (tickCount & ((1L << brakeLevel) - 1)) != 0;
    }

    boolean isAtRest() {
        return brakeLevel == 0 && byNode.isEmpty();
    }

    /// Forgets all backlogs, because the log is dropped.
    void clear() {
        byNode.clear();
    }
}
