package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// The troubles of a cluster's members that an operator should know of, as one node sees them.
///
/// @param silentNanos the time for which that node has not heard a member
/// @param repairAfterNanos the silence after which a member is dead; 0 for never
public record Alarms(Metadata metadata, ToLongFunction<NodeId> silentNanos, long repairAfterNanos) {
    /// Silence that raises no alarm, because a restart takes as long.
    private static final long RESTART_NANOS = 15_000_000_000L;

    /// One sentence for each trouble, with the way out. A sentence stays the same while its trouble lasts.
    public List<String> all() {
        Members members = metadata.members();
        var outage = new Outage(metadata, node -> members.isPresent(node) && !isSilent(node));
        List<String> alarms = new ArrayList<>();
        if (members.present().stream().anyMatch(this::isSilent))
            outage.explanation(outage::isBeyondRepair).ifPresent(alarms::add);
        List<NodeId> silent = Conditions.silent(members, this::isSilent);
        if (Conditions.areManySilent(members, this::isSilent)) {
            alarms.add(
                    outage.names(silent) + " are silent at once, so nothing is repaired: check the network, and start"
                            + " them, or replace those that are lost with `quorate node replace`");
        } else {
            for (NodeId node : silent) alarms.add(members.nameOf(node) + " is silent" + outlook());
        }
        for (NodeId node : members.present())
            of(node, members.conditionOf(node)).ifPresent(text -> alarms.add(members.nameOf(node) + text));
        TableSetting setting = Ring.settingOf(members.takingPart());
        for (Table table : metadata.tables().all()) {
            setting.shortage(table.placement())
                    .ifPresent(why -> alarms.add("table " + table.name() + " is not placed as it asks: " + why));
        }
        return alarms;
    }

    private boolean isSilent(NodeId node) {
        long nanos = silentNanos.applyAsLong(node);
        return nanos >= RESTART_NANOS || repairAfterNanos > 0 && nanos >= repairAfterNanos;
    }

    private String outlook() {
        if (repairAfterNanos == 0) return ", and repair-after is off: start or replace it";
        return ": start it, or its replicas are rebuilt elsewhere after " + repairAfterNanos / 1_000_000_000 + " s";
    }

    private Optional<String> of(NodeId node, Condition condition) {
        return switch (condition) {
            case FIT, MAINTENANCE -> Optional.empty();
            case SLOW -> Optional.of(" is slow, and gives up its leads: check its processor, disk and network");
            case DAMAGED ->
                Optional.of(
                        " has damaged files, or has lost them, and is being rebuilt from the others: check its disk");
            case DEAD, REPLACED -> isSilent(node) ? ofDead(node) : Optional.empty();
        };
    }

    private Optional<String> ofDead(NodeId node) {
        if (metadata.isInvolved(node))
            return Optional.of(" is dead, and still has replicas: if no other node can take them, start a new one with"
                    + " --join and the same --zone"
                    + (metadata.members()
                                    .find(node)
                                    .orElseThrow()
                                    .description()
                                    .region()
                                    .isEmpty()
                            ? ""
                            : " and --region"));
        if (!metadata.leaderless().await(node)) return Optional.empty();
        return Optional.of(
                " is dead, and may have the only replica of leaderless writes, so their tombstones and watermarks"
                        + " wait: start it, or give them up with `quorate node remove`");
    }
}
