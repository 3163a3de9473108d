package io.quorate.core.control.controller;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import java.util.Map;
import java.util.TreeMap;

/// Failures of each node, as seen by a controller. A node that fails again soon after it was trusted again is given
/// nothing for a longer time, with each relapse.
///
/// Not durable. A new controller knows of no trouble; it only waits before it moves anything that could stay.
final class Trust {
    private static final long NEVER = Long.MIN_VALUE;
    /// Time in which a process that has ended may be started again, before its copies are taken for lost.
    private static final long RESTART_NANOS = 500_000_000;
    /// Number of relapses that leads to the longest distrust with any configuration.
    private static final int RELAPSES_MAX = 10;

    private final ControllerConfig config;
    private final long beginNanos;
    private final Map<NodeId, Record> records = new TreeMap<>();
    private Map<NodeId, DiskState> fullDisks = new TreeMap<>();
    private long nowNanos;

    /// Experience with one node. Mutable, because it never leaves this class.
    private static final class Record {
        private long start;
        private long seenSinceNanos;
        private long suspectedSinceNanos = NEVER;
        private boolean hasEnded;
        private boolean isStopping;
        private long troubleNanos = NEVER;
        /// How often the node failed soon after it was trusted again, while it led a partition or received a
        /// copy.
        private int relapseCount;
    }

    Trust(ControllerConfig config, long nowNanos) {
        this.config = config;
        this.beginNanos = nowNanos;
        this.nowNanos = nowNanos;
    }

    void observe(long now, Metadata metadata, Observations seen) {
        nowNanos = now;
        fullDisks = seen.fullDisks();
        boolean isFirst = records.isEmpty();
        for (Member member : metadata.members().byId().values()) {
            if (member.is(Member.State.REMOVED)) {
                records.remove(member.id());
                continue;
            }
            Record record = records.computeIfAbsent(member.id(), _ -> born(member, isFirst));
            if (member.start() != record.start) {
                record.start = member.start();
                trouble(record, member.id(), metadata);
            }
            if (!seen.suspected().contains(member.id())) record.suspectedSinceNanos = NEVER;
            else if (record.suspectedSinceNanos == NEVER) record.suspectedSinceNanos = now;
            record.hasEnded = seen.ended().contains(member.id());
            record.isStopping = seen.stopping().contains(member.id());
            if (isFailed(member.id())) trouble(record, member.id(), metadata);
        }
    }

    /// A node that is new to the cluster has no past to wait for. About the others, a new controller knows nothing
    /// at first.
    private Record born(Member member, boolean isFirst) {
        Record record = new Record();
        record.start = member.start();
        record.seenSinceNanos = isFirst ? beginNanos : nowNanos - config.steadyAfterNanos();
        return record;
    }

    private void trouble(Record record, NodeId node, Metadata metadata) {
        if (record.troubleNanos != NEVER) {
            long calmNanos = nowNanos - record.troubleNanos;
            if (calmNanos >= config.steadyAfterNanos()) record.relapseCount = 0;
            // An earlier failure is still the same trouble; and a node that is stopped in an orderly way has handed
            // over before.
            else if (calmNanos >= distrustNanos(record) && isBusy(node, metadata)) relapse(record);
        }
        record.troubleNanos = nowNanos;
    }

    private static void relapse(Record record) {
        record.relapseCount = Math.min(RELAPSES_MAX, record.relapseCount + 1);
    }

    /// True if a node leads a partition, or is being given a copy.
    private static boolean isBusy(NodeId node, Metadata metadata) {
        boolean[] isBusy = {false};
        metadata.placements()
                .forEach((_, state) ->
                        isBusy[0] |= state.learner().filter(node::equals).isPresent()
                                || state.leader()
                                        .filter(leader -> leader.node().equals(node))
                                        .isPresent());
        return isBusy[0];
    }

    private long distrustNanos(Record record) {
        return Math.min(config.steadyAfterNanos(), config.calmAfterNanos() << record.relapseCount);
    }

    /// Notes that a leader could not serve, even if no node suspected it. Such trouble shows only while a node
    /// leads, so the node is distrusted for the longest time.
    void stalled(NodeId node) {
        Record record = records.get(node);
        if (record == null) return;
        record.troubleNanos = nowNanos;
        record.relapseCount = RELAPSES_MAX;
    }

    /// True if a node was suspected for long enough to act, or is no member any more.
    boolean isFailed(NodeId node) {
        Record record = records.get(node);
        if (record == null) return true;
        long waitNanos = config.failAfterNanos() + (record.hasEnded ? RESTART_NANOS : 0);
        return record.suspectedSinceNanos != NEVER && nowNanos - record.suspectedSinceNanos >= waitNanos;
    }

    /// The time for which a node has been suspected without a break; 0 if it is not.
    long silentNanos(NodeId node) {
        Record record = records.get(node);
        return record == null || record.suspectedSinceNanos == NEVER ? 0 : nowNanos - record.suspectedSinceNanos;
    }

    /// True if a node cannot lead. There is no point in waiting for a process that has ended: its successor does not
    /// lead.
    boolean isUnfitToLead(NodeId node) {
        Record record = records.get(node);
        return isFailed(node) || record != null && record.hasEnded;
    }

    /// True if a node is neither suspected nor about to stop, and has had no trouble for a while.
    boolean isSteady(NodeId node) {
        Record record = records.get(node);
        return record != null
                && record.suspectedSinceNanos == NEVER
                && !record.isStopping
                && (record.troubleNanos == NEVER || nowNanos - record.troubleNanos >= distrustNanos(record));
    }

    /// True if a node is steady, and was watched for long enough to know that. Only to such a node is anything
    /// moved that could stay.
    boolean isProven(NodeId node) {
        Record record = records.get(node);
        return record != null && isSteady(node) && nowNanos - record.seenSinceNanos >= config.calmAfterNanos();
    }

    DiskState diskOf(NodeId node) {
        return fullDisks.getOrDefault(node, DiskState.ROOMY);
    }
}
