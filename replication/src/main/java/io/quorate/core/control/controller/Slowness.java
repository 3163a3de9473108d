package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Finds the members whose delays are far above those of the others.
///
/// It does not flap: a node must be slow for a while, and fast for longer afterwards. That time doubles whenever the
/// node is slow again soon, as one is that only its leads slow down.
final class Slowness {
    /// A node is slow above this delay plus so many times the usual one, and fast again below half of that.
    private static final long MARGIN_NANOS = 15_000_000;

    private static final int FACTOR = 3;
    private static final int RELAPSES_MAX = 10;

    private static final class Record {
        /// The last observations at which the node was not slow, and not fast.
        private long notSlowNanos;

        private long notFastNanos;

        /// The last observation at which the node was marked as slow; empty if there was none.
        private OptionalLong markedNanos = OptionalLong.empty();

        private boolean isMarked;
        private int relapseCount;
    }

    private final ControllerConfig config;
    private final Rules rules;
    private final Map<NodeId, Record> records = new TreeMap<>();
    private long nowNanos;

    Slowness(ControllerConfig config, Rules rules) {
        this.config = config;
        this.rules = rules;
    }

    /// @param delays as of [Controller#nextConditions]
    void observe(long now, Members members, Map<NodeId, Long> delays) {
        nowNanos = now;
        records.keySet().removeIf(node -> !members.takesPart(node));
        long[] all = delays.entrySet().stream()
                .filter(each -> members.takesPart(each.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sorted()
                .toArray();
        long bound = MARGIN_NANOS + (all.length == 0 ? 0 : FACTOR * all[(all.length - 1) / 2]);
        for (Member member : members.takingPart()) {
            Record record = records.computeIfAbsent(member.id(), _ -> born());
            Long delay = delays.get(member.id());
            if (delay == null || delay <= bound) record.notSlowNanos = now;
            if (delay == null || delay > bound / 2) record.notFastNanos = now;
            note(record, member.condition() == Condition.SLOW);
        }
    }

    private Record born() {
        var record = new Record();
        record.notSlowNanos = nowNanos;
        record.notFastNanos = nowNanos;
        return record;
    }

    private void note(Record record, boolean isMarked) {
        if (isMarked && !record.isMarked) {
            boolean isSoon = record.markedNanos.isPresent()
                    && nowNanos - record.markedNanos.getAsLong() < config.steadyAfterNanos();
            record.relapseCount = isSoon ? Math.min(RELAPSES_MAX, record.relapseCount + 1) : 0;
        }
        record.isMarked = isMarked;
        if (isMarked) record.markedNanos = OptionalLong.of(nowNanos);
    }

    boolean isSlow(NodeId node) {
        Record record = records.get(node);
        return record != null && nowNanos - record.notSlowNanos >= config.takeOverNanos();
    }

    boolean hasRecovered(NodeId node) {
        Record record = records.get(node);
        if (record == null) return false;
        int doublings = rules.hold(Rule.RELAPSE_DELAYS_LEADS) ? record.relapseCount : 0;
        return nowNanos - record.notFastNanos
                >= Math.min(config.steadyAfterNanos(), config.calmAfterNanos() << doublings);
    }
}
