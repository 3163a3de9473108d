package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.Member.State.LEAVING;
import static io.quorate.core.control.metadata.Member.State.MEMBER;
import static io.quorate.core.control.metadata.Member.State.REMOVED;
import static io.quorate.core.control.metadata.Member.State.SPARE;
import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// All nodes that ever belonged to the cluster, with the rules by which they join, restart and leave.
///
/// @param byId includes removed nodes
/// @param repairAfterMillis the silence after which a member is dead, 0 for never; empty while the controller's own
///     setting holds
/// @param pipelineOrder the order that all members give their clients
public record Members(SortedMap<NodeId, Member> byId, OptionalLong repairAfterMillis, PipelineOrder pipelineOrder) {
    public static final Members NONE =
            new Members(Collections.emptySortedMap(), OptionalLong.empty(), PipelineOrder.KEY);

    public Members {
        byId = Sorted.copyOf(byId);
    }

    /// True if the node belongs to the cluster, and was not removed.
    public boolean isPresent(NodeId id) {
        Member member = byId.get(id);
        return member != null && !member.is(REMOVED);
    }

    /// All nodes but the removed ones.
    public SortedSet<NodeId> present() {
        return ids(member -> !member.is(REMOVED));
    }

    /// The number of shards that all nodes run, as they have described themselves.
    public int shardCount() {
        return byId.values().stream()
                .filter(member -> isPresent(member.id()))
                .mapToInt(member -> member.description().shardCount())
                .min()
                .orElse(1);
    }

    /// The nodes that wait for a share of the data.
    public SortedSet<NodeId> spares() {
        return ids(member -> member.is(SPARE));
    }

    /// The members without weight.
    public SortedSet<NodeId> frontEnds() {
        return ids(Member::isFrontEnd);
    }

    /// The nodes that may stay silent without harm: spares, front ends, and dead members.
    public SortedSet<NodeId> dispensable() {
        return ids(member -> member.is(SPARE) || member.isDead() || member.isFrontEnd());
    }

    private SortedSet<NodeId> ids(Predicate<Member> which) {
        return byId.values().stream().filter(which).map(Member::id).collect(Collectors.toCollection(TreeSet::new));
    }

    /// The condition of a node; fit if it never belonged to the cluster.
    public Condition conditionOf(NodeId id) {
        return find(id).map(Member::condition).orElse(Condition.FIT);
    }

    /// The name of a node, for people; its id if it never belonged to the cluster.
    public String nameOf(NodeId id) {
        return find(id).map(member -> member.description().name()).orElseGet(id::toString);
    }

    /// The node, even if it was removed; empty if it never belonged to the cluster.
    public Optional<Member> find(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /// The nodes with a share of the data, in the order of their identities; without front ends, and without
    /// spare, leaving and removed nodes.
    public List<Member> takingPart() {
        return byId.values().stream().filter(Member::takesPart).toList();
    }

    /// The nodes that take part, in an order that deals leads by weight: each comes in as many rounds as it weighs.
    public List<NodeId> inTurns() {
        List<Member> all = takingPart();
        List<NodeId> turns = new ArrayList<>();
        for (int round = 0; round < Description.WEIGHT_MAX; round++) {
            for (Member member : all) if (member.description().weight() > round) turns.add(member.id());
        }
        return turns;
    }

    /// The number of equal parts into which the data must be divided, so that the lightest node gets one.
    public int shareCount() {
        IntSummaryStatistics weights = takingPart().stream()
                .mapToInt(member -> member.description().weight())
                .summaryStatistics();
        return (int) Math.ceilDiv(weights.getSum(), weights.getMin());
    }

    /// The feature level that all nodes know, except for removed ones.
    public int level() {
        return byId.values().stream()
                .filter(member -> !member.is(REMOVED))
                .mapToInt(member -> member.description().level())
                .min()
                .orElse(0);
    }

    /// The nodes that have last run a program from before the last release, except for removed ones.
    public List<NodeId> outdated() {
        return byId.values().stream()
                .filter(member -> !member.is(REMOVED) && member.description().isOutdated())
                .map(Member::id)
                .toList();
    }

    /// True if the process is the one that runs on its node, as far as the metadata shows.
    public boolean isRunning(ProcessId process) {
        Member member = byId.get(process.node());
        return member != null && !member.is(REMOVED) && member.start() == process.start();
    }

    public Members joined(Newcomer newcomer, Member.State state, Rules rules) {
        ProcessId process = newcomer.process();
        Description description = newcomer.description();
        Member known = byId.get(process.node());
        if (known != null && known.is(REMOVED)) refuseRemoved(known, rules);
        else unless(known == null, "node " + process.node() + " has joined already");
        unlessNamed(description.name(), process.node());
        List<Integer> seats = state == MEMBER ? seats(List.of(), description.weight()) : List.of();
        // A front end takes nothing from others, so it waits for no operator.
        Member.State first = newcomer.isFrontEnd() ? MEMBER : state;
        return with(new Member(process.node(), description, process.start(), first, seats));
    }

    Members started(Newcomer newcomer, Rules rules) {
        ProcessId process = newcomer.process();
        Description description = newcomer.description();
        Member member = known(process.node());
        if (member.is(REMOVED)) refuseRemoved(member, rules);
        unless(
                process.start() > member.start(),
                "node " + member.id() + ": start " + process.start() + " is not after start " + member.start());
        unlessNamed(description.name(), member.id());
        List<Integer> seats = member.is(MEMBER) ? seats(member.seats(), description.weight()) : member.seats();
        return with(new Member(member.id(), description, process.start(), member.state(), seats, member.condition()));
    }

    /// Gives a node more seats or fewer. It keeps its first ones, so data moves only to it or from it.
    Members weighed(NodeId id, int weight) {
        Member member = known(id);
        unless(member.is(MEMBER) || member.is(SPARE), "node " + id + " is " + member.state() + " and has no weight");
        unless(weight >= 0 && weight <= Description.WEIGHT_MAX, "weight " + weight);
        unless(weight != member.description().weight(), "node " + id + " has the weight " + weight + " already");
        unless(weight > 0 || !isLast(member), "node " + id + " is the last member: there is nowhere to move its data");
        Member.State state = weight == 0 ? MEMBER : member.state();
        List<Integer> seats = state == MEMBER ? seats(member.seats(), weight) : List.of();
        return with(new Member(
                id, member.description().weighing(weight), member.start(), state, seats, member.condition()));
    }

    private boolean isLast(Member member) {
        return member.takesPart() && takingPart().size() == 1;
    }

    Members admitted(NodeId id) {
        Member member = known(id);
        unless(
                member.is(SPARE) || member.is(LEAVING),
                "node " + id + " is " + member.state() + ", neither spare nor leaving");
        return with(
                member.with(MEMBER, seats(member.seats(), member.description().weight())));
    }

    /// Gives the seats of a leaving node to another one, so that data moves only between these two.
    Members replaced(NodeId id, NodeId by) {
        Member old = known(id);
        Member successor = known(by);
        unless(old.is(MEMBER) || old.is(LEAVING), "node " + id + " is " + old.state() + " and has no place to take");
        unless(!old.seats().isEmpty() || old.isFrontEnd(), "node " + id + " is being replaced already");
        unless(
                successor.is(SPARE),
                "node " + by + " is " + successor.state() + ", not spare: it has a place of its own");
        Members without = with(old.with(LEAVING, List.of()));
        List<Integer> seats = without.seats(old.seats(), successor.description().weight());
        return without.with(successor.with(MEMBER, seats));
    }

    Members marked(NodeId id, Condition condition) {
        Member member = known(id);
        unless(!member.is(REMOVED), "node " + id + " was removed");
        unless(member.condition() != condition, "node " + id + " is " + condition + " already");
        unless(
                condition != Condition.DAMAGED
                        || present().stream().noneMatch(other -> conditionOf(other) == Condition.DAMAGED),
                "one damaged node is rebuilt at a time");
        return with(member.in(condition));
    }

    /// Gives the seats of a dead member to a spare. The dead member gets new ones, which count if it returns.
    Members substituted(NodeId id, NodeId by) {
        unless(known(id).is(MEMBER) && known(id).isDead(), "node " + id + " is no dead member");
        return replaced(id, by).admitted(id).in(id, Condition.REPLACED);
    }

    private Members in(NodeId id, Condition condition) {
        return with(known(id).in(condition));
    }

    /// Puts a new node in the place of its former identity, whose files are damaged. That one leaves under another
    /// name.
    Members reborn(Newcomer newcomer, NodeId former, Rules rules) {
        Member old = known(former);
        if (old.is(REMOVED)) return joined(newcomer, SPARE, rules);
        Member renamed = new Member(
                former, old.description().ofDamaged(former), old.start(), old.state(), old.seats(), Condition.DAMAGED);
        Members both = with(renamed).joined(newcomer, SPARE, rules);
        return old.is(MEMBER) && !newcomer.isFrontEnd()
                ? both.replaced(former, newcomer.process().node())
                : both.with(renamed.with(LEAVING, old.seats()));
    }

    Members repairingAfter(long millis) {
        unless(millis >= 0, "repair after " + millis + " ms");
        return new Members(byId, OptionalLong.of(millis), pipelineOrder);
    }

    /// The nodes whose own settings name `pipeline-order=key`.
    public List<NodeId> namingKeyOrder() {
        return present().stream()
                .filter(node -> PipelineOrder.KEY
                        .word()
                        .equals(known(node).description().settings().get("pipeline-order")))
                .toList();
    }

    Members ordering(PipelineOrder order) {
        return new Members(byId, repairAfterMillis, order);
    }

    Members leaving(NodeId id) {
        Member member = known(id);
        unless(member.is(MEMBER) || member.is(SPARE), "node " + id + " is " + member.state() + " and cannot leave");
        unless(!isLast(member), "node " + id + " is the last member: there is nowhere to move its data");
        return with(member.with(LEAVING, member.seats()));
    }

    public Members removed(NodeId id) {
        Member member = known(id);
        unless(!member.is(REMOVED), "node " + id + " was removed before");
        unless(
                takingPart().stream().anyMatch(other -> !other.id().equals(id)),
                "node " + id + " is the last member: without it the data is gone");
        return with(member.with(REMOVED, List.of()));
    }

    /// True if a node may be given replicas.
    public boolean takesPart(NodeId id) {
        return find(id).filter(Member::takesPart).isPresent();
    }

    /// True if a node takes part, or is a front end.
    public boolean isMember(NodeId id) {
        return find(id).filter(member -> member.is(MEMBER)).isPresent();
    }

    /// Refuses a node that must not be given replicas now.
    void unlessTakesPart(NodeId id) {
        Member member = known(id);
        unless(member.is(MEMBER), "node " + id + " is " + member.state() + " and is given no replicas");
        unless(member.takesPart(), "node " + id + " is a front end, and is given no replicas");
    }

    private Member known(NodeId id) {
        @Nullable Member member = byId.get(id);
        if (member == null) throw new RefusedException("no node " + id + " belongs to this cluster");
        return member;
    }

    private static void refuseRemoved(Member member, Rules rules) {
        unless(
                !rules.hold(Rule.REMOVED_NEVER_RETURNS),
                "node " + member.id() + " was removed and may have forgotten what it promised: empty its folder, and it"
                        + " joins as a new node");
    }

    private void unlessNamed(String name, NodeId except) {
        for (Member member : byId.values()) {
            unless(
                    member.is(REMOVED)
                            || member.id().equals(except)
                            || !member.description().name().equals(name),
                    "the name " + name + " belongs to node " + member.id() + ": remove that node first if its folder is"
                            + " lost, or choose another name");
        }
    }

    /// Assigns the lowest free seats. A node that joins after another was removed thereby takes its seats, and only
    /// that node's data moves. Seats that the node already has are kept.
    private List<Integer> seats(List<Integer> held, int count) {
        SortedSet<Integer> taken = new TreeSet<>();
        for (Member member : byId.values()) taken.addAll(member.seats());
        List<Integer> seats = new ArrayList<>(held.subList(0, Math.min(count, held.size())));
        // Old logs are replayed with the limit of their time.
        int seatsMax = level() < FormerLevels.MOVES ? SeatOrder.SEATS_MAX : Ring.SEATS_MAX;
        for (int seat = 0; seat < seatsMax && seats.size() < count; seat++) {
            if (!taken.contains(seat)) seats.add(seat);
        }
        unless(
                seats.size() == count,
                "weight " + count + ": fewer seats than that are free of the ring's " + seatsMax
                        + " (the sum of all weights)");
        return seats;
    }

    private Members with(Member member) {
        return new Members(Sorted.with(byId, member.id(), member), repairAfterMillis, pipelineOrder);
    }

    void encode(ByteSink sink) {
        Fields.put(sink, byId.values(), Member::encode);
        for (Member member : byId.values()) sink.putText(member.condition().name());
        sink.putVarint(repairAfterMillis.orElse(-1) + 1);
    }

    static Members decode(ByteSource source, boolean hasConditions) {
        SortedMap<NodeId, Member> byId = new TreeMap<>();
        for (Member member : Fields.list(source, NodeId.BYTES, Member::decode)) byId.put(member.id(), member);
        if (!hasConditions) return new Members(byId, OptionalLong.empty(), PipelineOrder.KEY);
        byId.replaceAll((_, member) -> member.in(source.getOneOf(Condition.values())));
        long millis = source.getVarint() - 1;
        return new Members(byId, millis < 0 ? OptionalLong.empty() : OptionalLong.of(millis), PipelineOrder.KEY);
    }
}
