package io.quorate.server.cluster;

import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Health;
import io.quorate.core.node.Node;
import io.quorate.server.log.NodeLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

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
        List<String> now = new ArrayList<>(node.health().alarms());
        upgradeAlarm().ifPresent(now::add);
        for (String alarm : now) if (!alarms.contains(alarm)) NodeLog.warn("cluster.alarm", "why", alarm);
        alarms = List.copyOf(now);
    }

    Optional<String> upgradeAlarm() {
        Metadata metadata = node.metadata();
        if (!metadata.members().isPresent(self) || metadata.isCurrent()) return Optional.empty();
        String older = metadata.members().byId().values().stream()
                .filter(member -> member.is(Member.State.MEMBER) || member.is(Member.State.SPARE))
                .filter(member ->
                        !member.id().equals(self) && !member.description().isCurrent())
                .map(member -> member.description().name())
                .sorted()
                .collect(Collectors.joining(", "));
        return Optional.of("an upgrade is not finished: " + (older.isEmpty() ? "" : "upgrade " + older + ", then ")
                + "run `quorate upgrade finish`, which ends the way back");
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
