package io.quorate.core.quorum;

import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.rule.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Fills a new replica with the rows of the others.
///
/// First so many replicas of the current set must refuse requests of older versions that the others are too few for a
/// read or a write: from then on, none succeeds without the new set. Then this node takes the rows of `n - w + 1` of
/// them, which have every acknowledged write among them. Fewer would do for the reads of a table with `w + r <= n`, but
/// a write that is on one replica only would be lost with the replica that leaves.
///
/// A write `AT local_quorum` may be on the replicas of one region alone. So this node also takes the rows of all
/// replicas in the regions that the change touches. Where fewer stay, it then gives these the rows of the others.
final class Filling {
    /// Failures after which the nearest replicas are no longer asked first.
    private static final int FAILURES_MAX = 3;

    private final Site site;
    private final Ranges ranges;
    /// Number of replicas to copy.
    private final int wanted;
    /// Number of replicas that must refuse older versions.
    private final int refusing;
    private final long version;
    private final Runnable onInformed;
    /// Replicas that refuse older versions.
    private final SortedSet<NodeId> informed = new TreeSet<>();
    /// Replicas whose rows this node has.
    private final SortedSet<NodeId> copied = new TreeSet<>();

    private boolean isBusy;
    private int askedCount;
    private int failedCount;

    /// True once the replicas that stay in shrinking regions are being compared for the second time.
    private boolean isSharing;

    /// @param readers number of replicas that a read of the table needs
    /// @param writers number of replicas that a write of the table needs
    /// @param onInformed runs once this node knows which stamps are too old to be used
    Filling(Site site, Ranges ranges, int readers, int writers, Runnable onInformed) {
        this.site = site;
        this.ranges = ranges;
        this.onInformed = onInformed;
        // The table's numbers may have changed with its replicas: nodes that do not know of it yet still count
        // as before.
        int size = site.seats().current().size();
        int majority = size / 2 + 1;
        wanted = size - Math.min(writers, majority) + 1;
        refusing = size - Math.min(Math.min(readers, writers), majority) + 1;
        version = site.seats().version();
        if (!site.seats().current().contains(site.node())) return;
        informed.add(site.node());
        copied.add(site.node());
    }

    long version() {
        return version;
    }

    /// True once this node has every write that was acknowledged before the replica sets changed.
    boolean isComplete() {
        long needed = site.rules.hold(Rule.NEWCOMER_MEETS_EVERY_WRITE) ? Math.min(wanted, thereCount()) : 1;
        return copied.size() >= needed && isInformed() && hasChangingRegions() && (isSharing || owed().isEmpty());
    }

    private boolean hasChangingRegions() {
        if (!site.env.distances().hasRegions() || !site.rules.hold(Rule.NEWCOMER_MEETS_LOCAL_QUORUMS)) return true;
        Seats seats = site.seats();
        return seats.current().stream()
                .filter(this::isThere)
                .allMatch(node ->
                        copied.contains(node) || beside(node, seats.current()).equals(beside(node, seats.next())));
    }

    /// The other replicas that stay in a region which is to have fewer. They are no newcomers, and fill nothing.
    private List<NodeId> owed() {
        if (!site.env.distances().hasRegions()) return List.of();
        Seats seats = site.seats();
        return seats.current().stream()
                .filter(node -> seats.next().contains(node) && !node.equals(site.node()))
                .filter(node -> beside(node, seats.next()).size()
                        < beside(node, seats.current()).size())
                .toList();
    }

    /// The replicas of a set that are in the region of a node.
    private List<NodeId> beside(NodeId node, List<NodeId> set) {
        Distances distances = site.env.distances();
        return set.stream()
                .filter(other -> distances.regionOf(other).equals(distances.regionOf(node)))
                .toList();
    }

    /// True once so many replicas refuse older versions that none of these succeeds.
    private boolean isInformed() {
        return informed.size() >= Math.min(refusing, thereCount());
    }

    /// Number of replicas of the current set that are neither given up nor absent.
    private long thereCount() {
        return site.seats().current().stream().filter(this::isThere).count();
    }

    private boolean isThere(NodeId node) {
        return copied.contains(node)
                || !site.env.isGone(node) && !site.seats().absent().contains(node);
    }

    /// Begins the next step, unless one is under way.
    void tick() {
        if (isBusy || isComplete() || site.seats().version() != version) return;
        if (!isSharing && hasChangingRegions()) {
            isSharing = true;
            for (NodeId node : owed()) copied.remove(node);
        }
        List<NodeId> current = new ArrayList<>(site.seats().current());
        Collections.rotate(current, -askedCount++); // one that cannot answer must not hold up the others
        for (NodeId node : failedCount < FAILURES_MAX ? site.env.distances().nearestFirst(current) : current) {
            if (!site.env.isReachable(node)) continue;
            if (!informed.contains(node)) {
                isBusy = true;
                site.ask(node, new Ask.Version(), reply -> learned(node, reply));
                return;
            }
            if (isInformed() && !copied.contains(node)) {
                isBusy = true;
                new Comparison(site, ranges, node, isDone -> compared(node, isDone)).begin(site.env.fillPace());
                return;
            }
        }
    }

    private void learned(NodeId node, Optional<Reply> reply) {
        if (reply.isPresent() && reply.get() instanceof Reply.Known(Marks marks)) adopt(node, marks);
        else failed();
    }

    private void failed() {
        isBusy = false;
        failedCount++;
    }

    /// Learns what the others may have forgotten: at most what each of them has. Only the first answer counts, because
    /// rows that arrive from then on are refused by that measure.
    private void adopt(NodeId node, Marks theirs) {
        site.rows.whenDurable(
                cells -> {
                    if (cells.marks().floor() == 0) {
                        cells.put(Marks.of(theirs).withVersion(cells.marks().version()));
                    }
                    return cells.marks();
                },
                _ -> {
                    isBusy = false;
                    site.stamps.keepAbove(theirs.floor());
                    informed.add(node);
                    site.uninformed(false);
                    onInformed.run();
                },
                _ -> isBusy = false);
    }

    private void compared(NodeId node, boolean isDone) {
        isBusy = false;
        site.env.fillPace().end();
        if (isDone) copied.add(node);
        else failed();
    }
}
