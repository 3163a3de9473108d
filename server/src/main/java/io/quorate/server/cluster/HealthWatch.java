package io.quorate.server.cluster;

import io.quorate.core.control.Condition;
import io.quorate.core.control.Member;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Health;
import io.quorate.core.node.Node;
import io.quorate.server.log.NodeLog;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Keeps the alarms about the cluster's members, and logs their changes.
final class HealthWatch {
    private static final long LOOK_NANOS = 1_000_000_000;

    private final NodeId self;
    private final Node node;
    private final Map<NodeId, Condition> logged = new HashMap<>();
    private long lookedNanos;
    private volatile List<String> alarms = List.of();

    HealthWatch(NodeId self, Node node, long nowNanos) {
        this.self = self;
        this.node = node;
        lookedNanos = nowNanos;
    }

    /// Any thread may call.
    List<String> alarms() {
        return alarms;
    }

    /// On the shard's thread.
    void look(long nowNanos) {
        if (nowNanos - lookedNanos < LOOK_NANOS) return;
        lookedNanos = nowNanos;
        node.metadata().members().byId().values().forEach(this::log);
        List<String> now = node.health().alarms();
        for (String alarm : now) if (!alarms.contains(alarm)) NodeLog.warn("cluster.alarm", "why", alarm);
        alarms = List.copyOf(now);
    }

    private void log(Member member) {
        Condition before = logged.put(member.id(), member.condition());
        if (member.condition() == (before == null ? Condition.FIT : before) || member.is(Member.State.REMOVED)) return;
        NodeLog.info(
                "member." + member.condition().name().toLowerCase(Locale.ROOT),
                "name",
                member.description().name());
        if (!member.id().equals(self) || member.condition() != Condition.SLOW) return;
        Health.Delay delay = node.health().delay();
        NodeLog.warn(
                "node.slow",
                "processor-millis",
                TimeUnit.NANOSECONDS.toMillis(delay.processor()),
                "disk-millis",
                TimeUnit.NANOSECONDS.toMillis(delay.disk()),
                "link-millis",
                TimeUnit.NANOSECONDS.toMillis(delay.link()));
    }
}
