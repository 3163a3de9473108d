package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Brings replicas up to date that were down or did not answer, as soon as they can be reached.
///
/// A hint is the key of a row, not its value: what is sent is the row as it is by then. So many writes to one row leave
/// one hint, and a hint never carries an old value.
///
/// Hints only spare comparisons work, so any of them may be dropped. Those of old writes are, and those of nodes that
/// have left the replica sets. They are found by looks at all hints, one page at a time.
final class Hints {
    /// Largest number of hints for one node. A comparison reads each range of rows that differs. With ten missed rows
    /// for each of the [Leaves], it reads all ranges anyway, and more hints would spare nothing.
    static final int COUNT_MAX = 10_000;
    /// Rows that are sent to a node at once; the next ones follow when it has them.
    private static final int ROWS_AT_ONCE = 100;

    private static final int PAGE_HINTS = 1_000;
    private static final long PAGE_PAUSE_NANOS = 10_000_000_000L;
    private static final NodeId FIRST_NODE = new NodeId(0);
    private static final RowKey FIRST_ROW = new RowKey(new byte[0]);

    /// Number of hints for one node.
    private static final class Tally {
        /// As the last look found it, less those that were sent since.
        long count;
        /// Number in the pages that the look under way has read.
        long found;
        /// Hints noted before the look under way, and since the last one. A row that is written again counts again.
        long notedBefore;
        /// Hints noted since the look under way began, or the last one if there is none.
        long noted;

        long atMost() {
            return count + notedBefore + noted;
        }

        /// As many as are known.
        long known() {
            return Math.max(count, found);
        }

        void lookBegins() {
            found = 0;
            notedBefore += noted;
            noted = 0;
        }

        void lookEnds() {
            count = found;
            notedBefore = 0;
        }

        void sent(int hints) {
            count = Math.max(0, count - hints);
            found = Math.max(0, found - hints);
        }
    }

    private final Site site;
    private final int countMax;
    private final int pageHints;
    private final SortedSet<NodeId> busy = new TreeSet<>();
    /// Nodes for which there was no hint at the last attempt to send some, and none since.
    private final SortedSet<NodeId> complete = new TreeSet<>();
    private final SortedMap<NodeId, Tally> tallies = new TreeMap<>();

    /// First hint of the next page.
    private NodeId nextNode = FIRST_NODE;

    private RowKey nextRow = FIRST_ROW;
    private long nextPageNanos;
    private boolean isReading;
    /// True once a look has counted the hints that the last process left.
    private boolean isCounted;
    /// True if there are new hints, or fewer, since the last look began.
    private boolean isChanged = true;
    /// Version of the replica sets at the last look.
    private long lookedVersion;
    /// Time of the oldest hint that the last look has kept.
    private long oldest = Long.MAX_VALUE;

    Hints(Site site) {
        this.site = site;
        countMax = site.rules.limit(COUNT_MAX, 2);
        pageHints = site.rules.limit(PAGE_HINTS, 1);
        site.onHint(this::note);
        nextPageNanos = site.env.monotonicNanos();
    }

    /// Notes rows that a node may lack, as far as there is room.
    private void note(NodeId node, Rowset missed) {
        if (!site.others().contains(node)) return;
        Tally tally = tallies.computeIfAbsent(node, _ -> new Tally());
        long room = countMax - tally.atMost();
        if (room <= 0) return;
        SortedMap<RowKey, Long> hints = new TreeMap<>();
        missed.cells().entrySet().stream()
                .limit(room)
                .forEach(row -> hints.put(row.getKey(), row.getValue().newest().time()));
        tally.noted += hints.size();
        isChanged = true;
        site.rows.whenApplied(
                cells -> {
                    hints.forEach((row, time) -> cells.hint(node, row, time));
                    return true;
                },
                _ -> complete.remove(node),
                _ -> {});
    }

    /// Sends the next rows to each node that can be reached.
    void tick() {
        for (NodeId node : site.others()) {
            if (complete.contains(node)) continue;
            if (site.env.isReachable(node) && busy.add(node)) deliver(node);
        }
        look();
    }

    /// Adds the number of hints that wait here.
    void measured(LeaderlessFigures into) {
        for (NodeId node : site.others()) {
            Tally tally = tallies.get(node);
            if (tally != null && tally.known() > 0) into.hints(node, tally.known());
        }
    }

    // ---- Looks: count the hints, and drop those that are not worth keeping ----

    /// @param kept number of hints that are left, by node
    /// @param oldest time of the oldest of them
    /// @param last the last hint; empty if there are no more
    private record Seen(SortedMap<NodeId, Long> kept, long oldest, Optional<Copy.Hint> last) {}

    /// Reads the next page if one is due.
    private void look() {
        long now = site.env.monotonicNanos();
        if (isReading || now < nextPageNanos) return;
        long tooOld = HybridTime.inEra(
                HybridTime.era(site.stamps.latest()),
                site.env.wallMillis() - site.config.hintTime().toMillis());
        if (nextNode.equals(FIRST_NODE) && nextRow.equals(FIRST_ROW)) {
            long version = site.seats().version();
            if (!isChanged && oldest >= tooOld && version == lookedVersion) return;
            isChanged = false;
            lookedVersion = version;
            oldest = Long.MAX_VALUE;
            tallies.keySet().retainAll(site.others());
            tallies.values().forEach(Tally::lookBegins);
        }
        isReading = true;
        nextPageNanos = now + PAGE_PAUSE_NANOS;
        // The next page does not depend on the disk.
        site.rows.whenApplied(
                cells -> page(cells, tooOld),
                page -> {
                    isReading = false;
                    seen(page);
                },
                _ -> {
                    isReading = false;
                    isChanged = true; // the same page is read again
                });
    }

    private Seen page(Copy.Cells cells, long tooOld) {
        SortedMap<NodeId, Long> kept = new TreeMap<>();
        long oldestKept = Long.MAX_VALUE;
        List<Copy.Hint> hints = cells.hints(nextNode, nextRow, pageHints);
        for (Copy.Hint hint : hints) {
            Tally tally = tallies.get(hint.node());
            long before = (tally == null ? 0 : tally.found) + kept.getOrDefault(hint.node(), 0L);
            if (site.others().contains(hint.node()) && hint.time() >= tooOld && before < countMax) {
                kept.put(hint.node(), kept.getOrDefault(hint.node(), 0L) + 1);
                oldestKept = Math.min(oldestKept, hint.time());
            } else {
                cells.dropHint(hint.node(), hint.row(), hint.time());
            }
        }
        return new Seen(kept, oldestKept, hints.size() < pageHints ? Optional.empty() : Optional.of(hints.getLast()));
    }

    private void seen(Seen page) {
        oldest = Math.min(oldest, page.oldest());
        page.kept().forEach((node, count) -> {
            Tally tally = tallies.computeIfAbsent(node, _ -> new Tally());
            tally.found += count;
        });
        nextNode = page.last().map(Copy.Hint::node).orElse(FIRST_NODE);
        nextRow = page.last().map(hint -> OwnRows.after(hint.row())).orElse(FIRST_ROW);
        if (page.last().isEmpty()) {
            tallies.values().forEach(Tally::lookEnds);
            isCounted = true;
        } else if (!isCounted || page.kept().isEmpty()) {
            nextPageNanos = site.env.monotonicNanos(); // after a start, and while there are many to drop
        }
    }

    // ---- Sending ----

    private record Due(SortedMap<RowKey, Long> hints, Rowset rows) {}

    private void deliver(NodeId node) {
        complete.add(node); // unless a hint is added from now on
        site.rows.whenDurable(
                cells -> {
                    SortedMap<RowKey, Long> hints = new TreeMap<>();
                    for (Copy.Hint hint : cells.hints(node, FIRST_ROW, site.rules.limit(ROWS_AT_ONCE, 1))) {
                        if (hint.node().equals(node)) hints.put(hint.row(), hint.time());
                    }
                    Rowset.Part read = Rowset.read(cells, List.copyOf(hints.keySet()));
                    SortedMap<RowKey, Long> sent = hints;
                    if (read.count() < hints.size()) {
                        sent = hints.headMap(List.copyOf(hints.keySet()).get(read.count()));
                    }
                    return new Due(sent, read.rows());
                },
                due -> {
                    if (due.hints().isEmpty()) {
                        sent(node, COUNT_MAX);
                        busy.remove(node);
                        return;
                    }
                    complete.remove(node);
                    send(node, due);
                },
                _ -> {
                    complete.remove(node);
                    busy.remove(node);
                });
    }

    private void send(NodeId node, Due due) {
        Rowset rows = due.rows();
        if (!site.rules.hold(Rule.HINT_KEEPS_STAMP)) {
            rows = rows.map(cell -> cell instanceof Latest old ? asNewWrite(old) : cell);
        }
        site.ask(node, new Ask.Store(Reason.REPAIR, rows), reply -> {
            if (reply.isPresent() && reply.get() instanceof Reply.Done) drop(node, due);
            else busy.remove(node);
        });
    }

    private Latest asNewWrite(Latest old) {
        Stamp stamp = site.stamps.next();
        return old.value()
                .map(value -> Latest.value(stamp, Optional.empty(), value, old.deadlineMillis()))
                .orElseGet(() -> Latest.tombstone(stamp, Optional.empty()));
    }

    private void drop(NodeId node, Due due) {
        site.rows.whenDurable(
                cells -> {
                    due.hints().forEach((row, time) -> cells.dropHint(node, row, time));
                    return true;
                },
                _ -> {
                    sent(node, due.hints().size());
                    busy.remove(node);
                },
                _ -> busy.remove(node));
    }

    private void sent(NodeId node, int hints) {
        Tally tally = tallies.get(node);
        if (tally == null || tally.atMost() == 0) return;
        tally.sent(hints);
        isChanged = true;
    }
}
