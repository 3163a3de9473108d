package io.quorate.core.shard.blocking;

import io.quorate.core.identity.ShardId;
import io.quorate.core.shard.partition.PartitionLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Waiting requests of other nodes that were passed over when there were data, because their node was out of reach, or
/// their partition overloaded.
///
/// They are out of the lines of their keys meanwhile, or each write would pass over all of them again. All requests of
/// a node in a partition return together, to their old places.
final class PassedOver {
    private record Group(ShardId node, int partition) {}

    private static final Comparator<Group> ORDER =
            Comparator.comparing(Group::node).thenComparingInt(Group::partition);

    private final KeyWaits keyWaits;
    private final Map<Group, Set<KeyWaits.Wait>> groups = new TreeMap<>(ORDER);

    PassedOver(KeyWaits keyWaits) {
        this.keyWaits = keyWaits;
    }

    /// True if a reply to the request would reach its client's node now.
    static boolean mayRun(KeyWaits.Wait wait) {
        PartitionLog log = wait.request().log();
        boolean isOverloaded = log.epoch() > 0 && !log.isServing();
        return !isOverloaded && wait.connection().client().isInReach();
    }

    private static Group groupOf(KeyWaits.Wait wait) {
        ShardId node = wait.connection().client().origin().orElseThrow(); // all others run at once
        return new Group(node, wait.request().target().number());
    }

    /// Takes a request out of its lines.
    void add(KeyWaits.Wait wait) {
        groups.computeIfAbsent(groupOf(wait), _ -> new LinkedHashSet<>()).add(wait);
        keyWaits.stepAside(wait);
    }

    /// Returns a request to its lines, if it was passed over: its client has sent it again, or does not wait any more.
    void remove(KeyWaits.Wait wait) {
        if (groups.isEmpty()) return;
        Group group = groupOf(wait);
        Set<KeyWaits.Wait> its = groups.get(group);
        if (its == null || !its.remove(wait)) return;
        if (its.isEmpty()) groups.remove(group);
        keyWaits.stepBack(wait);
    }

    /// Returns the requests that may run now to their lines.
    ///
    /// @return these requests, which may have missed data
    List<KeyWaits.Wait> back() {
        if (groups.isEmpty()) return List.of();
        List<KeyWaits.Wait> back = new ArrayList<>();
        groups.values().removeIf(its -> {
            boolean mayRun = mayRun(its.iterator().next());
            if (mayRun) back.addAll(its);
            return mayRun;
        });
        back.sort(KeyWaits.FIRST_COME);
        back.forEach(keyWaits::stepBack);
        return back;
    }
}
