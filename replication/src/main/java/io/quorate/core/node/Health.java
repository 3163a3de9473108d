package io.quorate.core.node;

import io.quorate.core.control.controller.Alarms;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.RecentDelays;
import io.quorate.core.membership.Verdict;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.metadata.ControlLoop;
import io.quorate.core.node.metadata.SystemPartition;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.NodeEnv;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The health of this node and of its cluster: measures this node's delays for the controller, asks for a rebuild if
/// its files are damaged, and names the alarms.
public final class Health {
    /// The default of `repair-after`: longer than a reboot takes.
    public static final Duration USUAL_REPAIR_AFTER = Duration.ofMinutes(10);

    private static final long REPORT_NANOS = 1_000_000_000;
    private static final int TURNS_MAX = 256;

    /// A node has its metadata confirmed once a second.
    private static final long METADATA_AGE_NANOS_MAX = 2_000_000_000L;

    /// The delays that nine of ten requests stay below, in nanoseconds.
    ///
    /// @param processor until the node's thread gets to run
    /// @param disk of a sync
    /// @param link of a round trip to the nearer half of the region's other nodes
    public record Delay(long processor, long disk, long link) {
        long longest() {
            return Math.max(processor, Math.max(disk, link));
        }
    }

    private final NodeId self;
    private final NodeEnv env;
    private final SystemPartition system;
    private final Replicas replicas;
    private final Membership membership;
    private final ControlLoop.Messenger messenger;
    private final Consumer<Change> proposer;
    private final Predicate<NodeId> isAlive;
    private final Namesakes namesakes;
    private final Admissions admissions = new Admissions();
    private final RecentDelays turns = new RecentDelays(TURNS_MAX);
    private volatile Duration ownRepairAfter = USUAL_REPAIR_AFTER;
    private Optional<NodeId> former = Optional.empty();
    private Supplier<List<String>> moveAlarms = List::of;
    private boolean isDamaged;
    private long tickedNanos;
    private long reportedNanos;

    Health(
            NodeId self,
            NodeEnv env,
            SystemPartition system,
            Replicas replicas,
            Membership membership,
            ControlLoop.Messenger messenger,
            Consumer<Change> proposer,
            Predicate<NodeId> isAlive) {
        this.isAlive = isAlive;
        this.self = self;
        this.env = env;
        this.system = system;
        this.replicas = replicas;
        this.membership = membership;
        this.messenger = messenger;
        this.proposer = proposer;
        namesakes = new Namesakes(isAlive, this::canDoWithout);
        tickedNanos = env.monotonicNanos();
        reportedNanos = tickedNanos;
    }

    // ---- Delays ----

    /// Takes a tick of a timer, whose lateness is that of the node's thread.
    void tick(long periodNanos) {
        long now = env.monotonicNanos();
        // A long pause counts once for each tick that it has swallowed. A timer may be late by a part of its period.
        long late = Math.min(now - tickedNanos - periodNanos, RecentDelays.WINDOW_NANOS);
        for (turns.add(now, Math.max(0, late)); late > periodNanos; late -= periodNanos)
            turns.add(now, late - periodNanos);
        tickedNanos = now;
        namesakes.tick(system.metadata().members(), now, proposer);
        if (now - reportedNanos < REPORT_NANOS) return;
        reportedNanos = now;
        system.leader()
                .ifPresent(
                        leader -> messenger.send(ShardId.first(leader), new ControlMessage.Delayed(delay().longest())));
        if (isDamaged && isStaying() && !mayGiveUpFolder()) proposer.accept(new Change.Marked(self, Condition.DAMAGED));
    }

    /// The recent delays of this node.
    public Delay delay() {
        return new Delay(
                turns.highNanos(env.monotonicNanos()).orElse(0),
                replicas.syncNanos(),
                membership.roundTripNanos(replicas.distances()::isLocal));
    }

    // ---- Dead nodes ----

    /// Sets this node's `repair-after`, which holds until one is set for the whole cluster; zero for never.
    public void repairAfter(Duration silence) {
        ownRepairAfter = silence;
    }

    /// This node's `repair-after`. Any shard may call.
    public Duration ownRepairAfter() {
        return ownRepairAfter;
    }

    /// The `repair-after` that holds while this node is the controller.
    public Duration repairAfter() {
        OptionalLong millis = system.metadata().members().repairAfterMillis();
        return millis.isPresent() ? Duration.ofMillis(millis.getAsLong()) : ownRepairAfter;
    }

    /// Sets the source of the alarms about snapshots and moves.
    public void watchMoves(Supplier<List<String>> alarms) {
        moveAlarms = alarms;
    }

    /// The alarms about members (see [Alarms#all]), and those about moves.
    public List<String> alarms() {
        return Stream.concat(memberAlarms().stream(), moveAlarms.get().stream()).toList();
    }

    private List<String> memberAlarms() {
        long now = env.monotonicNanos();
        Map<NodeId, Long> silences = new TreeMap<>();
        for (Verdict verdict : membership.verdicts())
            if (!verdict.isAlive()) silences.put(verdict.node(), now - verdict.sinceNanos());
        List<String> all = new ArrayList<>(new Alarms(
                        system.metadata(),
                        node -> silences.getOrDefault(node, 0L),
                        repairAfter().toNanos())
                .all());
        List<NodeId> voters = system.voters();
        all.addAll(namesakes.alarms(
                system.metadata(), 2 * voters.stream().filter(isAlive).count() > voters.size()));
        all.addAll(admissions.alarms(now));
        for (NodeId node : system.fullDisks().keySet())
            all.add("the disk of " + system.metadata().members().nameOf(node)
                    + " is full: make room, since its replicas fall behind, and new data need a majority with room");
        return all;
    }

    // ---- Damaged files ----

    /// Learns that this node's files are damaged. From now on it asks the controller to let it give them up.
    public void damaged() {
        isDamaged = true;
    }

    /// True once the controller has found that every partition can do without this node, and while that still holds.
    public boolean mayGiveUpFolder() {
        return system.metadata().members().conditionOf(self) == Condition.DAMAGED && isStaying() && canDoWithout(self);
    }

    /// As above, but by this node's own view: for a node that fails before it can ask.
    public boolean seemsDispensable() {
        Members members = system.metadata().members();
        return isStaying()
                && canDoWithout(self)
                && members.present().stream()
                        .allMatch(node -> node.equals(self) || members.conditionOf(node) != Condition.DAMAGED);
    }

    /// False also for a former identity that an operator has started on the data that were set aside.
    private boolean isStaying() {
        Members members = system.metadata().members();
        return members.isMember(self) || members.spares().contains(self);
    }

    /// Has this new node take the place of the identity that it had with its damaged folder. Called before its start.
    public void succeed(NodeId identity) {
        former = Optional.of(identity);
    }

    /// The change by which this node becomes a member.
    Change arrival(Newcomer newcomer) {
        return former.<Change>map(identity -> new Change.Reborn(newcomer.holdingData(), identity))
                .orElse(new Change.Joined(newcomer));
    }

    /// See [Namesakes#take] and [Admissions#keepingWeight].
    Change serving(Change proposed) {
        Metadata metadata = system.metadata();
        return Admissions.keepingWeight(namesakes.take(proposed, metadata, env.monotonicNanos()), metadata.members());
    }

    /// See [Admissions#hasRoomFor].
    boolean hasRoomFor(Change change) {
        return admissions.hasRoomFor(change, system.metadata().members(), env.monotonicNanos());
    }

    /// True if all partitions and the metadata keep a living majority without a node, whose replicas can so be rebuilt.
    boolean canDoWithout(NodeId node) {
        return canDoWithout(node, isAlive);
    }

    /// As above, for a node that would give up a copy of its folder on this one's word. A new process counts every node
    /// as alive, so this needs proof: current metadata, and the heartbeats of the other nodes.
    public boolean canRebuild(NodeId node) {
        return !system.metadata().isOutdated()
                && system.hasAllUntil(env.monotonicNanos() - METADATA_AGE_NANOS_MAX)
                && canDoWithout(
                        node,
                        other -> other.equals(self)
                                || isAlive.test(other)
                                        && membership.clockOffset(other).isPresent());
    }

    private boolean canDoWithout(NodeId node, Predicate<NodeId> isUp) {
        Members members = system.metadata().members();
        Predicate<NodeId> isLeft = other -> !other.equals(node) && members.isPresent(other) && isUp.test(other);
        List<NodeId> voters = system.voters();
        return 2 * voters.stream().filter(isLeft).count() > voters.size()
                && new Outage(system.metadata(), isLeft).isRepairable();
    }
}
