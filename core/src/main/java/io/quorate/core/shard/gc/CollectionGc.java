package io.quorate.core.shard.gc;

import io.quorate.core.collection.Cuts;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Deletes the elements of collections that were deleted or replaced, and ranges of elements that a stream has lost.
/// The key itself was changed at once. The rows of the elements are deleted here, one generation or range after the
/// other. Ranges that adjoin are deleted as one: a stream with a bound buries many short ones.
///
/// Each tombstone of a range slows all reads of the store until it is compacted. So only the rest of a generation that
/// has lasted for many steps is deleted as one range.
///
/// The [Cuts] of a sorted set are swept like a range, but only the rows that they hide are deleted.
///
/// Rows of their own name the buried generations and ranges, so the next leader continues with them.
public final class CollectionGc implements SweepPlan {
    /// Most elements that one step deletes: some hundred microseconds of work.
    private static final int ELEMENTS_PER_STEP_MAX = 128;

    /// Steps after which the rest of a generation is deleted at once.
    private static final int STEPS_MAX = 16;

    /// Most ranges that are deleted as one.
    private static final int RANGES_MAX = 16;

    private final Predicate<RowKey> isMaking;
    private final KnownCounts counts;
    /// By database, the row from which there may be buried generations that were not searched for. A search that began
    /// at the start each time would pass all rows that the sweep has deleted already. Nothing is known at the
    /// start; databases above 0 are then searched if they were ever used.
    private final SortedMap<Integer, RowKey> unsearched = new TreeMap<>();
    /// By database, the first generation that the search has passed over because it is still being made. That one must
    /// be deleted, too, if it is never finished.
    private final SortedMap<Integer, RowKey> passed = new TreeMap<>();

    private boolean knowsDatabases;
    /// The step that is under way, or has failed and is repeated by the next sweep; null between complete sweeps.
    private @Nullable Scan step;
    /// The generation or the ranges whose elements are being deleted; empty while the next are searched for.
    private final List<RowKey> buried = new ArrayList<>();
    /// End of their element rows.
    private RowKey end = Key.endOfBuried(0);
    /// Null unless these are the members of a sorted set.
    private @Nullable Cuts cuts;

    /// Steps that have deleted some of these rows.
    private int stepCount;

    /// True if the step has deleted all of them.
    private boolean isDone;

    /// True if the step searches for ranges that adjoin the one that was found.
    private boolean isJoining;
    /// True if the rows were replaced during the step under way: its result says nothing about the new rows.
    private boolean isOverturned;

    /// @param isMaking true for the generations that are being made
    /// @param counts tells whether other databases than 0 were ever used
    public CollectionGc(Predicate<RowKey> isMaking, KnownCounts counts) {
        this.counts = counts;
        this.isMaking = isMaking;
        note(unsearched, Key.buriedFrom(0));
    }

    @Override
    public @Nullable Scan next(long nowMillis) {
        isOverturned = false;
        passed.values().forEach(row -> note(unsearched, row));
        passed.clear();
        if (!knowsDatabases && counts.now().isPresent()) {
            knowsDatabases = true;
            int databases = counts.hasOthers() ? RowKey.DATABASES_MAX : 0;
            for (int database = 0; database < databases; database++) note(unsearched, Key.buriedFrom(database));
        }
        if (step == null) step = more();
        return step;
    }

    private @Nullable Scan more() {
        if (unsearched.isEmpty()) return null;
        buried.clear();
        isJoining = false;
        return search(unsearched.pollFirstEntry().getValue()); // later burials note the database again
    }

    /// Keeps the lowest row of each database.
    private static void note(SortedMap<Integer, RowKey> lowest, RowKey row) {
        lowest.merge(row.database(), row, (known, other) -> known.compareTo(other) <= 0 ? known : other);
    }

    private static Scan search(RowKey from) {
        return new Scan(from, Key.endOfBuried(from.database()), 1, Scan.ALL);
    }

    @Override
    public void carryOut(Page page, Transaction transaction) {
        isDone = page.next().isEmpty();
        if (buried.isEmpty() || isJoining) return;
        // The generation may not be buried any more: this node was deposed, and its deletion was never
        // committed.
        byte[] @Nullable [] values = transaction.rows(buried);
        for (byte[] value : values) if (value == null) return;
        if (cuts != null) {
            Cuts now = Cuts.of(buried.getFirst(), Objects.requireNonNull(values[0]));
            sweep(Objects.requireNonNull(now), page, transaction);
            return;
        }
        if (!isDone && isLarge(transaction)) {
            transaction.deleteElements(Key.elementsOf(buried.getFirst(), false), end);
            isDone = true;
        } else {
            for (Page.Row row : page.rows()) transaction.deleteRow(row.key());
        }
        if (isDone) buried.forEach(transaction::deleteRow);
    }

    /// A later cut leaves the buried row in place, and so the sweep begins again.
    private void sweep(Cuts now, Page page, Transaction transaction) {
        for (Page.Row row : page.rows()) {
            byte[] key = row.key().bytes();
            if (now.hide(Arrays.copyOfRange(key, Key.ELEMENT_PREFIX, key.length), row.value()))
                transaction.deleteRow(row.key());
        }
        if (isDone && now.equals(cuts)) transaction.deleteRow(buried.getFirst());
    }

    private boolean isLarge(Transaction transaction) {
        return buried.getFirst().bytes().length == Key.ELEMENT_PREFIX
                && transaction.isUpgraded()
                && stepCount + 1 >= transaction.rules().limit(STEPS_MAX, 1);
    }

    @Override
    public @Nullable Scan next(Page page, long nowMillis) {
        step = after(page);
        return step;
    }

    private @Nullable Scan after(Page page) {
        if (isOverturned) {
            isOverturned = false;
            return more();
        }
        if (isJoining) return join(page);
        if (buried.isEmpty()) {
            if (page.rows().isEmpty()) {
                // Buried generations may follow behind rows that are deleted already.
                return page.next().map(CollectionGc::search).orElseGet(this::more);
            }
            Page.Row found = page.rows().getFirst();
            RowKey generation = found.key();
            if (isMaking.test(generation)) {
                note(passed, generation);
                return page.next().map(CollectionGc::search).orElseGet(this::more);
            }
            buried.add(generation);
            stepCount = 0;
            cuts = Cuts.of(generation, found.value());
            end = cuts == null ? Key.endOfBuried(generation, found.value()) : Cuts.endOf(generation);
            note(unsearched, generation); // this one until it is done, and perhaps others behind it
            isJoining = cuts == null && found.value().length > 0;
            return isJoining
                    ? new Scan(generation, Key.endOfRanges(generation), RANGES_MAX, Scan.ALL)
                    : elements(Key.elementsOf(generation, false));
        }
        stepCount++;
        return isDone || page.next().isEmpty() ? more() : elements(page.next().get());
    }

    private Scan join(Page ranges) {
        isJoining = false;
        for (Page.Row range : ranges.rows()) {
            if (!Key.elementsOf(range.key(), false).equals(end)) continue;
            buried.add(range.key());
            end = Key.endOfBuried(range.key(), range.value());
        }
        return elements(Key.elementsOf(buried.getFirst(), false));
    }

    private Scan elements(RowKey from) {
        return new Scan(from, end, ELEMENTS_PER_STEP_MAX, cuts == null ? Scan.KEYS : Scan.ALL);
    }

    @Override
    public void abandon() {
        // The next sweep begins with the same step.
    }

    @Override
    public void wrote(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (change instanceof WriteSet.Change.Put put && put.key().kind() == RowKey.BURIED_SPACE) {
                note(unsearched, put.key());
            }
        }
    }

    @Override
    public void lookAnew() {
        buried.clear();
        isJoining = false;
        step = null;
        note(unsearched, Key.buriedFrom(0));
        knowsDatabases = false;
        isOverturned = true;
    }
}
