package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides which members are dead or slow, which spares take their seats, and when they are fit again. The `Ring` and
/// the [LeaderChoice] draw the consequences.
final class Conditions {
    private final Trust trust;
    private final Rules rules;
    private final Slowness slowness;

    Conditions(ControllerConfig config, Trust trust, Rules rules) {
        this.trust = trust;
        this.rules = rules;
        slowness = new Slowness(config, rules);
    }

    /// See [Controller#nextConditions]. At most one change, because each one alters the grounds of the next.
    List<Change> next(long nowNanos, Members members, Map<NodeId, Long> delays, long repairAfterNanos) {
        slowness.observe(nowNanos, members, delays);
        boolean mayRepair = repairAfterNanos > 0
                && !(areManySilent(members, trust::isFailed) && rules.hold(Rule.MANY_SILENT_HOLD_REPAIR));
        for (Member member : members.byId().values()) {
            // A front end may die before it has handed its replicas over.
            if (!member.is(Member.State.MEMBER)) continue;
            NodeId id = member.id();
            boolean isDue = mayRepair && trust.isFailed(id) && trust.silentNanos(id) >= repairAfterNanos;
            Condition next = isDue ? whenSilent(member) : whenHeard(member, members);
            if (next != member.condition()) return List.of(new Change.Marked(id, next));
            Optional<Member> spare =
                    isDue && member.isDead() && member.takesPart() ? spareFor(member, members) : Optional.empty();
            if (spare.isPresent())
                return List.of(new Change.Substituted(id, spare.get().id()));
        }
        return List.of();
    }

    /// The members that are silent without a known reason.
    static List<NodeId> silent(Members members, Predicate<NodeId> isSilent) {
        return members.takingPart().stream()
                .filter(member -> !member.isDead() && member.condition() != Condition.MAINTENANCE)
                .map(Member::id)
                .filter(isSilent)
                .toList();
    }

    /// True if more than one member, and more than a quarter of them, are silent. That is more likely a fault of the
    /// network or of a zone, and the copies would overload the others.
    static boolean areManySilent(Members members, Predicate<NodeId> isSilent) {
        int silentCount = silent(members, isSilent).size();
        long count =
                members.takingPart().stream().filter(member -> !member.isDead()).count();
        return silentCount > 1 && 4L * silentCount > count;
    }

    private Condition whenSilent(Member member) {
        boolean isHeld = member.condition() == Condition.MAINTENANCE && rules.hold(Rule.MAINTENANCE_HOLDS_REPAIR);
        return isHeld || member.isDead() ? member.condition() : Condition.DEAD;
    }

    private Condition whenHeard(Member member, Members members) {
        NodeId id = member.id();
        return switch (member.condition()) {
            case FIT -> slowness.isSlow(id) && mayLoseLeads(members) ? Condition.SLOW : Condition.FIT;
            case SLOW -> member.isFrontEnd() || slowness.hasRecovered(id) ? Condition.FIT : Condition.SLOW;
            case DEAD, REPLACED -> trust.isProven(id) ? Condition.FIT : member.condition();
            case MAINTENANCE, DAMAGED -> member.condition();
        };
    }

    /// At most half of the members are slow, so that the others can carry their load.
    private static boolean mayLoseLeads(Members members) {
        List<Member> all = members.takingPart();
        return 2
                        * (all.stream()
                                        .filter(each -> each.condition() == Condition.SLOW)
                                        .count()
                                + 1)
                <= all.size();
    }

    /// A spare of its region for a dead member, from its zone if there is one. A second spare is taken only for an
    /// empty zone.
    private Optional<Member> spareFor(Member dead, Members members) {
        String zone = dead.description().domain();
        Predicate<Member> isNear = member -> member.description().domain().equals(zone);
        boolean isFirst = dead.condition() == Condition.DEAD;
        if (!isFirst && members.takingPart().stream().filter(isNear).anyMatch(member -> !member.isDead()))
            return Optional.empty();
        return members.byId().values().stream()
                .filter(member -> member.is(Member.State.SPARE) && member.condition() == Condition.FIT)
                .filter(member ->
                        member.description().region().equals(dead.description().region()))
                .filter(member -> trust.isSteady(member.id()) && (isFirst || isNear.test(member)))
                .max(Comparator.comparing(isNear::test));
    }
}
