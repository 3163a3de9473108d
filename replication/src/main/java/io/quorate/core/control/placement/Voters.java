package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Zones;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/// Chooses the voters on the log of `system`: few enough to agree fast, and an odd number, because one more voter would
/// not tolerate more failures.
public final class Voters {
    /// Five voters tolerate two failures at once; each further voter would make every change slower.
    static final int COUNT_MAX = 5;

    private Voters() {}

    /// The next step towards the wanted voters: one more, or one fewer.
    ///
    /// @param current the set that is established in the log of `system`
    /// @param isFailed whether a node should be replaced, if there is another candidate
    /// @return the next set; empty if the current one is right
    public static Optional<ReplicaSet> next(
            ReplicaSet current, Members members, Predicate<NodeId> isFailed, Rules rules) {
        List<NodeId> wanted = wanted(current::contains, members, isFailed, rules);
        // A region's nodes fail one after the other. Two of them in a set of four would take its majority along.
        Optional<NodeId> failed = current.nodes().stream()
                .filter(node -> !wanted.contains(node) && isFailed.test(node))
                .findFirst();
        boolean isFull = current.size() >= Math.max(3, wanted.size());
        if (failed.isPresent() && isFull && isSpread(members) && rules.hold(Rule.FAILED_VOTER_LEAVES_FIRST))
            return failed.map(current::without);
        if (current.size() <= wanted.size()) {
            Optional<NodeId> missing =
                    wanted.stream().filter(node -> !current.contains(node)).findFirst();
            if (missing.isPresent()) return missing.map(current::with);
        }
        // A voter is replaced by adding one first, so that it is not missed in between.
        return current.nodes().stream()
                .filter(node -> !wanted.contains(node))
                .max(Comparator.comparing(isFailed::test))
                .map(current::without);
    }

    /// The first voters of a cluster.
    public static List<NodeId> first(Members members) {
        return wanted(_ -> false, members, _ -> false, Rules.ALL);
    }

    /// True if the voters can be placed so that no region has their majority.
    private static boolean isSpread(Members members) {
        return members.takingPart().stream()
                        .map(member -> member.description().region())
                        .distinct()
                        .count()
                >= 3;
    }

    private static List<NodeId> wanted(
            Predicate<NodeId> isVoting, Members members, Predicate<NodeId> isFailed, Rules rules) {
        List<Member> candidates = new ArrayList<>(members.takingPart());
        // Dead voters are only kept to make three.
        int livingCount =
                (int) candidates.stream().filter(member -> !member.isDead()).count();
        int count = count(Math.max(livingCount, Math.min(3, candidates.size())));
        boolean isSpread = isSpread(members) && rules.hold(Rule.VOTERS_SPAN_REGIONS);
        if (isSpread
                && !Ring.settingOf(candidates.stream()
                                .filter(member -> !member.isDead())
                                .toList())
                        .survivesRegion(count, Zones.ANY)) count = 3;
        Map<String, Integer> inRegion = new TreeMap<>();
        // A silent region keeps its vote until its nodes are dead: it may be back before the next one is lost.
        ToIntFunction<Member> crowding = member -> !isSpread
                ? 0
                : member.isDead()
                        ? COUNT_MAX
                        : inRegion.getOrDefault(member.description().region(), 0);
        List<NodeId> wanted = new ArrayList<>(count);
        Map<String, Integer> inZone = new TreeMap<>();
        while (wanted.size() < count) {
            Member best = candidates.stream()
                    .min(Comparator.comparingInt(crowding)
                            .thenComparing(member -> isFailed.test(member.id()))
                            .thenComparing(member ->
                                    inZone.getOrDefault(member.description().domain(), 0))
                            .thenComparing(member -> !isVoting.test(member.id()))
                            .thenComparing(Member::id))
                    .orElseThrow();
            candidates.remove(best);
            wanted.add(best.id());
            inZone.merge(best.description().domain(), 1, Integer::sum);
            inRegion.merge(best.description().region(), 1, Integer::sum);
        }
        return wanted;
    }

    /// Two nodes vote together although they tolerate no failure: a single voter would take the metadata with it if
    /// it were lost.
    private static int count(int members) {
        if (members <= 2) return members;
        return members < COUNT_MAX ? 3 : COUNT_MAX;
    }
}
