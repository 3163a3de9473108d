package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// A client's read, carried out by its coordinator.
///
/// The node reads its own rows, and asks others whether theirs are the same. If they differ, the merged rows are
/// written back to so many replicas that no later read misses them; only then does the answer leave.
///
/// With last write wins, one of these replicas may have a higher stamp by then. That may be a write which was
/// acknowledged before the one that was read began, by a node whose clock is behind: it is still to be stamped again.
/// So the node reads once more. Under writes that never end this must end too: after some rounds the newest value found
/// is the answer.
final class Read {
    private static final int ROUNDS_MAX = 8;

    private final Site site;
    private final Scope scope;
    private final int wanted;
    private final int writers;
    private final Answer<Found> answer;
    private final Consumer<Spread> begun;

    private final int round;

    private Found own = new Found(new TreeMap<>(), Optional.empty());
    /// The rows of the replicas that have answered, this node included.
    private final SortedMap<NodeId, Found> found = new TreeMap<>();

    /// The rows of replicas whose rows differ from this node's.
    private final List<Rowset> sent = new ArrayList<>();

    private final SortedSet<NodeId> asked = new TreeSet<>();
    /// Set after the time in which the first replicas should have answered.
    private boolean isLate;

    private boolean isDone;

    /// @param wanted number of replicas that must answer
    /// @param writers number of replicas that must have what was read
    /// @param begun takes the repair, if there is one
    Read(Site site, Scope scope, int wanted, int writers, Answer<Found> answer, Consumer<Spread> begun) {
        this(site, scope, wanted, writers, answer, begun, 1);
    }

    private Read(
            Site site, Scope scope, int wanted, int writers, Answer<Found> answer, Consumer<Spread> begun, int round) {
        this.site = site;
        this.scope = scope;
        this.wanted = wanted;
        this.writers = wanted == Replication.Quorum.LOCAL ? wanted : writers;
        this.answer = answer;
        this.begun = begun;
        this.round = round;
    }

    void begin() {
        site.rows.whenDurable(
                scope::read,
                read -> {
                    own = read;
                    answered(site.node(), own);
                    askOthers();
                },
                this::fail);
        if (isDone) return;
        hedge(site.env.monotonicNanos());
        site.answerTimes.begin(
                this,
                () -> fail(site.counted(found.keySet(), wanted) + " replicas have answered, and " + site.needed(wanted)
                        + " must"));
    }

    /// The read is late one hedge time after the answers of distant replicas could have arrived.
    private void hedge(long beganNanos) {
        long waitedNanos = site.env.monotonicNanos() - beganNanos;
        site.hedgeTimes.begin(this, () -> {
            if (asked.stream().anyMatch(node -> site.env.distances().nanosTo(node) > waitedNanos)) {
                hedge(beganNanos);
                return;
            }
            isLate = site.rules.hold(Rule.LATE_READ_ASKS_ALL);
            askOthers();
        });
    }

    /// Asks as many replicas as are needed; if the read is late, all that are left. Does nothing until the own rows are
    /// known.
    private void askOthers() {
        if (isDone || !found.containsKey(site.node())) return;
        RowKey end = own.end().orElseGet(scope::to);
        long digest = Rowset.digest(own.rows());
        for (NodeId node : site.counting(wanted)) {
            if (!isLate && site.isMet(asked, wanted)) return;
            if (!site.env.isReachable(node) || !asked.add(node)) continue;
            site.ask(node, scope.ask(end, digest), reply -> answered(node, reply));
        }
    }

    private void answered(NodeId node, Optional<Reply> reply) {
        if (reply.isEmpty()) return;
        switch (reply.get()) {
            case Reply.Same _ -> answered(node, own);
            case Reply.Found(Rowset rows, Optional<RowKey> end) -> {
                sent.add(rows);
                answered(node, new Found(rows.cells(), end.or(own::end)));
            }
            default -> {}
        }
    }

    private void answered(NodeId node, Found its) {
        if (isDone) return;
        asked.add(node);
        found.put(node, its);
        if (!site.isMet(found.keySet(), wanted)) return;
        end();
        if (found.values().stream().allMatch(own::equals)) {
            answer.done(own, new TreeSet<>(found.keySet()));
        } else {
            repair();
        }
    }

    /// The merged rows of all that have answered.
    ///
    /// @param clean this copy's mark when they were merged
    private record Merged(Found found, long clean) {}

    /// Merges the rows, and makes sure that so many replicas have the result that no later read misses it.
    private void repair() {
        RowKey end = found.values().stream()
                .flatMap(its -> its.end().stream())
                .min(RowKey::compareTo)
                .orElseGet(scope::to);
        site.rows.whenDurable(cells -> merge(cells, end), this::onMerged, answer::refused);
    }

    /// @return empty if a replica has answered with rows that lack removals
    private Optional<Merged> merge(Copy.Cells cells, RowKey end) {
        for (Rowset its : sent) if (site.rows.isOutdated(cells, its)) return Optional.empty();
        cells.repairForRead();
        for (Rowset its : sent) site.rows.merge(cells, its, Reason.REPAIR);
        SortedMap<RowKey, Cell> merged = new TreeMap<>();
        for (Found its : found.values()) {
            for (RowKey row : its.rows().headMap(end).keySet()) {
                Cell cell = cells.get(row);
                if (cell != null) merged.put(row, cell);
            }
        }
        var all = new Found(merged, end.equals(scope.to()) ? Optional.empty() : Optional.of(end));
        return Optional.of(new Merged(all, cells.marks().clean()));
    }

    private void onMerged(Optional<Merged> merged) {
        // Rows that were on their way while removals were forgotten are outdated, and the next ones are not.
        if (merged.isPresent()) spread(merged.get());
        else if (round < ROUNDS_MAX) again();
        else answer.refused("a replica has answered with outdated rows");
    }

    private void spread(Merged merged) {
        SortedMap<RowKey, Cell> missing = new TreeMap<>();
        SortedSet<NodeId> holders = new TreeSet<>();
        holders.add(site.node());
        found.forEach((node, its) -> {
            if (holdsAll(its, merged)) holders.add(node);
            if (holders.contains(node)) return;
            merged.found().rows().forEach((row, cell) -> {
                if (!cell.equals(its.rows().get(row))) missing.put(row, cell);
            });
        });
        var rows = new Rowset(missing, merged.clean());
        boolean isOrdered = 2 * writers > site.seats().current().size();
        Reason reason = isOrdered ? Reason.READ : Reason.REPAIR;
        var spread = new Spread(site, reason, rows, writers, null, new Spread.Listener() {
            @Override
            public void spread(SortedSet<NodeId> has, Optional<SortedMap<RowKey, Cell>> had, Optional<Stamp> highest) {
                if (highest.isPresent() && round < ROUNDS_MAX) again();
                else answer.done(merged.found(), new TreeSet<>(found.keySet()));
            }

            @Override
            public void failed(SortedSet<NodeId> has) {
                answer.refused("replicas differ, and only " + has.size() + " could be brought up to date");
            }
        });
        begun.accept(spread);
        for (NodeId node : holders) spread.heldBy(node, Optional.empty());
        spread.begin();
    }

    private static boolean holdsAll(Found its, Merged merged) {
        return merged.found().rows().entrySet().stream()
                .allMatch(row -> row.getValue().equals(its.rows().get(row.getKey())));
    }

    private void again() {
        new Read(site, scope, wanted, writers, answer, begun, round + 1).begin();
    }

    private void end() {
        isDone = true;
        site.hedgeTimes.end(this);
        site.answerTimes.end(this);
    }

    private void fail(String why) {
        if (isDone) return;
        end();
        answer.refused(why);
    }
}
