package io.quorate.core.control;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;

/// An operator's request to change the members: a node gets a share of the data, replaces another node, or leaves.
///
/// Each request may be repeated, even while it is carried out. A request that would leave a partition without a
/// majority is refused before anything is moved; the metadata alone would allow it, and then wait for ever.
public sealed interface Rearrangement {
    /// A spare node gets a share of the data from all others; a leaving node stays.
    record Add(String node) implements Rearrangement {}

    /// A spare node takes the place of another one, which is removed once it holds no data.
    record Replace(String node, String by) implements Rearrangement {}

    /// A node's replicas move to the other nodes; then it is removed.
    record Remove(String node) implements Rearrangement {}

    /// The time of all partitions goes back: see [Change.TimeRewound].
    record Rewind(long millis) implements Rearrangement {
        /// The answer once the time is rewound.
        public static final String DONE = "the time of all partitions follows the clock again";
    }

    /// The judgement on a request.
    sealed interface Answer {
        /// Make this change.
        ///
        /// @param words describes the effect
        record Make(Change change, String words) implements Answer {}

        /// The request is being carried out, or is complete.
        record Begun(String words) implements Answer {}

        /// @param reason the problem, the value, and a way out
        record Refused(String reason) implements Answer {}
    }

    /// Judges the request by the given metadata.
    ///
    /// @param isAlive whether a node is currently heard
    default Answer judge(Metadata metadata, Predicate<NodeId> isAlive) {
        try {
            return switch (this) {
                case Add(String node) -> add(metadata, named(metadata, node));
                case Replace(String node, String by) ->
                    replace(metadata, named(metadata, node), named(metadata, by), isAlive);
                case Rewind(long millis) -> rewind(metadata, new Change.TimeRewound(millis));
                case Remove(String node) -> remove(metadata, named(metadata, node), isAlive);
            };
        } catch (RefusedException refused) {
            return new Answer.Refused(refused.reason());
        }
    }

    private static Answer rewind(Metadata metadata, Change.TimeRewound change) {
        if (change.isMadeIn(metadata.tables().times())) return new Answer.Begun(Rewind.DONE);
        int level = change.levelNeeded();
        if (metadata.members().level() < level) {
            throw new RefusedException("nothing was done: a node runs an older release. Upgrade all nodes first");
        }
        return new Answer.Make(metadata.level() < level ? new Change.Raised(level) : change, Rewind.DONE);
    }

    /// The newest node with this name: a removed node's name may be used again.
    private static Member named(Metadata metadata, String name) {
        return metadata.members().byId().values().stream()
                .filter(member -> member.description().name().equals(name))
                .min(Comparator.comparing(member -> member.is(Member.State.REMOVED)))
                .orElseThrow(() -> new RefusedException("no node of this cluster is named " + name + ": there are "
                        + names(
                                metadata.members().byId().values().stream()
                                        .filter(member -> !member.is(Member.State.REMOVED))
                                        .map(Member::id)
                                        .toList(),
                                metadata)));
    }

    private static Answer add(Metadata metadata, Member member) {
        String name = member.description().name();
        if (member.is(Member.State.MEMBER)) return new Answer.Begun(name + " has a share of the data");
        var change = new Change.Admitted(member.id());
        Metadata after = after(metadata, change);
        int members = after.members().takingPart().size();
        return new Answer.Make(
                change,
                name + " gets its share, about 1/" + members + " of the data"
                        + copies(after).orElse(""));
    }

    private static Answer replace(Metadata metadata, Member old, Member by, Predicate<NodeId> isAlive) {
        String words = by.description().name() + " takes the place of "
                + old.description().name();
        boolean isGoing = old.is(Member.State.REMOVED)
                || old.is(Member.State.LEAVING) && old.seats().isEmpty();
        if (isGoing && by.is(Member.State.MEMBER)) return new Answer.Begun(words);
        var change = new Change.Replaced(old.id(), by.id());
        if (by.is(Member.State.MEMBER)) {
            throw new RefusedException(
                    by.description().name() + " has data of its own: it takes the place of a node only if"
                            + " it has none. Start a new node with an empty folder and --join, and name the new node");
        }
        if (!isAlive.test(by.id())) {
            throw new RefusedException(by.description().name() + " does not answer: start it first");
        }
        unlessMajoritiesLive(metadata, after(metadata, change), isAlive);
        return new Answer.Make(change, words);
    }

    private static Answer remove(Metadata metadata, Member member, Predicate<NodeId> isAlive) {
        String name = member.description().name();
        if (member.is(Member.State.REMOVED)) return new Answer.Begun(name + " is removed");
        if (member.is(Member.State.LEAVING)) return new Answer.Begun(name + " leaves");
        if (member.is(Member.State.SPARE)) {
            // Not removed at once: it may have been given data that this node does not know of yet.
            return new Answer.Make(new Change.Leaving(member.id()), name + " has no data and is removed");
        }
        var change = new Change.Leaving(member.id());
        Metadata after = after(metadata, change);
        unlessMajoritiesLive(metadata, after, isAlive);
        return new Answer.Make(
                change,
                name + " leaves, its replicas move to the others"
                        + copies(after).orElse(""));
    }

    private static Metadata after(Metadata metadata, Change change) {
        return switch (metadata.apply(change, Rules.ALL)) {
            case Metadata.Outcome.Changed(Metadata after) -> after;
            case Metadata.Outcome.Refused(String reason) -> throw new RefusedException(named(reason, metadata));
        };
    }

    /// Replaces the identities of nodes in a reason by their names.
    private static String named(String reason, Metadata metadata) {
        String named = reason;
        for (Member member : metadata.members().byId().values()) {
            named = named.replaceAll(
                    "\\b(node )?" + member.id() + "\\b",
                    Matcher.quoteReplacement(member.description().name()));
        }
        return named;
    }

    /// Describes the effect on tables that want more copies than there can be.
    private static Optional<String> copies(Metadata after) {
        var ring = new Ring(after.members().takingPart(), after.partitioning());
        List<String> fewer = new ArrayList<>();
        for (Placement placement : after.placements().byId().values()) {
            PlacementClass wanted = placement.of();
            int copies = ring.replicaCount(wanted);
            if (copies >= wanted.n()) continue;
            int mayFail = copies - (copies / 2 + 1);
            fewer.add("tables with n=" + wanted.n() + " then have " + copies + (copies == 1 ? " copy" : " copies")
                    + ", of which " + (mayFail == 0 ? "none" : mayFail) + " may fail");
        }
        return fewer.isEmpty() ? Optional.empty() : Optional.of("; " + String.join("; ", fewer));
    }

    /// Replicas move one at a time. Each step needs a majority of the old set, and one of the new set.
    private static void unlessMajoritiesLive(Metadata before, Metadata after, Predicate<NodeId> isAlive) {
        var ring = new Ring(after.members().takingPart(), after.partitioning());
        after.placements().forEach((partition, state) -> {
            unlessMajorityLives(state.current().nodes(), "now", before, isAlive);
            Placement placement =
                    Objects.requireNonNull(after.placements().byId().get(partition.placement()));
            unlessMajorityLives(ring.replicas(partition.number(), placement.of()), "then", before, isAlive);
        });
        for (LeaderlessPlacement placement : after.leaderless().byId().values()) {
            Table table = after.tables().find(placement.table()).orElseThrow().table();
            int w = table.quorum().map(options -> table.replicas(options.w())).orElse(1);
            for (Seating seating : placement.partitions()) unlessCopied(seating, w, after, isAlive);
        }
    }

    /// A replica without a leader is filled from so many others that every acknowledged write is on one of them. A
    /// silent node that leaves is not waited for.
    private static void unlessCopied(Seating seating, int w, Metadata metadata, Predicate<NodeId> isAlive) {
        List<NodeId> replicas = Seating.nodes(seating.current());
        List<NodeId> staying =
                replicas.stream().filter(metadata.members()::takesPart).toList();
        List<NodeId> silent = staying.stream().filter(isAlive.negate()).toList();
        int needed = Math.min(replicas.size() - w + 1, staying.size());
        if (replicas.stream().filter(isAlive).count() >= needed) return;
        throw new RefusedException("some keys lie on " + names(replicas, metadata) + ", and of these "
                + names(silent, metadata) + (silent.size() == 1 ? " does" : " do")
                + " not answer: some writes may be there alone. Start the silent nodes first");
    }

    private static void unlessMajorityLives(
            List<NodeId> replicas, String when, Metadata metadata, Predicate<NodeId> isAlive) {
        List<NodeId> silent = replicas.stream().filter(isAlive.negate()).toList();
        if (replicas.size() - silent.size() >= replicas.size() / 2 + 1) return;
        throw new RefusedException("some keys " + when + " lie on " + names(replicas, metadata) + ", and of these "
                + names(silent, metadata) + (silent.size() == 1 ? " does" : " do")
                + " not answer: that leaves no majority. Start or replace the silent nodes first");
    }

    private static String names(List<NodeId> nodes, Metadata metadata) {
        SortedSet<String> names = nodes.stream()
                .map(node -> metadata.members()
                        .find(node)
                        .map(member -> member.description().name())
                        .orElseGet(node::toString))
                .collect(Collectors.toCollection(TreeSet::new));
        return String.join(", ", names);
    }
}
