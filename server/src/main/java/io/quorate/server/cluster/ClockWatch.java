package io.quorate.server.cluster;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.ClockReading;
import io.quorate.core.membership.Verdict;
import io.quorate.core.node.Node;
import io.quorate.server.log.NodeLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// Raises alarms about clocks that differ by more than `max-clock-skew`.
///
/// A node that a majority outvotes names itself. Any other names each node that it differs from, so that there is an
/// alarm also where no majority can say which clock is wrong.
final class ClockWatch {
    private static final long LOOK_NANOS = 250_000_000;

    private final Node node;
    private final Function<NodeId, String> names;
    private final long allowedMicros;

    private Supplier<List<String>> more = List::of;
    private boolean isOff;
    private long lookedNanos;

    /// The nodes with an alarm, and how far their clocks are ahead of this node's, milliseconds.
    private SortedMap<NodeId, Long> differing = new TreeMap<>();

    private volatile List<String> alarms = List.of();

    ClockWatch(Node node, Function<NodeId, String> names, Duration allowed, long nowNanos) {
        lookedNanos = nowNanos - LOOK_NANOS;
        this.node = node;
        this.names = names;
        allowedMicros = TimeUnit.MICROSECONDS.convert(allowed);
    }

    /// The alarms; empty if the clocks agree. Any thread may call.
    List<String> alarms() {
        return alarms;
    }

    /// Adds a source of further alarms about time.
    void also(Supplier<List<String>> source) {
        more = source;
    }

    /// Brings the alarms up to date, at most four times a second, and logs changes. On the shard's thread.
    void look(long nowNanos) {
        if (nowNanos - lookedNanos < LOOK_NANOS) return;
        lookedNanos = nowNanos;
        OptionalLong skew = node.skewMillis();
        if (skew.isPresent() && !isOff) NodeLog.warn("clock.off", "ahead-by-millis", skew.getAsLong());
        if (skew.isEmpty() && isOff) NodeLog.info("clock.right");
        isOff = skew.isPresent();
        lookAtOthers();
        List<String> now = new ArrayList<>();
        if (isOff) {
            now.add("the clock of this node is " + lead(skew.getAsLong())
                    + " the others: set it right; until then it starts no write to tables with conflict=lww");
        } else {
            differing.forEach((other, millis) -> now.add("the clock of " + names.apply(other) + " is " + lead(millis)
                    + " this node's: CLOCKS says which is probably wrong"));
        }
        now.addAll(more.get());
        alarms = List.copyOf(now);
    }

    private void lookAtOthers() {
        SortedMap<NodeId, Long> before = differing;
        differing = new TreeMap<>();
        for (Verdict verdict : node.membership().verdicts()) {
            NodeId other = verdict.node();
            boolean hadAlarm = before.containsKey(other);
            ClockReading reading = node.membership().clockReading(other).orElse(null);
            if (reading == null) continue;
            // A slow round trip neither raises an alarm nor ends one.
            if (hadAlarm ? Math.abs(reading.offsetMicros()) > allowedMicros : reading.exceeds(allowedMicros)) {
                long millis = TimeUnit.MICROSECONDS.toMillis(reading.offsetMicros());
                differing.put(other, millis);
                if (!hadAlarm) NodeLog.warn("clock.differs", "peer", names.apply(other), "ahead-by-millis", millis);
            } else if (hadAlarm) {
                NodeLog.info("clock.agrees", "peer", names.apply(other));
            }
        }
    }

    private static String lead(long millis) {
        return Math.abs(millis) + (millis > 0 ? " ms ahead of" : " ms behind");
    }
}
