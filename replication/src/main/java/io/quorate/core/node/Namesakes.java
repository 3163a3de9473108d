package io.quorate.core.node;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// New nodes that ask to join under the name of a silent member, as a pod does that has lost its volume.
///
/// Such a node has an identity of its own, and so none of the member's votes. It takes the member's place if every
/// partition can do without that one. Otherwise it waits, so that the member can still return with its folder.
final class Namesakes {
    /// A controller that has just started must have time to hear the member.
    private static final long WAIT_NANOS = 3_000_000_000L;

    /// A node that has not asked for so long has gone.
    private static final long GONE_NANOS = 15_000_000_000L;

    /// @param former the member as it was at the first request
    private record Waiting(Member former, long firstNanos, long lastNanos) {}

    private final Map<NodeId, Waiting> waiting = new TreeMap<>();
    private final Predicate<NodeId> isAlive;
    private final Predicate<NodeId> isDispensable;

    Namesakes(Predicate<NodeId> isAlive, Predicate<NodeId> isDispensable) {
        this.isAlive = isAlive;
        this.isDispensable = isDispensable;
    }

    /// Takes a proposal, and returns the change that serves it.
    Change take(Change proposed, Metadata metadata, long nowNanos) {
        if (!(proposed instanceof Change.Joined(Newcomer newcomer))) return proposed;
        NodeId id = newcomer.process().node();
        Members members = metadata.members();
        Member former = members.byId().values().stream()
                .filter(member -> members.isPresent(member.id()))
                .filter(member -> member.description()
                        .name()
                        .equals(newcomer.description().name()))
                .findFirst()
                .orElse(null);
        if (former == null || members.find(id).isPresent()) return proposed;
        if (isAlive.test(former.id())) {
            waiting.remove(id);
            return proposed;
        }
        Waiting its = waiting.getOrDefault(id, new Waiting(former, nowNanos, nowNanos));
        waiting.put(id, new Waiting(its.former(), its.firstNanos(), nowNanos));
        return nowNanos - its.firstNanos() >= WAIT_NANOS && isDispensable.test(former.id())
                ? new Change.Reborn(newcomer, former.id())
                : proposed;
    }

    /// Gives a share of the data to each node that has joined because an operator has removed its namesake.
    void tick(Members members, long nowNanos, Consumer<Change> proposer) {
        waiting.entrySet()
                .removeIf(each -> members.isMember(each.getKey())
                        || nowNanos - each.getValue().lastNanos() > GONE_NANOS);
        waiting.forEach((id, its) -> {
            if (its.former().takesPart() && members.spares().contains(id)) proposer.accept(new Change.Admitted(id));
        });
    }

    /// An alarm for each node that has to wait, with the way out.
    List<String> alarms(Metadata metadata, boolean hasMajority) {
        List<String> alarms = new ArrayList<>();
        for (Waiting its : waiting.values()) {
            Member former = its.former();
            long patienceNanos = isDispensable.test(former.id()) ? GONE_NANOS : WAIT_NANOS;
            if (its.lastNanos() - its.firstNanos() < patienceNanos
                    || !metadata.members().isPresent(former.id())) continue;
            String name = former.description().name();
            if (isDispensable.test(former.id())) {
                alarms.add(name + " has returned with an empty folder, and the other nodes have all its data: run"
                        + " `quorate node remove " + name + " --force`");
                continue;
            }
            alarms.add(name + " has returned with an empty folder, and cannot be rebuilt safely: give it its folder"
                    + " back, and start all other nodes. If the folder is lost, "
                    + (hasMajority
                            ? "run `quorate node remove " + name + " --force`, which may lose writes"
                            : "and no majority can return, run `quorate recover` on a stopped survivor"));
        }
        return alarms;
    }
}
