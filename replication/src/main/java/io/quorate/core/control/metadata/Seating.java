package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The replica sets of a partition without a leader. While the set changes, the current and the next one are in force.
///
/// @param version grows with every change
/// @param current the replicas of the current set
/// @param next the replicas of the next set; empty while nothing changes
/// @param filled replicas of the next set that have all rows which they need
/// @param absent replicas that leave, or have left, while their nodes were dead. Each may have writes that no other
///     has, and hands them over when it returns. Until then no tombstone is collected, and no time is closed
public record Seating(long version, List<Seat> current, List<Seat> next, SortedSet<NodeId> filled, List<Seat> absent) {
    /// Smallest encoding of replica sets.
    static final int BYTES_MIN = 1 + 1 + Seat.BYTES_MIN + 2;

    public Seating {
        if (current.isEmpty()) throw new IllegalArgumentException("no replicas in version " + version);
        current = List.copyOf(current);
        next = List.copyOf(next);
        filled = Collections.unmodifiableSortedSet(new TreeSet<>(filled));
        absent = List.copyOf(absent);
    }

    /// Replica sets without absent replicas.
    public Seating(long version, List<Seat> current, List<Seat> next, SortedSet<NodeId> filled) {
        this(version, current, next, filled, List.of());
    }

    static Seating born(ReplicaSet replicas) {
        List<Seat> seats =
                replicas.nodes().stream().map(node -> new Seat(node, 1)).toList();
        return new Seating(1, seats, List.of(), Collections.emptySortedSet());
    }

    /// True while the replica set changes.
    public boolean isChanging() {
        return !next.isEmpty();
    }

    /// The replica of a node; empty if it has none.
    public Optional<Seat> of(NodeId node) {
        return Stream.concat(current.stream(), next.stream())
                .filter(seat -> seat.node().equals(node))
                .findFirst();
    }

    /// The seat to which the rows on a node belong, even an absent one; empty if the node is to keep none.
    public Optional<Seat> keptBy(NodeId node) {
        return of(node).or(() ->
                absent.stream().filter(seat -> seat.node().equals(node)).findFirst());
    }

    public boolean isAbsent(NodeId node) {
        return nodes(absent).contains(node);
    }

    /// True for an absent replica that is in no set any more. A new seat would empty it.
    public boolean mustHandOver(NodeId node) {
        return isAbsent(node) && of(node).isEmpty();
    }

    /// The replica set that stands once nothing changes any more.
    public ReplicaSet last() {
        return ReplicaSet.of(nodes(isChanging() ? next : current));
    }

    public static List<NodeId> nodes(List<Seat> seats) {
        return seats.stream().map(Seat::node).toList();
    }

    /// True if a replica of the next set has to take the rows of the current set: each new one and, if the next set is
    /// smaller, every one. So for each leaving replica that has a write, another one takes it.
    public boolean mustFill(NodeId node) {
        return nodes(next).contains(node) && (!nodes(current).contains(node) || next.size() < current.size());
    }

    /// Begins a change, or gives the next set up for another one: the current set is in force all the time.
    ///
    /// @param dead the replicas of the current set that are absent from now on
    Seating changed(long known, ReplicaSet wanted, List<NodeId> dead) {
        unlessCurrent(known);
        List<Seat> missing = new ArrayList<>(absent);
        missing.removeAll(current);
        current.stream().filter(seat -> dead.contains(seat.node())).forEach(missing::add);
        unless(
                !wanted.equals(last()) || !absent.containsAll(missing),
                "the replica set " + wanted + " is the next one already");
        for (NodeId node : nodes(missing)) unless(!wanted.contains(node), "node " + node + " has rows to hand over");
        long now = version + 1;
        List<Seat> seats = new ArrayList<>();
        for (NodeId node : wanted.nodes()) {
            seats.add(current.stream()
                    .filter(seat -> seat.node().equals(node))
                    .findFirst()
                    .orElse(new Seat(node, now)));
        }
        boolean isAsBefore = nodes(seats).equals(nodes(current));
        return new Seating(now, current, isAsBefore ? List.of() : seats, Collections.emptySortedSet(), missing);
    }

    /// Records that a replica of the next set has its rows. The last one lets the next set stand alone.
    Seating filled(long known, NodeId node) {
        unlessCurrent(known);
        unless(mustFill(node) && !filled.contains(node), "node " + node + " has nothing to fill");
        SortedSet<NodeId> more = new TreeSet<>(filled);
        more.add(node);
        boolean isComplete = nodes(next).stream().allMatch(each -> !mustFill(each) || more.contains(each));
        return isComplete
                ? new Seating(version + 1, next, List.of(), Collections.emptySortedSet(), absent)
                : new Seating(version, current, next, more, absent);
    }

    /// Records that the current set has the rows of an absent replica.
    Seating handedOver(long known, NodeId node) {
        unlessCurrent(known);
        unless(mustHandOver(node), "node " + node + " has nothing to hand over");
        return withoutAbsent(node);
    }

    /// The next version, in which new replicas have to report again that they are filled.
    Seating withoutAbsent(NodeId node) {
        List<Seat> left =
                absent.stream().filter(seat -> !seat.node().equals(node)).toList();
        return new Seating(version + 1, current, next, Collections.emptySortedSet(), left);
    }

    private void unlessCurrent(long known) {
        unless(known == version, "the replica sets are of version " + version + ", not " + known);
    }

    void encode(ByteSink sink) {
        sink.putVarint(version);
        Fields.put(sink, current, Seat::encode);
        Fields.put(sink, next, Seat::encode);
        Fields.put(sink, filled, NodeId::encode);
        Fields.put(sink, absent, Seat::encode);
    }

    static Seating decode(ByteSource source, boolean hasAbsent) {
        return new Seating(
                source.getVarint(),
                Fields.list(source, Seat.BYTES_MIN, Seat::decode),
                Fields.list(source, Seat.BYTES_MIN, Seat::decode),
                new TreeSet<>(Fields.list(source, NodeId.BYTES, NodeId::decode)),
                hasAbsent ? Fields.list(source, Seat.BYTES_MIN, Seat::decode) : List.of());
    }
}
