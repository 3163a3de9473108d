package io.quorate.core.control.placement;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Regions;
import io.quorate.core.table.Table;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The limit on nodes with the weight 0: they must not cost a table a copy, a zone or a region, nor the metadata their
/// three voters.
public final class FrontEnds {
    private static final int VOTERS_MIN = 3;

    private FrontEnds() {}

    /// As below, for the founders of a cluster.
    public static void unlessEnoughRemain(List<Newcomer> founders, Collection<Table> tables) {
        if (founders.stream().noneMatch(Newcomer::isFrontEnd)) return;
        Members all = Members.NONE;
        Members wished = Members.NONE;
        for (Newcomer founder : founders) {
            all = all.joined(founder.holdingData(), Member.State.MEMBER, Rules.ALL);
            wished = wished.joined(founder, Member.State.MEMBER, Rules.ALL);
        }
        unlessEnoughRemain(all, wished, tables);
    }

    /// @param before the members while the nodes in question hold data
    /// @throws RefusedException with the shortage and the way out
    public static void unlessEnoughRemain(Members before, Members after, Collection<Table> tables) {
        int left = after.takingPart().size();
        unless(
                left >= Math.min(VOTERS_MIN, before.takingPart().size()),
                "weight=0 would leave too few nodes with data, " + left + " where " + VOTERS_MIN
                        + " are needed: add a node first");
        var former = new Ring(before.takingPart(), Partitioning.DEFAULT);
        var next = new Ring(after.takingPart(), Partitioning.DEFAULT);
        Set<String> emptied = regionsOf(before);
        emptied.removeAll(regionsOf(after));
        for (Table table : tables) {
            Redundancy had = Redundancy.of(former.replicas(0, table.placement()), before);
            Redundancy has = Redundancy.of(next.replicas(0, table.placement()), after);
            String shortage = "weight=0 would leave table " + table.name() + " too few ";
            Regions named = table.placement().regions();
            unless(
                    has.regions() >= had.regions()
                            && (has.survivesRegion() || !had.survivesRegion())
                            && !emptied.contains(named.leader())
                            && named.followers().stream().noneMatch(emptied::contains),
                    shortage + "nodes in a region: add a node to the same region first");
            unless(
                    has.zones() >= had.zones(),
                    shortage + "zones, " + has.zones() + " instead of " + had.zones()
                            + ": add a node to the same zone first");
            unless(
                    has.copies() >= had.copies(),
                    shortage + "nodes, " + has.copies() + " instead of " + had.copies() + ": add a node first");
        }
    }

    private static Set<String> regionsOf(Members members) {
        Set<String> regions = new TreeSet<>();
        for (Member member : members.takingPart())
            regions.add(member.description().region());
        regions.remove("");
        return regions;
    }
}
