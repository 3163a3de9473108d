package io.quorate.core.control.bootstrap;

import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides how nodes that know only each other's addresses form one cluster, and never two.
///
/// Once all nodes of the list hear each other, the first of them pledges itself to itself, and so becomes the former:
/// the node that will form the cluster. The others pledge themselves to the former, which forms the cluster when all
/// have done so. If one of the nodes holds single-node data, it counts as the first, and its data becomes that of the
/// cluster.
///
/// A node that is pledged to another one has given up forming a cluster itself. It may take that back only when all
/// nodes hear each other, there is no former, and it is the first. Assume that two clusters were formed from one list:
/// then each former would have been pledged to the other one before it became the first of all, but there is only one
/// first. (A node whose folder is emptied meanwhile is a new node: whoever empties the folder takes that risk.)
public final class Formation {
    private Formation() {}

    /// The next step of a node.
    public sealed interface Step {
        /// Nothing to do yet: ask again after a message or some time.
        record Wait(String reason) implements Step {}

        /// Make the pledge durable, then include it in the introductions.
        record Promise(NodeId former) implements Step {}

        /// Form the cluster with these founders, this node included, in the order of the list.
        record Form(List<Newcomer> founders) implements Step {}

        /// Ask one of these nodes to be let into their cluster.
        record Join(long clusterId, List<NodeId> through) implements Step {}

        /// The node cannot continue; an operator has to act on the reason.
        record Refuse(String reason) implements Step {}
    }

    /// @param self the introduction of this node, which belongs to no cluster
    /// @param heard the latest introductions of the other listed nodes that were heard recently
    public static Step next(Introduction self, Collection<Introduction> heard) {
        SortedMap<Long, List<NodeId>> clusters = clusters(heard);
        Optional<String> contradiction = contradiction(self, heard);
        if (contradiction.isPresent()) return new Step.Refuse(contradiction.get());
        if (clusters.size() > 1) {
            return new Step.Refuse("the nodes of the list belong to different clusters, " + hex(clusters.keySet())
                    + ": list only the nodes of the one to join");
        }
        if (!clusters.isEmpty() && self.hasData()) {
            return new Step.Refuse(self.name()
                    + " holds single-node data, but other nodes of the list belong"
                    + " to cluster " + hex(clusters.firstKey()) + " already: start it without --join, or with an empty"
                    + " folder to join that cluster");
        }
        if (!clusters.isEmpty()) {
            return new Step.Join(
                    clusters.firstKey(), clusters.values().iterator().next());
        }
        if (!self.list().contains(self.place())) {
            return new Step.Wait(self.name() + " has the address " + self.place() + ", which is not on its own list "
                    + new TreeSet<>(self.list()) + ": it can only wait until these nodes have a cluster to join");
        }

        List<Introduction> present = new ArrayList<>(heard);
        present.add(self);
        // The node with data comes first, so that no other node forms the cluster.
        present.sort(Comparator.comparing(Introduction::hasData).reversed().thenComparing(Introduction::place));
        return self.isFormer() ? form(self, present) : pledge(self, present);
    }

    /// As above, for a list of names behind which the nodes find each other. All nodes that are heard form the cluster,
    /// once they are enough. Two clusters are still never formed, if that is the number of all nodes.
    ///
    /// @param count the least number of founders; 0 if this node is only to join
    public static Step next(Introduction self, Collection<Introduction> heard, int count) {
        List<String> places = Stream.concat(Stream.of(self), heard.stream())
                .map(Introduction::place)
                .toList();
        List<Introduction> others = heard.stream()
                .map(other ->
                        new TreeSet<>(other.list()).equals(new TreeSet<>(self.list())) ? other.listing(places) : other)
                .toList();
        Step step = next(self.listing(places), others);
        if (step instanceof Step.Join || step instanceof Step.Refuse || count > 0 && places.size() >= count)
            return step;
        String names = String.join(", ", self.list());
        return new Step.Wait(
                count == 0
                        ? "finds no cluster at " + names + ": to form one, start all its nodes with --expect N"
                        : "has found " + places.size() + " of " + count + " nodes at " + names
                                + ": all must be up to form a cluster");
    }

    /// Pledges to a former, if there is one; otherwise the first of the list pledges to itself.
    private static Step pledge(Introduction self, List<Introduction> present) {
        if (present.size() < self.list().size()) {
            return new Step.Wait(
                    "waits for " + missing(self, present) + ": all nodes of the list must be up to form a cluster");
        }
        if (self.hasData()) return new Step.Promise(self.id());
        Optional<Introduction> former = firstFormer(present);
        if (former.isPresent()) {
            return self.isPledgedTo(former.get().id())
                    ? new Step.Wait("waits for " + former.get().name() + " to form the cluster")
                    : new Step.Promise(former.get().id());
        }
        Introduction first = present.getFirst();
        return first.equals(self)
                ? new Step.Promise(self.id())
                : new Step.Wait("waits for " + first.name() + ", the first of the list, to form the cluster");
    }

    private static Step form(Introduction self, List<Introduction> present) {
        // Of two formers the second gives up. Otherwise each might wait for ever for nodes pledged to the other one.
        Introduction first = firstFormer(present).orElse(self);
        if (!first.equals(self)) return new Step.Promise(first.id());
        List<Newcomer> founders = present.stream()
                .filter(each -> each.isPledgedTo(self.id()))
                .map(Introduction::newcomer)
                .toList();
        int listed = self.list().size();
        if (founders.size() == listed) return new Step.Form(founders);
        return new Step.Wait("waits until these nodes let it form the cluster: " + missing(self, present, self.id()));
    }

    private static Optional<Introduction> firstFormer(List<Introduction> present) {
        return present.stream().filter(Introduction::isFormer).findFirst();
    }

    private static SortedSet<String> missing(Introduction self, List<Introduction> present) {
        SortedSet<String> missing = new TreeSet<>(self.list());
        present.forEach(each -> missing.remove(each.place()));
        return missing;
    }

    private static SortedSet<String> missing(Introduction self, List<Introduction> present, NodeId former) {
        return missing(
                self, present.stream().filter(each -> each.isPledgedTo(former)).toList());
    }

    private static Optional<String> contradiction(Introduction self, Collection<Introduction> heard) {
        SortedSet<String> list = new TreeSet<>(self.list());
        SortedSet<String> names = new TreeSet<>();
        names.add(self.name());
        for (Introduction other : heard) {
            if (!names.add(other.name())) return Optional.of("two nodes are named " + other.name() + ": rename one");
            if (self.hasData() && other.hasData()) {
                return Optional.of(self.name() + " and " + other.name() + " both hold single-node data,"
                        + " and only one node can bring its data: start the other with an empty folder");
            }
            // A node in a cluster no longer uses its list.
            boolean isSettled = other.state() instanceof Introduction.State.Settled;
            if (!isSettled && !self.restore().equals(other.restore())) {
                return Optional.of("node " + self.name() + " has restore='" + self.restore() + "' and node "
                        + other.name() + " has '" + other.restore() + "': give all nodes the same backup");
            }
            SortedSet<String> otherList = new TreeSet<>(other.list());
            if (!isSettled && !list.equals(otherList)) {
                return Optional.of("node " + self.name() + " lists " + list + " and node " + other.name() + " lists "
                        + otherList + ": give all nodes the same list");
            }
        }
        return Optional.empty();
    }

    private static SortedMap<Long, List<NodeId>> clusters(Collection<Introduction> heard) {
        SortedMap<Long, List<NodeId>> clusters = new TreeMap<>();
        for (Introduction other : heard) {
            if (other.state() instanceof Introduction.State.Settled settled) {
                clusters.computeIfAbsent(settled.clusterId(), _ -> new ArrayList<>())
                        .add(other.id());
            }
        }
        return clusters;
    }

    private static String hex(long clusterId) {
        return Long.toHexString(clusterId);
    }

    private static String hex(Collection<Long> clusterIds) {
        return clusterIds.stream().map(Formation::hex).collect(Collectors.joining(", "));
    }
}
