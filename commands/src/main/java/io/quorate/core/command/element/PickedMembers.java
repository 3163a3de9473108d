package io.quorate.core.command.element;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Execution;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Random members of a set, or random fields of a hash.
///
/// A few of many are picked one by one. If that fails too often, because most fields of a hash are past their deadlines
/// and still to be deleted, all are read.
public final class PickedMembers {
    /// Most picks that may find only hidden fields: each fetches rows twice.
    private static final int HIDDEN_MAX = 8;
    /// Most picks that may find a member again, beside one for each member wanted.
    private static final int REPEATED_MAX = 16;

    private PickedMembers() {}

    /// @param count number of distinct members; if negative, the number of picks with repetition
    public static List<Members.Member> of(Execution execution, Members members, long count) {
        if (count == 0 || members.count() == 0) return List.of();
        if (count < 0) return repeated(execution, members, RandomPicks.repeated(count));
        if (count < members.count() / RandomPicks.FEW_OF_ALL) {
            List<Members.Member> few = fewOf(execution, members, (int) count);
            if (few.size() == count) return few;
        }
        return among(execution, members.all(), count);
    }

    /// So many distinct ones of some members; all of them if there are no more.
    public static List<Members.Member> among(Execution execution, List<Members.Member> all, long count) {
        if (count >= all.size()) return all;
        List<Members.Member> picked = new ArrayList<>();
        for (int index : RandomPicks.distinct(execution, count, all.size())) picked.add(all.get(index));
        return picked;
    }

    private static List<Members.Member> repeated(Execution execution, Members members, int count) {
        List<Members.Member> picked = new ArrayList<>();
        for (int hidden = 0; picked.size() < count && hidden < HIDDEN_MAX; ) {
            Members.Member member = members.anyShown(execution.random(), execution.random());
            if (member == null) hidden++;
            else picked.add(member);
        }
        if (picked.size() == count) return picked;
        List<Members.Member> all = members.all();
        if (all.isEmpty()) return all;
        while (picked.size() < count) picked.add(all.get(RandomPicks.below(execution, all.size())));
        return picked;
    }

    /// @return fewer than `count` members if too many picks have found nothing new
    private static List<Members.Member> fewOf(Execution execution, Members members, int count) {
        SortedMap<byte[], Members.Member> picked = new TreeMap<>(Arrays::compareUnsigned);
        int hidden = 0;
        int repeated = 0;
        while (picked.size() < count && hidden < HIDDEN_MAX && repeated < count + REPEATED_MAX) {
            Members.Member member = members.anyShown(execution.random(), execution.random());
            if (member == null) hidden++;
            else if (picked.put(member.name(), member) != null) repeated++;
        }
        return List.copyOf(picked.values());
    }
}
