package io.quorate.core.backup;

import io.quorate.core.backup.UploadMessage.Task;
import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A backup to an object store in progress. No row passes through this node, unless it has a copy.
///
/// 1. This node takes a cut ([BackupStart]), across which no table and no span may change.
/// 2. Each node with a copy gets a few partitions at a time, and sends their rows ([UploadTasks]).
/// 3. If a node fails or falls silent, another copy sends that partition from its start, under other names.
///
/// If no copy has the view of the cut any more, the backup starts again.
public final class UploadRun {
    /// Partitions that a node sends at a time: one is read while the other is stored.
    static final int TASKS_A_NODE = 2;

    /// Interval at which tasks are asked for again.
    private static final long TICK_NANOS = 1_000_000_000;

    /// Time without a word about a task after which another copy gets it.
    private static final long SILENCE_NANOS = 5_000_000_000L;

    /// Time for which such a node gets only the partitions that no other can send.
    private static final long SHUNNED_NANOS = 30_000_000_000L;

    /// Interval at which all copies are told to keep the views of the cut.
    private static final long KEEP_NANOS = 60_000_000_000L;

    /// Times without any progress, as in [BackupRun].
    private static final long OUTAGE_NANOS = 10_000_000_000L;

    private static final long VIEW_LOST_NANOS = 20_000_000_000L;
    private static final long PATIENCE_NANOS = 90_000_000_000L;

    /// The same while a node waits for the object store: longer than that node does, so that another gets its turn.
    private static final long STORE_NANOS = 420_000_000_000L;

    /// Most cuts after the first: because tables or spans have changed, and because views were lost.
    private static final int CHANGES_MAX = 20;

    private static final int LOSSES_MAX = 2;

    /// The end of a run.
    public sealed interface Outcome {
        /// All objects are stored.
        ///
        /// @param metadata says what the rows of each partition mean
        record Sent(Metadata metadata, List<Inventory.Copy> copies) implements Outcome {}

        record Failed(String why) implements Outcome {}
    }

    /// The backup that is wanted.
    ///
    /// @param id its [Inventory#id]
    /// @param target its address
    /// @param gaps receives the partitions that are left out
    public record Wish(long id, String target, Gaps gaps) {}

    /// The ways to the other nodes.
    interface Messenger {
        void send(NodeId to, UploadMessage message);

        /// Has a node keep the view of a cut open, or close it.
        void keepView(NodeId at, int partition, long cut, boolean isNeeded);
    }

    /// A partition that is not sent yet.
    private static final class Part {
        final Layout.Area area;
        final long cut;
        List<NodeId> copies = List.of();

        /// The nodes that have given up, and their reasons.
        final SortedMap<NodeId, String> failures = new TreeMap<>();

        /// The nodes that have said nothing, since all copies last had their turn.
        final SortedSet<NodeId> tried = new TreeSet<>();

        Part(Layout.Area area, long cut) {
            this.area = area;
            this.cut = cut;
        }
    }

    /// A task that a node has.
    private static final class Given {
        final Task task;
        final Part part;
        final NodeId node;
        long heardNanos;

        /// -1 until the view is open.
        long stepCount = -1;

        Given(Task task, Part part, NodeId node, long nowNanos) {
            this.task = task;
            this.part = part;
            this.node = node;
            heardNanos = nowNanos;
        }
    }

    private final ShardEnv env;
    private final KnownCluster cluster;
    private final Wish wish;
    private final Messenger messenger;
    private final Consumer<Outcome> then;
    private final List<Part> waiting = new ArrayList<>();
    private final SortedMap<Long, Given> given = new TreeMap<>();
    private final List<Inventory.Copy> sent = new ArrayList<>();
    private final List<Layout.Area> leftOut = new ArrayList<>();
    private final SortedMap<NodeId, Long> silentSinceNanos = new TreeMap<>();

    /// Null while the cut is taken.
    private BackupStart.@Nullable Scope scope;

    private Metadata metadata = Metadata.EMPTY;
    private long taskCount;
    private int changeCount;
    private int lossCount;
    private long progressNanos;
    private long keptNanos;
    private boolean hasBegunInOutage;
    private boolean isOver;

    UploadRun(ShardEnv env, KnownCluster cluster, Wish wish, Messenger messenger, Consumer<Outcome> then) {
        this.env = env;
        this.cluster = cluster;
        this.wish = wish;
        this.messenger = messenger;
        this.then = then;
    }

    void begin() {
        cut();
        env.schedule(TICK_NANOS, this::tick);
    }

    boolean isOver() {
        return isOver;
    }

    // ---- The cut ----

    private void cut() {
        keepViews(false);
        scope = null;
        waiting.clear();
        given.clear();
        sent.clear();
        leftOut.clear();
        metadata = cluster.metadata();
        new BackupStart(env, cluster, wish.gaps().areAllowed(), BackupRun.PATIENCE_NANOS, this::deal, this::fail)
                .begin();
    }

    private void deal(BackupStart.Scope taken) {
        scope = taken;
        if (!cluster.metadata().isLaidOutAs(metadata)) {
            cutAfterChange();
            return;
        }
        // Users and libraries are as new as the cut.
        metadata = cluster.metadata();
        progressNanos = env.monotonicNanos();
        keptNanos = progressNanos;
        hasBegunInOutage = cluster.outage().isPresent();
        Set<Integer> inCut = new TreeSet<>(taken.inCut());
        for (Layout.Area area : taken.areas()) {
            var part = new Part(area, inCut.contains(area.partition()) ? taken.cut() : 0);
            part.copies = cluster.copies(area.partition());
            if (taken.misses(area)) leftOut.add(area);
            else waiting.add(part);
        }
        goOn();
    }

    private void cutAfterChange() {
        if (++changeCount > CHANGES_MAX) fail("tables or partitions keep changing; try again afterwards");
        else cut();
    }

    /// All copies keep the views of the cut, so that one can take over.
    private void keepViews(boolean areNeeded) {
        BackupStart.Scope its = scope;
        if (its == null) return;
        keptNanos = env.monotonicNanos();
        for (int partition : its.inCut())
            for (NodeId node : cluster.copies(partition)) messenger.keepView(node, partition, its.cut(), areNeeded);
    }

    // ---- Tasks ----

    /// Gives each node as many partitions as it may have, or ends the run.
    private void goOn() {
        SortedMap<NodeId, Integer> counts = new TreeMap<>();
        for (Given each : given.values()) counts.merge(each.node, 1, Integer::sum);
        waiting.removeIf(part -> give(part, counts));
        if (waiting.isEmpty() && given.isEmpty()) finish();
    }

    /// @param counts the tasks that each node has
    /// @return false if no copy is free
    private boolean give(Part part, SortedMap<NodeId, Integer> counts) {
        if (part.copies.stream().allMatch(node -> part.tried.contains(node) || part.failures.containsKey(node)))
            part.tried.clear();
        List<NodeId> fit = part.copies.stream()
                .filter(node -> !part.tried.contains(node) && !part.failures.containsKey(node))
                .toList();
        boolean areAllShunned = silentSinceNanos.keySet().containsAll(fit);
        for (NodeId node : fit) {
            if (counts.getOrDefault(node, 0) >= TASKS_A_NODE || !areAllShunned && silentSinceNanos.containsKey(node))
                continue;
            counts.merge(node, 1, Integer::sum);
            var task = new Task(wish.id(), ++taskCount, part.area.partition(), part.cut);
            given.put(task.number(), new Given(task, part, node, env.monotonicNanos()));
            messenger.send(node, new UploadMessage.Send(task, wish.target()));
            return true;
        }
        return false;
    }

    void receive(NodeId from, UploadMessage message) {
        Given its = given.get(message.task().number());
        if (isOver || its == null || !its.task.equals(message.task()) || !its.node.equals(from)) return;
        its.heardNanos = env.monotonicNanos();
        switch (message) {
            case UploadMessage.Working working -> {
                long stepCount = working.stepCount();
                if (stepCount > Math.max(0, its.stepCount)) progressNanos = its.heardNanos;
                its.stepCount = Math.max(its.stepCount, stepCount);
            }
            case UploadMessage.Sent done -> {
                given.remove(its.task.number());
                sent.add(done.copy());
                progressNanos = its.heardNanos;
                goOn();
            }
            case UploadMessage.Failed failed -> {
                its.part.failures.put(from, failed.why());
                takeBack(its);
                if (its.part.failures.keySet().containsAll(cluster.copies(its.task.partition())) && !hasEnded(its.part))
                    fail(whatIsMissing(its.part));
                else goOn();
            }
            case UploadMessage.Send _ -> {}
        }
    }

    private void takeBack(Given its) {
        given.remove(its.task.number());
        its.part.tried.add(its.node);
        waiting.addFirst(its.part);
        silentSinceNanos.put(its.node, env.monotonicNanos());
    }

    /// True for a partition of a table that was dropped meanwhile.
    private boolean hasEnded(Part part) {
        return !cluster.partitions().contains(part.area);
    }

    private void tick() {
        if (isOver) return;
        env.schedule(TICK_NANOS, this::tick);
        if (scope == null) return;
        long now = env.monotonicNanos();
        if (now - keptNanos > KEEP_NANOS) keepViews(true);
        silentSinceNanos.values().removeIf(since -> now - since > SHUNNED_NANOS);
        for (Given each : List.copyOf(given.values())) {
            if (now - each.heardNanos > SILENCE_NANOS) takeBack(each);
            else messenger.send(each.node, new UploadMessage.Send(each.task, wish.target()));
        }
        for (Part part : waiting) part.copies = cluster.copies(part.area.partition());
        if (now - progressNanos <= OUTAGE_NANOS || waitsOn(now - progressNanos)) goOn();
    }

    /// Decides about a run that makes no progress.
    ///
    /// @return false if it has ended, or begins again
    private boolean waitsOn(long stalledNanos) {
        List<Part> needed = Stream.concat(given.values().stream().map(each -> each.part), waiting.stream())
                .toList();
        List<Part> unreadable = needed.stream()
                .filter(part -> !cluster.tablesInOutage(part.area.partition()).isEmpty())
                .toList();
        boolean isAnyOpen = given.values().stream().anyMatch(each -> each.stepCount >= 0);
        if (!unreadable.isEmpty() && wish.gaps().areAllowed()) {
            unreadable.forEach(part -> leftOut.add(part.area));
            waiting.removeAll(unreadable);
            given.values().removeIf(each -> unreadable.contains(each.part));
            progressNanos = env.monotonicNanos();
            return true;
        }
        if (!unreadable.isEmpty() && hasBegunInOutage) {
            fail(whatIsMissing(unreadable.getFirst()));
        } else if (needed.stream().anyMatch(part -> part.copies.isEmpty() && hasEnded(part))) {
            cutAfterChange();
        } else if (stalledNanos > VIEW_LOST_NANOS && !isAnyOpen && unreadable.isEmpty()) {
            if (++lossCount > LOSSES_MAX || !needed.getFirst().failures.isEmpty())
                fail(whatIsMissing(needed.getFirst()));
            else cut();
        } else if (stalledNanos > (isAnyOpen ? STORE_NANOS : PATIENCE_NANOS)) {
            fail(whatIsMissing(needed.getFirst()));
        } else {
            return true;
        }
        return false;
    }

    private String whatIsMissing(Part part) {
        if (!part.failures.isEmpty()) {
            NodeId node = part.failures.firstKey();
            return cluster.name(node) + " cannot send " + part.area.name() + ": " + part.failures.get(node);
        }
        return "no replica of " + part.area.name() + " was sent; "
                + cluster.outage()
                        .map(why -> why + ". BACKUP with PARTIAL leaves out what cannot be read")
                        .orElse("see quorate status");
    }

    // ---- The end ----

    private void finish() {
        // Without a cut, a span may have left one view and not have reached another.
        BackupStart.Scope its = Objects.requireNonNull(scope);
        Set<Integer> inCut = new TreeSet<>(its.inCut());
        boolean lacksCut = its.cut() == 0
                || its.areas().stream()
                        .anyMatch(area -> !inCut.contains(area.partition())
                                && !PartitionId.of(area.partition()).isLeaderless());
        if (lacksCut && !cluster.metadata().isLaidOutAs(metadata)) {
            cutAfterChange();
            return;
        }
        var outage = new Outage(metadata, _ -> true);
        for (Layout.Area area : leftOut)
            for (Table table : outage.tablesOf(PartitionId.of(area.partition())))
                wish.gaps().add(table.name(), area);
        end(new Outcome.Sent(metadata, List.copyOf(sent)));
    }

    private void fail(String why) {
        end(new Outcome.Failed(why));
    }

    private void end(Outcome outcome) {
        isOver = true;
        keepViews(false);
        then.accept(outcome);
    }
}
