package io.quorate.core.quorum;

import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.quorum.QuorumMessage.Question;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A replica of a partition without a leader. Any replica coordinates clients' operations.
///
/// The rows of the partition are cells that merge in any order ([Cell][io.quorate.core.merge.Cell]), so every message
/// may be lost, doubled, delayed or reordered.
public final class QuorumReplica {
    /// Longest time between two calls of [#tick()].
    public static final long TICK_NANOS = 100_000_000;

    private static final SortedSet<RowKey> NO_ROWS = Collections.emptySortedSet();

    private final Site site;
    private final Answers answers;
    private final Ranges ranges;
    private final Hints hints;
    private final ConcurrentWrites concurrent;
    private final Forgetting forgetting;
    private final Closing closing;
    private final HandOver handOver;
    private int readers;
    private int writers;

    private final List<Spread> open = new ArrayList<>();
    private @Nullable Filling filling;
    private boolean isStarted;
    private boolean isLoaded;
    /// Requests with an older version of the replica sets are refused.
    private long refusedBelow;
    private boolean isReady;
    /// The comparison with another replica that is under way.
    private @Nullable Comparison comparison;

    private long comparedNanos;
    private int comparedWith;
    /// For each other replica the beginning of the last comparison after which both had the same rows.
    private final SortedMap<NodeId, Long> equalNanos = new TreeMap<>();

    /// @param self a new process for every start of the node
    /// @param seats the replica sets, which contain this node
    /// @param firstSlot first hash slot of the partition
    /// @param slotCount number of its slots, a power of two
    /// @param readers number of replicas that a read of the table needs
    /// @param writers number of replicas that a write of the table needs
    public QuorumReplica(
            ProcessId self,
            Seats seats,
            int firstSlot,
            int slotCount,
            int readers,
            int writers,
            Copy copy,
            Stamps stamps,
            QuorumEnv env,
            QuorumConfig config,
            Rules rules) {
        this.readers = readers;
        this.writers = writers;
        concurrent = new ConcurrentWrites(self.node(), env);
        var rows = new OwnRows(copy, new Leaves(firstSlot, slotCount), rules, concurrent, env);
        site = new Site(self, env, config, rules, stamps, rows, seats);
        ranges = new Ranges(env, rows, config, rules);
        answers = new Answers(site, ranges, open);
        site.answers(answers);
        site.uninformed(true);
        site.staleness.terms(readers, writers);
        hints = new Hints(site);
        forgetting = new Forgetting(site, ranges);
        closing = new Closing(site, ranges);
        handOver = new HandOver(site, ranges);
        comparedNanos = env.monotonicNanos();
    }

    /// Takes up the work, with the rows that the last process has left. If they cannot be read, a later tick tries
    /// again.
    public void start() {
        isStarted = true;
        site.rows.whenDurable(
                Copy.Cells::marks,
                marks -> {
                    site.stamps.keepAbove(marks.floor());
                    site.rows.count();
                    refusedBelow = marks.version();
                    isLoaded = true;
                    takePart();
                },
                _ -> isStarted = false);
    }

    /// Does what the replica sets ask of this node, once it knows its rows, and sets that are as new as it has told
    /// others.
    private void takePart() {
        Seats seats = site.seats();
        if (!isLoaded || seats.version() < refusedBelow) return;
        if (!seats.isNewcomer(site.node())) {
            isReady = !seats.mustHandOver(site.node());
            site.uninformed(false);
        }
        if (seats.mustFill(site.node())) fill();
    }

    private void fill() {
        filling = new Filling(site, ranges, readers, writers, () -> isReady = true);
    }

    /// The replica sets have changed.
    public void seats(Seats newer) {
        if (newer.version() <= site.seats().version()) return;
        site.seats(newer);
        takePart();
        for (Spread each : List.copyOf(open)) if (!each.isDone()) each.seatsChanged();
    }

    /// Sets how many replicas the table's reads and writes need from now on.
    public void terms(int readersNow, int writersNow) {
        readers = readersNow;
        writers = writersNow;
        site.staleness.terms(readers, writers);
    }

    /// True if this node has all rows that a new replica needs, so that the next replica set can stand alone.
    ///
    /// @param version version of the replica sets that brought the replica
    public boolean isFilled(long version) {
        return filling != null && filling.version() == version && filling.isComplete();
    }

    /// True if this absent replica has given its rows to a version of the replica sets.
    public boolean hasHandedOver(long version) {
        return handOver.isDone(version);
    }

    /// The fewest replicas that may have acknowledged a write: a table's `w`, or a local quorum.
    public int fewestHolders(int writers) {
        Distances distances = site.env.distances();
        return distances.hasRegions()
                ? Math.min(writers, distances.smallestLocalQuorum(site.seats().current()))
                : writers;
    }

    /// True if clients' operations are carried out here.
    public boolean isReady() {
        return isReady;
    }

    public void receive(NodeId from, QuorumMessage message) {
        switch (message) {
            case Question question ->
                answers.answer(question, reply -> site.env.send(from, new QuorumMessage.Answer(question.id(), reply)));
            case QuorumMessage.Answer answer -> site.questions.answered(from, answer);
        }
    }

    /// Does what is due; called at least every [#TICK_NANOS].
    public void tick() {
        if (!isStarted) start();
        site.questions.tick();
        open.removeIf(Spread::isDone);
        hints.tick();
        forgetting.tick();
        closing.tick();
        if (filling != null) filling.tick();
        if (isLoaded && !isReady && open.isEmpty() && site.seats().mustHandOver(site.node())) handOver.tick();
        if (isReady) compareWithNext(); // before, the marks of the others are not known
    }

    /// Compares the rows with those of one other replica after the other. A new replica takes no part: it would get all
    /// rows at once, whatever the pace of its [Filling] and the room on its disk.
    private void compareWithNext() {
        long now = site.env.monotonicNanos();
        boolean isNew = site.seats().isNewcomer(site.node());
        if (isNew || site.env.fillPace().isWaiting()) return;
        if (comparison != null
                || now - comparedNanos < site.config.compareTime().toNanos()) return;
        List<NodeId> others = site.seats().current().stream()
                .filter(node -> !node.equals(site.node()) && site.env.isReachable(node))
                .toList();
        comparedNanos = now;
        site.rows.count();
        if (others.isEmpty()) return;
        NodeId other = others.get(comparedWith++ % others.size());
        comparison = new Comparison(site, ranges, other, isEqual -> {
            comparison = null;
            if (isEqual) equalNanos.put(other, now);
        });
        comparison.begin();
    }

    /// Adds what this replica knows of the table's state.
    public void measured(LeaderlessFigures into) {
        site.staleness.measured(into);
        hints.measured(into);
        concurrent.measured(into);
        if (comparison != null) comparison.measured(into);
        for (NodeId node : site.seats().current()) {
            if (node.equals(site.node())) continue;
            Long equal = equalNanos.get(node);
            if (equal == null) into.isNotCompared();
            else into.equalSince(site.env.monotonicNanos() - equal);
        }
    }

    // ---- Time ----

    /// Closes the present time together with all other replicas.
    ///
    /// @param then takes that time, or an earlier one and the reason; within about 2 s, and perhaps inside the call
    public void close(Consumer<ClosedTime> then) {
        if (isReady) closing.close(then);
        else then.accept(new ClosedTime(0, Optional.of("it is not ready yet"), Optional.of(site.node())));
    }

    /// The time of this replica in era milliseconds: not before any time that it has helped to close.
    public long nowMillis() {
        return HybridTime.eraMillis(site.stamps.now());
    }

    /// The highest hybrid time that the replica's clock has issued or followed.
    public long latestTime() {
        return site.stamps.latest();
    }

    /// Lets all later stamps be above a hybrid time.
    public void stampAbove(long time) {
        site.stamps.keepAbove(time);
    }

    // ---- Clients' operations ----

    /// Carries out a write. It is atomic on each replica, but not for readers of several.
    ///
    /// @param step reads this node's rows, and writes cells with stamps of this process
    /// @param wanted number of replicas that must have the write
    public <T> void write(Copy.Step<T> step, int wanted, Answer<T> answer) {
        if (!isReady) answer.refused("this replica is not ready yet");
        else new Write<>(site, NO_ROWS, wanted, answer, open::add).begin(step);
    }

    /// As [#write], for a step whose result depends on some rows. The replicas that take the write compare theirs.
    /// If they had others, [Answer#differs] takes the result: the write stays, so it must be one that merges with
    /// anything, and its result has to be found anew.
    ///
    /// @param rows that the result depends on, at least one; the step may change some of them, and no others
    /// @param wanted number of replicas that must have the write, and of those whose rows must be the same
    public <T> void change(SortedSet<RowKey> rows, Copy.Step<T> step, int wanted, Answer<T> answer) {
        if (!isReady) answer.refused("this replica is not ready yet");
        else new Write<>(site, rows, wanted, answer, open::add).begin(step);
    }

    /// Reads a range of rows.
    ///
    /// @param to end of the range, not part of it
    /// @param wanted number of replicas that must answer
    public void read(RowKey from, RowKey to, int rowsMax, int wanted, Answer<Found> answer) {
        read(new Scope.Range(from, to, rowsMax), wanted, answer);
    }

    /// Reads some rows.
    ///
    /// @param rows ascending, each once, at least one
    /// @param wanted number of replicas that must answer
    public void read(List<RowKey> rows, int wanted, Answer<Found> answer) {
        read(new Scope.Rows(rows), wanted, answer);
    }

    private void read(Scope scope, int wanted, Answer<Found> answer) {
        if (!isReady) answer.refused("this replica is not ready yet");
        else new Read(site, scope, wanted, writers, answer, open::add).begin();
    }
}
