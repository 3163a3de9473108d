package io.quorate.core.backup;

import io.quorate.core.backup.BackupMessage.Subject;
import io.quorate.core.backup.Section.Part;
import io.quorate.core.command.Layout;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.host.RowPieces;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A backup in progress.
///
/// 1. This node learns of every partition, and takes a cut of them ([BackupStart]).
/// 2. Views of all partitions are opened at the same time.
/// 3. Section by section, the rows are fetched in pieces. Each piece is requested when the previous one is written,
///    which leaves room for other traffic.
/// 4. The tables are written last.
///
/// If a view is lost with its node, another copy takes over. If none has the view of the cut, the whole backup starts
/// again. Without a cut only the section does, from a newer view.
final class BackupRun {
    /// Time after a cut in which the copies open their views, as a rule.
    private static final long VIEWS_NANOS = 300_000_000;
    /// Time without a view of a cut after which another cut is taken.
    private static final long VIEW_LOST_NANOS = 15_000_000_000L;
    /// Interval at which views are requested again, which also keeps them open.
    private static final long ASK_AGAIN_NANOS = 1_000_000_000;
    /// Time without a message from a node after which another copy is tried.
    private static final long SILENCE_NANOS = 5_000_000_000L;
    /// Time without any progress after which the backup fails: several failovers take less.
    static final long PATIENCE_NANOS = 60_000_000_000L;

    /// Time without any progress after which partitions with too few living replicas are no longer waited for, if they
    /// may be left out or had too few from the start.
    static final long OUTAGE_NANOS = 10_000_000_000L;

    /// Most times that all views are opened again, because tables have changed between their moments.
    private static final int REOPENINGS_MAX = 10;

    private final ProcessId self;
    private final LongSupplier numbers;
    private final ShardEnv env;
    private final KnownCluster cluster;
    private final SortedMap<Integer, Part> byPartition = new TreeMap<>();
    private final RowSink sink;
    private final Gaps gaps;
    private final BiConsumer<NodeId, BackupMessage> messenger;
    private final Consumer<OrderedStore.Outcome> then;

    /// Empty until this node knows all partitions.
    private List<Section> sections = List.of();

    private final SortedMap<String, Table> tables = new TreeMap<>();
    private final JoinedRows joined = new JoinedRows();

    /// The map by which the partitions own their keys, if any has ever moved or may be about to.
    private Optional<SlotMap> map = Optional.empty();

    /// Of the partition that is being copied; null before its first row.
    private @Nullable Strays strays;
    /// Names the present views.
    private long number;

    /// The first such name since the last cut.
    private long firstNumber;

    private int reopenings;
    /// Null before the first row of a section.
    private @Nullable TableHomes homes;
    /// Index of the section that is being copied.
    private int current;
    /// Number of restarted sections: a write that began before a restart does not count as progress.
    private long beginnings;
    /// Deletes that precede the next rows.
    private List<WriteSet.Change> erasing = List.of();

    /// The keys of the sections before the current one.
    private SpanRow.Counts countsBefore = SpanRow.Counts.NONE;

    private long progressNanos;
    private boolean hasBegunInOutage;
    private boolean isWriting;
    private boolean isOver;

    /// @param numbers gives a new name for a set of views
    /// @param then receives the outcome, once
    BackupRun(
            ProcessId self,
            LongSupplier numbers,
            ShardEnv env,
            KnownCluster cluster,
            RowSink sink,
            Gaps gaps,
            BiConsumer<NodeId, BackupMessage> messenger,
            Consumer<OrderedStore.Outcome> then) {
        this.self = self;
        this.numbers = numbers;
        number = numbers.getAsLong();
        this.env = env;
        this.cluster = cluster;
        this.sink = sink;
        this.gaps = gaps;
        this.messenger = messenger;
        this.then = then;
    }

    void begin() {
        new BackupStart(
                        env,
                        cluster,
                        gaps.areAllowed(),
                        PATIENCE_NANOS,
                        this::copy,
                        why -> end(new OrderedStore.Outcome.Failed(why)))
                .begin();
    }

    private void copy(BackupStart.Scope scope) {
        progressNanos = env.monotonicNanos();
        hasBegunInOutage = cluster.outage().isPresent();
        tables.putAll(cluster.tables());
        map = scope.map();
        sections = Section.of(scope.areas());
        for (Section section : sections) {
            for (Part part : section.parts()) {
                byPartition.put(part.area.partition(), part);
                if (scope.inCut().contains(part.area.partition())) part.cut = scope.cut();
                turnToNextCopy(part);
            }
        }
        List<Part> missed = byPartition.values().stream()
                .filter(part -> scope.misses(part.area))
                .toList();
        if (!missed.isEmpty()) leaveOut(missed);
        long its = number;
        tick(its);
        if (scope.cut() != 0) env.schedule(VIEWS_NANOS, () -> askForViews(its));
    }

    boolean isOver() {
        return isOver;
    }

    // ---- Views ----

    /// Parts that are not copied yet.
    private List<Part> needed() {
        return sections.subList(current, sections.size()).stream()
                .flatMap(section -> section.parts().stream())
                .filter(part -> !part.isDone)
                .toList();
    }

    private void turnToNextCopy(Part part) {
        List<NodeId> nodes = cluster.copies(part.area.partition());
        part.from = nodes.isEmpty() ? null : nodes.get(part.turn++ % nodes.size());
        part.heardNanos = env.monotonicNanos();
        part.isOpen = false;
    }

    /// @param its the name of the views for which the tick was scheduled
    private void tick(long its) {
        if (isOver || its < firstNumber) return;
        if (!isWriting) passEnded();
        long now = env.monotonicNanos();
        List<Part> needed = needed();
        for (Part part : needed) if (now - part.heardNanos > SILENCE_NANOS) turnToNextCopy(part);
        askForViews(its);
        long stalledNanos = isWriting ? 0 : now - progressNanos;
        List<Part> unreadable = stalledNanos > OUTAGE_NANOS ? unreadable(needed) : List.of();
        if (!unreadable.isEmpty() && gaps.areAllowed()) {
            leaveOut(unreadable);
        } else if (!unreadable.isEmpty() && hasBegunInOutage) {
            end(new OrderedStore.Outcome.Failed(whatIsMissing(unreadable, OUTAGE_NANOS)));
            return;
        } else if (stalledNanos > PATIENCE_NANOS) {
            end(new OrderedStore.Outcome.Failed(whatIsMissing(needed, PATIENCE_NANOS)));
            return;
        }
        if (unreadable.isEmpty()
                && stalledNanos > VIEW_LOST_NANOS
                && needed.stream().anyMatch(part -> part.cut != 0 && !part.isOpen)) {
            cutAnew("the replicas keep losing their views; see quorate status, and try again");
            return;
        }
        goOn();
        env.schedule(ASK_AGAIN_NANOS, () -> tick(its));
    }

    /// Asks for the views, which also keeps them open. All copies keep those of a cut, so that one can take over.
    private void askForViews(long its) {
        if (isOver || its < firstNumber) return;
        for (Section section : sections.subList(current, sections.size())) {
            for (Part part : section.parts()) {
                if (part.cut != 0) tellCopies(part, new BackupMessage.Open(subject(part)));
                else if (!part.isDone && part.from != null)
                    messenger.accept(part.from, new BackupMessage.Open(subject(part)));
            }
        }
    }

    private void tellCopies(Part part, BackupMessage message) {
        for (NodeId node : cluster.copies(part.area.partition())) messenger.accept(node, message);
    }

    private void closeViews() {
        for (Part part : byPartition.values())
            if (part.cut != 0) tellCopies(part, new BackupMessage.Close(subject(part)));
    }

    /// Restarts the whole backup with another cut: views of two cuts must not mix.
    ///
    /// @param otherwise the failure if that has happened too often
    private void cutAnew(String otherwise) {
        if (++reopenings > REOPENINGS_MAX) {
            end(new OrderedStore.Outcome.Failed(otherwise));
            return;
        }
        closeViews();
        byPartition.clear();
        sections = List.of();
        current = 0;
        number = numbers.getAsLong();
        firstNumber = number;
        countsBefore = SpanRow.Counts.NONE;
        rewind(List.of(new WriteSet.Change.DeleteRange(
                RowKey.startOf(RowKey.HEAD_SPACE), RowKey.startOf(RowKey.END_OF_DATA_SPACES))));
        begin();
    }

    /// Leaves out partitions that were dropped since the start. They had no keys at their end.
    private void passEnded() {
        List<Layout.Area> existing = cluster.partitions();
        List<Part> ended = needed().stream()
                .filter(part -> !part.isOpen && part.cut == 0 && !existing.contains(part.area))
                .toList();
        if (!ended.isEmpty()) leaveOut(ended);
    }

    /// The parts with too few living replicas that hold the backup up.
    private List<Part> unreadable(List<Part> needed) {
        if (!needed.stream().allMatch(part -> part.isOpen)) {
            return needed.stream()
                    .filter(part -> !part.isOpen && !tablesInOutage(part).isEmpty())
                    .toList();
        }
        // A view without a leader opens on any replica, and then waits for the others.
        List<String> stuck = needed.isEmpty() ? List.of() : tablesInOutage(needed.getFirst());
        return needed.stream()
                .filter(part -> !stuck.isEmpty() && stuck.equals(tablesInOutage(part)))
                .toList();
    }

    private List<String> tablesInOutage(Part part) {
        return cluster.tablesInOutage(part.area.partition());
    }

    private void leaveOut(List<Part> parts) {
        if (parts.stream().anyMatch(part -> part.hasBegun)) beginAnew();
        for (Part part : parts) {
            part.isDone = true;
            part.isLeftOut = true;
            for (String table : tablesInOutage(part)) gaps.add(table, part.area);
        }
        progressNanos = env.monotonicNanos();
        passDoneSections();
    }

    private String whatIsMissing(List<Part> needed, long waitedNanos) {
        Part first = needed.stream().filter(part -> !part.isOpen).findFirst().orElse(needed.getFirst());
        String asked = Optional.ofNullable(first.from).map(cluster::name).orElse("no node is known to have one");
        return "no replica of " + first.area.name() + " could be read for " + waitedNanos / 1_000_000_000
                + " s (asked last: " + asked + "); "
                + cluster.outage()
                        .map(why -> why + ". BACKUP folder PARTIAL leaves out what cannot be read")
                        .orElse("see quorate status, and try again");
    }

    private Subject subject(Part part) {
        return new Subject(self.start(), number, part.area.partition(), part.cut);
    }

    void receive(NodeId from, BackupMessage.Opened opened) {
        Part part = heard(from, opened.subject());
        if (opened.subject().cut() != 0) {
            takeViewOfCut(from, opened);
            return;
        }
        if (part == null) return;
        boolean isSame = opened.view().equals(part.view);
        if (part.isOpen && isSame) return;
        if (opened.time() < part.keptTime) {
            // An older view may lack the write of a token that is copied already.
            turnToNextCopy(part);
            return;
        }
        if (!isSame && part.hasBegun) beginAnew();
        part.view = opened.view();
        part.viewTime = opened.time();
        part.isOpen = true;
        joined.generations.witness(opened.time());
        progressNanos = env.monotonicNanos();
        goOn();
    }

    /// Takes the first copy that answers, or another one if that has fallen silent. The copy goes on where it was.
    private void takeViewOfCut(NodeId from, BackupMessage.Opened opened) {
        Part part = byPartition.get(opened.subject().partition());
        if (isOver || part == null || part.isDone || !opened.subject().equals(subject(part))) return;
        if (part.isOpen) return;
        part.from = from;
        part.heardNanos = env.monotonicNanos();
        part.view = opened.view();
        part.isOpen = true;
        joined.generations.witness(opened.time());
        if (!part.hasBegun) progressNanos = part.heardNanos;
        goOn();
    }

    private @Nullable Part heard(NodeId from, Subject subject) {
        if (isOver || subject.start() != self.start() || subject.number() != number) return null;
        Part part = byPartition.get(subject.partition());
        if (part == null || part.isDone || !from.equals(part.from)) return null;
        part.heardNanos = env.monotonicNanos();
        return part;
    }

    /// Restarts the current section, since a view was lost after rows of it were copied: the next view is of another
    /// moment.
    private void beginAnew() {
        Section section = sections.get(current);
        for (Part part : section.parts()) {
            if (part.isLeftOut) continue;
            // Views that were copied to their end are no longer kept open.
            if (part.isDone) turnToNextCopy(part);
            part.isDone = false;
            part.hasBegun = false;
            part.next = new byte[0];
        }
        rewind(section.erasing());
    }

    /// Goes back to the start of the current section.
    ///
    /// @param deletions delete the rows that were written since
    private void rewind(List<WriteSet.Change> deletions) {
        erasing = Stream.concat(erasing.stream(), deletions.stream()).distinct().toList();
        joined.generations.nextSlots();
        homes = null;
        joined.counts = countsBefore;
        beginnings++;
    }

    /// Restarts the current section with new views of all partitions that are not copied yet.
    private void reopen() {
        String otherwise = "tables keep being created, moved or dropped; try again afterwards";
        if (byPartition.values().stream().anyMatch(part -> part.cut != 0)) {
            cutAnew(otherwise);
            return;
        }
        if (++reopenings > REOPENINGS_MAX) {
            end(new OrderedStore.Outcome.Failed(otherwise));
            return;
        }
        beginAnew();
        number = numbers.getAsLong();
        for (Part part : needed()) part.isOpen = false;
    }

    // ---- Rows ----

    private void goOn() {
        if (isOver || isWriting || sections.isEmpty()) return;
        List<Part> needed = needed();
        if (needed.isEmpty()) {
            finish();
        } else if (needed.stream().allMatch(part -> part.isOpen)) {
            Part part = needed.getFirst();
            if (part.from == null || part.view == null) throw new IllegalStateException("an open view without a node");
            messenger.accept(part.from, new BackupMessage.Fetch(subject(part), part.view, part.next));
        }
    }

    void receive(NodeId from, BackupMessage.Piece piece) {
        Part part = heard(from, piece.subject());
        if (part == null || isWriting || !piece.view().equals(part.view)) return;
        if (!Arrays.equals(piece.chunk().after(), part.next)) return; // a duplicate
        if (!part.hasBegun || strays == null) strays = new Strays(map, part.area.partition());
        part.hasBegun = true;
        List<WriteSet.Change> changes = new ArrayList<>(erasing);
        erasing = List.of();
        Section section = sections.get(current);
        if (homes == null) homes = new TableHomes(section);
        for (WriteSet.Change.Put row :
                joined.take(part.area.partition(), RowPieces.rows(piece.chunk()), strays, section)) {
            if (KeptRows.isKept(row.key())) part.keptTime = part.viewTime;
            changes.add(row);
            if (row.key().kind() != RowKey.HEAD_SPACE || section.hasOnePart()) continue;
            if (map.filter(SlotMap::isRelocating).isEmpty() && !homes.add(part, row.key())) {
                reopen();
                return;
            }
        }
        if (changes.isEmpty()) { // most partitions of a small table have no rows
            progressNanos = env.monotonicNanos();
            took(part, piece);
            goOn();
            return;
        }
        long beginning = beginnings;
        write(changes, () -> {
            if (beginning == beginnings) took(part, piece);
        });
    }

    private void took(Part part, BackupMessage.Piece piece) {
        part.next = piece.chunk().next();
        if (piece.chunk().isLast()) end(part);
    }

    private void end(Part part) {
        part.isDone = true;
        joined.generations.nextPartition();
        passDoneSections();
    }

    private void passDoneSections() {
        while (current < sections.size()
                && sections.get(current).parts().stream().allMatch(each -> each.isDone)) {
            joined.generations.nextSlots();
            homes = null;
            current++;
            countsBefore = joined.counts;
        }
    }

    private void write(List<WriteSet.Change> changes, Runnable next) {
        isWriting = true;
        sink.write(joined.batch(changes), outcome -> {
            isWriting = false;
            if (isOver) return;
            if (!(outcome instanceof OrderedStore.Outcome.Done)) {
                end(outcome);
                return;
            }
            progressNanos = env.monotonicNanos();
            next.run();
            goOn();
        });
    }

    void receive(NodeId from, BackupMessage.Unreadable unreadable) {
        Part part = heard(from, unreadable.subject());
        if (part == null) return;
        end(new OrderedStore.Outcome.Failed(
                cluster.name(from) + " cannot read the rows of " + part.area.name() + ": " + unreadable.why()));
    }

    /// Includes tables that were created or dropped during the backup: both may have keys in it.
    private void finish() {
        // Without a cut, a span may have left one view and not have reached another.
        if (byPartition.values().stream().allMatch(part -> part.cut == 0) && !cluster.isStill(map)) {
            cutAnew("keys keep moving between partitions; try again afterwards");
            return;
        }
        tables.putAll(cluster.tables());
        List<WriteSet.Change> last = new ArrayList<>(erasing);
        last.addAll(joined.last(tables));
        write(last, () -> end(new OrderedStore.Outcome.Done()));
    }

    private void end(OrderedStore.Outcome outcome) {
        isOver = true;
        closeViews();
        then.accept(outcome);
    }
}
