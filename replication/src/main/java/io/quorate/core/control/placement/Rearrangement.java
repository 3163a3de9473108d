package io.quorate.core.control.placement;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.RefusedException;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableSetting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;

/// An operator's request to change the members: a node gets a share of the data, replaces another node, or leaves.
///
/// Each request may be repeated, even while it is carried out. A request that would leave a partition without a
/// majority is refused before anything is moved; the metadata alone would allow it, and then wait for ever. Only
/// [GiveUp] accepts the loss.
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

    /// The cluster begins to use all that this release has, and refuses older programs from then on.
    record FinishUpgrade() implements Rearrangement {}

    /// A node is lost for good, and is removed at once. Partitions that it leaves without a majority are rebuilt.
    ///
    /// @param by the spare node that takes its place; empty if its replicas go to the other members
    record GiveUp(String node, Optional<String> by) implements Rearrangement {}

    /// A node hands its leads over, and is not repaired while it is silent; or that ends.
    record Maintain(String node, boolean isOn) implements Rearrangement {}

    /// A node gets a larger or smaller share of data and leads; with 0, none.
    record Weigh(NodeId node, int weight) implements Rearrangement {}

    /// Sets the silence after which a member is dead; 0 for never.
    record RepairAfter(long millis) implements Rearrangement {}

    /// Sets the order of pipelines.
    record OrderPipelines(PipelineOrder order) implements Rearrangement {}

    /// Sets whether the cluster gathers keys by itself.
    record Gather(GatherMode mode) implements Rearrangement {}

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
                case FinishUpgrade _ -> finishUpgrade(metadata, isAlive);
                case Maintain(String node, boolean isOn) -> maintain(metadata, named(metadata, node), isOn);
                case Weigh(NodeId node, int weight) -> weigh(metadata, node, weight, isAlive);
                case RepairAfter(long millis) -> repairAfter(metadata, millis);
                case OrderPipelines(PipelineOrder order) -> orderPipelines(metadata, order);
                case Gather(GatherMode mode) -> gather(metadata, mode);
                case Remove(String node) -> remove(metadata, named(metadata, node), isAlive);
                case GiveUp(String node, Optional<String> by) ->
                    giveUp(metadata, named(metadata, node), by.map(name -> named(metadata, name)), isAlive);
            };
        } catch (RefusedException refused) {
            return new Answer.Refused(refused.reason());
        }
    }

    private static Answer rewind(Metadata metadata, Change.TimeRewound change) {
        if (change.isMadeIn(metadata.tables().times())) return new Answer.Begun(Rewind.DONE);
        return new Answer.Make(change, Rewind.DONE);
    }

    private static Answer finishUpgrade(Metadata metadata, Predicate<NodeId> isAlive) {
        if (metadata.isCurrent()) return new Answer.Begun(finished(metadata.members()));
        RefusedException.unless(
                metadata.runsCurrent(), "nothing was done: a node runs an older release. Upgrade all nodes first");
        List<String> silent = metadata.members().present().stream()
                .filter(isAlive.negate())
                .map(metadata.members()::nameOf)
                .toList();
        RefusedException.unless(
                silent.isEmpty(),
                "nothing was done: the end of an upgrade needs all nodes, so start or remove "
                        + String.join(", ", silent));
        var change = Change.Raised.TO_CURRENT;
        return new Answer.Make(change, finished(after(metadata, change).members()));
    }

    private static String finished(Members members) {
        String words = "the upgrade is finished: older releases are refused\npipeline-order="
                + members.pipelineOrder().word();
        if (members.pipelineOrder() == PipelineOrder.CONNECTION)
            return words + ": the requests of a connection take effect in order";
        List<String> names =
                members.namingKeyOrder().stream().map(members::nameOf).sorted().toList();
        return words + (names.isEmpty() ? "" : ", as the settings of " + String.join(", ", names) + " say")
                + ": only the requests to one key take effect in order";
    }

    private static Answer maintain(Metadata metadata, Member member, boolean isOn) {
        String name = member.description().name();
        String words = isOn
                ? name + " is in maintenance: it hands its leads over, and keeps its replicas while it is down"
                : name + " is not in maintenance";
        if (isOn == (member.condition() == Condition.MAINTENANCE)) return new Answer.Begun(words);
        RefusedException.unless(
                !member.isDead() && member.condition() != Condition.DAMAGED,
                "the replicas of " + name
                        + " are being rebuilt already: start it and wait until it is fit, or remove it");
        var change = new Change.Marked(member.id(), isOn ? Condition.MAINTENANCE : Condition.FIT);
        after(metadata, change);
        return new Answer.Make(change, words);
    }

    private static Answer weigh(Metadata metadata, NodeId node, int weight, Predicate<NodeId> isAlive) {
        Member member = metadata.members()
                .find(node)
                .orElseThrow(() -> new RefusedException("this node has not joined its cluster yet"));
        if (member.description().weight() == weight) return new Answer.Begun("OK");
        var change = new Change.Weighed(node, weight);
        Metadata after = after(metadata, change);
        if (weight == 0 && member.takesPart()) {
            FrontEnds.unlessEnoughRemain(
                    metadata.members(), after.members(), metadata.tables().all());
            unlessMajoritiesLive(metadata, after, isAlive);
        }
        return new Answer.Make(change, "OK");
    }

    private static Answer repairAfter(Metadata metadata, long millis) {
        return metadata.members().repairAfterMillis().equals(OptionalLong.of(millis))
                ? new Answer.Begun("OK")
                : new Answer.Make(new Change.RepairTimeSet(millis), "OK");
    }

    private static Answer orderPipelines(Metadata metadata, PipelineOrder order) {
        if (metadata.members().pipelineOrder() == order) return new Answer.Begun("OK");
        return new Answer.Make(new Change.PipelineOrderSet(order), "OK");
    }

    private static Answer gather(Metadata metadata, GatherMode mode) {
        if (metadata.placements().policy().gather() == mode) return new Answer.Begun("OK");
        return new Answer.Make(new Change.GatherModeSet(mode), "OK");
    }

    /// The newest node with this name: a removed node's name may be used again.
    private static Member named(Metadata metadata, String name) {
        return metadata.members().byId().values().stream()
                .filter(member -> member.description().name().equals(name))
                .min(Comparator.comparing(member -> member.is(Member.State.REMOVED)))
                .orElseThrow(() -> new RefusedException("no node of this cluster is named " + name + ": there are "
                        + new Outage(metadata, _ -> true).names(present(metadata))));
    }

    private static List<NodeId> present(Metadata metadata) {
        return metadata.members().byId().keySet().stream()
                .filter(metadata.members()::isPresent)
                .toList();
    }

    private static Answer add(Metadata metadata, Member member) {
        String name = member.description().name();
        if (member.isFrontEnd())
            return new Answer.Begun(name + " is a front end, and gets no data until it is given a weight");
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
        if (old.condition() == Condition.REPLACED && by.takesPart()) return remove(metadata, old, isAlive);
        if (isReplaced(old, by)) return begun(metadata, old, words, isAlive);
        Change change = replacement(old, by, isAlive);
        unlessMajoritiesLive(metadata, after(metadata, change), isAlive);
        return new Answer.Make(change, words);
    }

    private static boolean isReplaced(Member old, Member by) {
        boolean isGoing = old.is(Member.State.REMOVED)
                || old.condition() == Condition.REPLACED
                || old.is(Member.State.LEAVING) && old.seats().isEmpty();
        return isGoing && by.takesPart();
    }

    /// A node may die while it leaves. The repeated request then says why it does not end.
    private static Answer begun(Metadata metadata, Member going, String words, Predicate<NodeId> isAlive) {
        if (going.is(Member.State.LEAVING) && !isAlive.test(going.id()))
            unlessCopied(new Outage(metadata, isAlive), metadata.members());
        return new Answer.Begun(words);
    }

    private static Change replacement(Member old, Member by, Predicate<NodeId> isAlive) {
        if (by.isFrontEnd()) {
            throw new RefusedException(by.description().name() + " is a front end: give it a weight, and then remove "
                    + old.description().name());
        }
        if (by.is(Member.State.MEMBER)) {
            throw new RefusedException(
                    by.description().name() + " has data of its own: it takes the place of a node only if"
                            + " it has none. Start a new node with an empty folder and --join, and name the new node");
        }
        if (!isAlive.test(by.id())) {
            throw new RefusedException(by.description().name() + " does not answer: start it first");
        }
        // A removed node has freed its seats, and the next member takes them.
        return old.is(Member.State.REMOVED) ? new Change.Admitted(by.id()) : new Change.Replaced(old.id(), by.id());
    }

    /// Takes two changes if the node has a successor: the successor gets its seats, then the node is removed.
    private static Answer giveUp(Metadata metadata, Member lost, Optional<Member> by, Predicate<NodeId> isAlive) {
        String name = lost.description().name();
        Optional<Member> successor = by.filter(its -> !isReplaced(lost, its));
        if (lost.is(Member.State.REMOVED) && successor.isEmpty()) return new Answer.Begun(name + " is removed");
        if (!lost.is(Member.State.REMOVED) && isAlive.test(lost.id())) {
            throw new RefusedException(name + " answers, and --force is for a node that is lost: leave it out");
        }
        List<NodeId> others = present(metadata).stream()
                .filter(node -> !node.equals(lost.id()))
                .toList();
        Change change =
                successor.map(its -> replacement(lost, its, isAlive)).orElseGet(() -> new Change.Removed(lost.id()));
        Metadata after = after(metadata, change);
        List<String> lines = new ArrayList<>();
        lines.add(name + " is given up"
                + by.map(its -> ", and " + its.description().name() + " takes its place")
                        .orElse("")
                + copies(after).orElse(""));
        List<String> losses = LossForecast.of(metadata, others::contains);
        lines.addAll(losses.isEmpty() ? List.of("no table loses its majority or its only replica") : losses);
        if (!losses.isEmpty()) {
            lines.add(
                    "transactions over several partitions that were under way may be in doubt: TRANSACTIONS lists them");
        }
        return new Answer.Make(change, String.join("\n", lines));
    }

    private static Answer remove(Metadata metadata, Member member, Predicate<NodeId> isAlive) {
        String name = member.description().name();
        if (member.is(Member.State.REMOVED)) return new Answer.Begun(name + " is removed");
        if (member.is(Member.State.LEAVING)) return begun(metadata, member, name + " leaves", isAlive);
        if (member.is(Member.State.SPARE) || member.isFrontEnd() && !metadata.isInvolved(member.id())) {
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

    /// Describes the effect on tables that want more copies, zones or regions than there can be.
    private static Optional<String> copies(Metadata after) {
        TableSetting setting = Ring.settingOf(after.members().takingPart());
        List<String> fewer = new ArrayList<>();
        for (Placement placement : after.placements().byId().values()) {
            PlacementClass wanted = placement.of();
            int copies = setting.replicaCount(wanted);
            if (copies >= wanted.n() || !after.tables().use(wanted)) continue;
            int mayFail = copies - (copies / 2 + 1);
            fewer.add("tables with n=" + wanted.n() + " then have " + copies + (copies == 1 ? " replica" : " replicas")
                    + ", of which " + (mayFail == 0 ? "none" : mayFail) + " may fail");
        }
        for (Table table : after.tables().all()) {
            setting.shortage(table.placement())
                    .ifPresent(why -> fewer.add("table " + table.name() + " is then not placed as it asks: " + why));
        }
        return fewer.isEmpty() ? Optional.empty() : Optional.of("; " + String.join("; ", fewer));
    }

    /// Replicas move one at a time. Each step needs a majority of the old set, and one of the new set.
    private static void unlessMajoritiesLive(Metadata before, Metadata after, Predicate<NodeId> isAlive) {
        var outage = new Outage(before, isAlive);
        unlessCopied(outage, after.members());
        var ring = new Ring(after.members().takingPart(), after.partitioning());
        for (PartitionId partition : outage.partitions()) {
            Placement placement = after.placements().byId().get(partition.placement());
            if (placement == null) continue;
            List<NodeId> replicas = ring.replicas(placement, partition.number());
            for (NodeId node : replicas) {
                String name = after.members().nameOf(node);
                RefusedException.unless(
                        !after.members().conditionOf(node).isDead()
                                || outage.replicasOf(partition).contains(node),
                        "some keys would have to move to " + name + ", which is dead: start or remove " + name
                                + " first, or add another node");
            }
            List<NodeId> silent = replicas.stream().filter(isAlive.negate()).toList();
            if (replicas.size() - silent.size() >= replicas.size() / 2 + 1) continue;
            throw new RefusedException("some keys then lie on " + outage.names(replicas) + ", and of these "
                    + areSilent(outage, silent) + ": that leaves no majority for " + outage.tables(List.of(partition))
                    + ". " + outage.waysOut(silent));
        }
    }

    /// Refuses a change while some partitions have too few living replicas to be copied.
    ///
    /// @param after the members after the change
    private static void unlessCopied(Outage outage, Members after) {
        List<PartitionId> stuck = outage.partitions().stream()
                .filter(partition ->
                        partition.isLeaderless() ? !isCopied(partition, outage, after) : outage.has(partition))
                .toList();
        SortedSet<NodeId> silent = outage.silent(stuck);
        if (silent.isEmpty()) return; // none, or they are being rebuilt
        Metadata metadata = outage.metadata();
        List<String> losses =
                LossForecast.of(metadata, node -> metadata.members().isPresent(node) && !silent.contains(node));
        throw new RefusedException("too few replicas of " + outage.tables(stuck) + " are left, because "
                + areSilent(outage, silent) + ". " + outage.waysOut(silent)
                + (losses.isEmpty() ? "" : ". Without " + outage.names(silent) + ", " + String.join("; ", losses)));
    }

    /// A replica without a leader is filled from so many others that every acknowledged write is on one of them. A
    /// silent node that leaves is not waited for, unless it has the only copy.
    private static boolean isCopied(PartitionId partition, Outage outage, Members after) {
        List<NodeId> replicas = outage.replicasOf(partition);
        int w = outage.tablesOf(partition).stream()
                .mapToInt(Outage::writers)
                .min()
                .orElse(1);
        long staying = replicas.stream().filter(after::takesPart).count();
        long needed = Math.max(1, Math.min(replicas.size() - w + 1, staying));
        return replicas.stream().filter(outage.isAlive()).count() >= needed;
    }

    private static String areSilent(Outage outage, Collection<NodeId> silent) {
        return outage.names(silent) + (silent.size() == 1 ? " does" : " do") + " not answer";
    }
}
