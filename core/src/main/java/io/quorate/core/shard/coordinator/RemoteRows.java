package io.quorate.core.shard.coordinator;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.FeedNotes;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Head;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Span;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Demand;
import io.quorate.core.txn.Generations;
import io.quorate.core.txn.Needs;
import io.quorate.core.txn.Share;
import io.quorate.core.txn.TxnId;
import io.quorate.core.txn.TxnLimits;
import io.quorate.core.txn.TxnMessage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// The rows that one attempt has read from its partitions, as those of a single partition.
///
/// Two partitions may have given out the same generation. So the run sees stand-ins, which also name the partition of
/// an element, and are replaced again in its writes.
final class RemoteRows implements Span {
    /// An attempt's stand-ins are its number with this many bits behind it. The upper half is for new collections.
    private static final int GENERATION_BITS = 24;

    /// Most readings of the clock that are kept. A script with more waits for the clock.
    private static final int READINGS_MAX = 1_024;

    /// Runs after which a long request waits for its rows in place: more than the deepest command needs.
    private static final int REPEATED_RUNS_MAX = 10;

    private static final byte[] NO_BYTES = {};

    private record Generation(int partition, long real) {}

    /// A row that is held, or is about to be.
    private static final class Held {
        final int partition;
        /// The head before the run; null if the key does not exist, or the row is no head.
        @Nullable
        Head head;

        Held(int partition) {
            this.partition = partition;
        }
    }

    /// The writes of one partition, while they are gathered.
    private static final class Gathered {
        final List<WriteSet.Change> changes = new ArrayList<>();
        long keyCountChange;
        long expiringCountChange;
        DatabaseCounts counts = DatabaseCounts.NONE;
        int newCount;
        boolean isFlushed;
    }

    private final Partitions partitions;
    private long base;
    private final LongScript longScript;
    private final Fetched fetched;
    private final ElementMisses elementMisses;
    private final Lookups lookups = new Lookups();
    private final Map<RowKey, Held> held = new LinkedHashMap<>();
    private final Map<Generation, Long> standIns = new LinkedHashMap<>();
    private final List<Generation> generations = new ArrayList<>();

    private final List<Long> readings = new ArrayList<>(0);
    private Target terms;
    /// The partition of the request's first key, which keeps its token of `ONCE`; negative if it has no key.
    private int first = -1;
    /// The partition of that token's own key, which keeps it too; negative if there is no second partition.
    private int second = -1;
    /// For each row of the token, the latest end that a partition has for it.
    private final Map<RowKey, Long> tokenEnds = new LinkedHashMap<>();
    private long time;

    /// The highest time of any read; 0 without change feeds.
    private long latest;

    private int missCount;
    private @Nullable AllKeys all;

    /// Room for the heads that listings bring along, which the run may not need.
    private long listedBytesLeft;

    /// The stand-in of the generation that a [Build] has reserved; 0 if there is none, or it has rows already.
    private long offered;

    /// @param terms those of the keys that the request names
    RemoteRows(Partitions partitions, LongScript longScript, TxnId id, Target terms, long bytesMax) {
        this.longScript = longScript;
        fetched = Fetched.ofHeldRows(bytesMax);
        elementMisses = new ElementMisses(bytesMax);
        listedBytesLeft = bytesMax / 4;
        this.partitions = partitions;
        this.terms = terms;
        base = id.number() << GENERATION_BITS;
        fetched.add(DatabaseCounts.ROW, OrderedStore.ABSENT); // each partition gets a difference instead
    }

    Fetched fetched() {
        return fetched;
    }

    /// The highest of the partitions' first hold times.
    long time() {
        return time;
    }

    /// The tables of all held keys, and the strictest of their demands.
    Target terms() {
        return terms;
    }

    @Override
    public long firstNewGeneration() {
        return base + (1L << GENERATION_BITS - 1);
    }

    @Override
    public long offeredGeneration() {
        return offered == 0 ? firstNewGeneration() : offered;
    }

    @Override
    public boolean takesPieces() {
        return true;
    }

    @Override
    public boolean isTogether(Key one, Key other) {
        Held its = held.get(one.head());
        Held others = held.get(other.head());
        return its != null && others != null && its.partition == others.partition;
    }

    /// The partition of a held row.
    int partitionOf(RowKey row) {
        return Objects.requireNonNull(held.get(row)).partition;
    }

    /// True if a held row does not exist.
    boolean isAbsent(RowKey row) {
        return row.kind() == RowKey.HEAD_SPACE && Objects.requireNonNull(held.get(row)).head == null;
    }

    /// True if a held key has a value of a type.
    boolean hasType(RowKey row, int type) {
        Head head = Objects.requireNonNull(held.get(row)).head;
        return head != null && head.type() == type;
    }

    @Override
    public long reading(int number, long micros) {
        if (number < readings.size()) return readings.get(number);
        if (number < READINGS_MAX) readings.add(micros);
        return micros;
    }

    @Override
    public boolean await(Transaction transaction, NotResidentException missing) {
        return longScript.awaitRows(transaction, missing);
    }

    @Override
    public boolean shouldWaitInPlace(Transaction transaction) {
        return missCount >= REPEATED_RUNS_MAX && !longScript.isRunning(transaction);
    }

    /// Learns that a run has missed rows, and adds the collections that are worth fetching whole to the needs.
    void missed(NotResidentException missing, SortedMap<Integer, Needs> into) {
        missCount++;
        for (Scan whole : elementMisses.count(missing)) need(whole, into);
    }

    // ---- All keys ----

    /// Has the attempt hold all partitions. Called before any other need is added.
    ///
    /// @param command any command of the request
    void needAll(AllKeys keys, Command command, SortedMap<Integer, Needs> into) {
        all = keys;
        Demand demand = terms.demand();
        for (int partition : keys.held()) {
            into.put(partition, keys.firstNeeds());
            demand = demand.and(partitions.targetIn(partition, command).demand());
        }
        terms = terms.with(demand, terms.mayWrite(), false);
    }

    /// Null unless the attempt holds all partitions.
    @Nullable
    AllKeys all() {
        return all;
    }

    @Override
    public SpanRow.Counts counts() {
        if (all == null) throw AllKeys.missing();
        return all.sum();
    }

    @Override
    public long leaderlessKeyCount() {
        return Objects.requireNonNull(all).leaderlessCount();
    }

    /// Takes the page of a listing. The prefixes of its heads are kept, too, as far as there is room.
    void take(Scan listing, Page page) {
        List<Page.Row> rows = new ArrayList<>(page.rows().size());
        for (Page.Row row : page.rows()) {
            boolean hasHead = row.value().length > 0;
            if (hasHead && listedBytesLeft > 0 && !held.containsKey(row.key())) takeListed(row);
            boolean expires = hasHead && Head.decode(row.value(), row.length()).expires();
            rows.add(expires ? row : new Page.Row(row.key(), NO_BYTES, row.length()));
        }
        fetched.add(listing, new Page(rows, page.next()));
    }

    private void takeListed(Page.Row row) {
        int partition;
        try {
            partition = place(Key.bytesOfHead(row.key().bytes()));
        } catch (Refusal _) {
            return; // its table is being dropped, which matters only if the run uses the key
        }
        listedBytesLeft -= TxnLimits.weightOf(row.key());
        held.put(row.key(), new Held(partition));
        take(partition, row.key(), row);
    }

    // ---- Reads ----

    /// Sets the key whose partition keeps the token.
    void keepTokenWith(byte[] key) {
        first = place(key);
    }

    /// Sets the token's own key. The attempt holds its head, so that the leader checks that the key has not moved.
    /// The key's table is none of the request's, and adds no demand.
    void keepTokenAlsoWith(byte[] key, SortedMap<Integer, Needs> into) {
        Target own = terms;
        int partition = place(key);
        terms = own;
        RowKey head = Key.of(key).head();
        held.put(head, new Held(partition));
        need(head, false, into);
        if (first < 0) first = partition;
        else if (partition != first) second = partition;
    }

    /// Adds a head, a kept row or an element to the needs of its partition.
    ///
    /// @throws Refusal if its table is not served now or has no leaders
    void need(RowKey row, boolean isWhole, SortedMap<Integer, Needs> into) {
        if (Generations.isInKey(row)) {
            Generation its = generationOf(row);
            needsOf(its.partition(), into).rows().add(Key.inGeneration(row, its.real()));
            return;
        }
        Held known = held.get(row);
        if (known == null) {
            known = new Held(
                    KeptRows.isOnce(row)
                            ? first
                            : place(
                                    KeptRows.isLock(row)
                                            ? KeptRows.nameOfLock(row.bytes())
                                            : Key.bytesOfHead(row.bytes())));
            held.put(row, known);
        }
        Needs needs = needsOf(known.partition, into);
        (isWhole ? needs.rows() : needs.prefixes()).add(row);
        if (second >= 0 && KeptRows.isOnce(row)) needsOf(second, into).rows().add(row);
    }

    /// Adds a range of elements to the needs of its partition.
    void need(Scan scan, SortedMap<Integer, Needs> into) {
        Generation its = generationOf(scan.from());
        needsOf(its.partition(), into).scans().add(shifted(scan, its.real() - Key.generationOf(scan.from())));
    }

    private static Needs needsOf(int partition, SortedMap<Integer, Needs> all) {
        return all.computeIfAbsent(partition, _ -> Needs.none());
    }

    private int place(byte[] key) {
        Target its = partitions.targetOf(key);
        if (PartitionId.of(its.number()).isLeaderless()) throw new Refusal(TxnLimits.leaderless(its.tables()));
        if (all != null && !all.holds(its.number()))
            throw new Refusal("TRYAGAIN the keys have moved to another table: nothing was done");
        terms = terms.and(its);
        return its.number();
    }

    private Generation generationOf(RowKey row) {
        return generations.get((int) (Key.generationOf(row) - base - 1));
    }

    /// The generation that runs see in place of a real one.
    long standIn(int partition, long real) {
        return standIns.computeIfAbsent(new Generation(partition, real), generation -> {
            generations.add(generation);
            return base + generations.size();
        });
    }

    /// The end of a range may be the start of the next generation, so both ends move by the same difference.
    private static Scan shifted(Scan scan, long by) {
        return new Scan(shifted(scan.from(), by), shifted(scan.to(), by), scan.rowCountMax(), scan.filter());
    }

    private static RowKey shifted(RowKey row, long by) {
        return Key.inGeneration(row, Key.generationOf(row) + by);
    }

    /// Takes the data of one partition.
    void take(Needs needs, TxnMessage.Shown shown) {
        int partition = shown.header().partition();
        time = Math.max(time, shown.time());
        latest = Math.max(latest, shown.latest());
        if (all != null && shown.counts().isPresent()) {
            all.take(partition, shown.counts().get());
            fetched.add(DatabaseCounts.ROW, all.sum().others().encode());
        }
        Iterator<Page.@Nullable Row> rows = shown.rows().iterator();
        for (RowKey row : needs.prefixes()) take(partition, row, rows.next());
        for (RowKey row : needs.rows()) take(partition, row, rows.next());
        for (int i = 0; i < needs.scans().size(); i++) {
            Scan scan = needs.scans().get(i);
            Page page = shown.pages().get(i);
            long by = standIn(partition, Key.generationOf(scan.from())) - Key.generationOf(scan.from());
            List<Page.Row> moved = page.rows().stream()
                    .map(row -> new Page.Row(shifted(row.key(), by), row.value(), row.length()))
                    .toList();
            fetched.add(shifted(scan, by), new Page(moved, page.next().map(next -> shifted(next, by))));
        }
    }

    private void take(int partition, RowKey row, Page.@Nullable Row found) {
        if (KeptRows.isOnce(row)) {
            long end = found == null ? Long.MIN_VALUE : KeptRows.untilMillis(found.value());
            if (tokenEnds.merge(row, end, Math::max) > end) return;
        }
        if (found == null || row.kind() != RowKey.HEAD_SPACE) {
            RowKey seen =
                    Generations.isInKey(row) ? Key.inGeneration(row, standIn(partition, Key.generationOf(row))) : row;
            fetched.add(seen, found == null ? OrderedStore.ABSENT : found.value());
            return;
        }
        byte[] value = Generations.inHead(found.value(), real -> standIn(partition, real));
        Head head = Head.decode(value, found.length());
        Objects.requireNonNull(held.get(row)).head = head;
        if (value.length == found.length()) {
            fetched.add(row, value);
            elementMisses.note(head);
        } else {
            fetched.add(
                    Scan.prefixOf(row), new Page(List.of(new Page.Row(row, value, found.length())), Optional.empty()));
        }
    }

    Lookups lookups() {
        return lookups;
    }

    // ---- Pieces ----

    /// Has the next new collection get a generation that its partition has given out.
    void offerGeneration(int partition, long real) {
        offered = standIn(partition, real);
    }

    void withdrawGeneration() {
        offered = 0;
    }

    /// Drops the elements that a piece has read. The row that buries the new value is kept: each piece looks for it.
    void forgetElements(Transaction piece) {
        fetched.dropElements();
        if (offered == 0 || piece.isReadOnly()) return;
        for (WriteSet.Change change : piece.writeSet().changes()) {
            if (change instanceof WriteSet.Change.Put put && put.key().kind() == RowKey.BURIED_SPACE)
                fetched.add(put.key(), put.value());
        }
    }

    /// Uses the stand-ins of an earlier attempt, which the rest of its command knows. Called before any row is taken.
    void takeStandIns(RemoteRows earlier) {
        base = earlier.base;
        standIns.putAll(earlier.standIns);
        generations.addAll(earlier.generations);
    }

    // ---- Writes ----

    /// The writes of a run, by partition. Elements of a collection that the run has both made and deleted are left out.
    ///
    /// @throws Refusal as [#need(RowKey, boolean, SortedMap)], for a key that is written after a flush
    SortedMap<Integer, Share> shares(Transaction transaction) {
        SortedMap<Integer, Share> shares = new TreeMap<>();
        if (transaction.isReadOnly()) return shares;
        List<WriteSet.Change> ranges = new ArrayList<>(0);
        List<WriteSet.Change.OfRow> changes = new ArrayList<>();
        for (WriteSet.Change change : transaction.writeSet().changes()) {
            if (change instanceof WriteSet.Change.OfRow row) changes.add(row);
            else ranges.add(change);
        }
        SortedMap<Integer, Gathered> gathered = new TreeMap<>();
        Map<Long, Generation> made = new TreeMap<>();
        if (!ranges.isEmpty()) flush(transaction, ranges, gathered);
        for (WriteSet.Change.OfRow row : changes) {
            if (row.key().kind() == RowKey.HEAD_SPACE) count(row, transaction.hasFlushed(row.key()), gathered, made);
        }
        LongFunction<@Nullable Generation> real = standIn ->
                standIn >= firstNewGeneration() ? made.get(standIn) : generations.get((int) (standIn - base - 1));
        for (WriteSet.Change.OfRow row : changes) {
            int partition = partitionOf(row.key(), real);
            if (partition < 0) continue;
            if (second >= 0 && KeptRows.isOnce(row.key()))
                gathered.computeIfAbsent(second, _ -> new Gathered()).changes.add(row);
            gathered.computeIfAbsent(partition, _ -> new Gathered())
                    .changes
                    .add(Generations.map(
                            row,
                            standIn ->
                                    Objects.requireNonNull(real.apply(standIn)).real()));
        }
        long feeds = addEvents(transaction, gathered);
        // A record without changes makes the reply wait for the replicas.
        if (changes.isEmpty() && first >= 0) gathered.putIfAbsent(first, new Gathered());
        gathered.forEach((partition, its) -> shares.put(
                partition,
                new Share(
                        new WriteSet(0, its.keyCountChange, its.expiringCountChange, its.changes),
                        its.newCount,
                        its.counts,
                        feeds)));
        return shares;
    }

    /// Ends the writes of each partition with the events of its keys.
    ///
    /// @return see [Share#feeds]
    private long addEvents(Transaction transaction, SortedMap<Integer, Gathered> gathered) {
        FeedNotes notes = transaction.feedNotes();
        if (notes == null) return 0;
        if (!transaction.rules().hold(Rule.SHARE_CARRIES_EVENTS))
            return notes.recorder().digest();
        List<Integer> flushed = gathered.entrySet().stream()
                .filter(each -> each.getValue().isFlushed)
                .map(Map.Entry::getKey)
                .toList();
        notes.recorder()
                .forEachEvent(
                        transaction,
                        Math.max(time, latest),
                        flushed,
                        key -> partitionOf(key.head()),
                        (row, partition) -> Objects.requireNonNull(gathered.get(partition))
                                .changes
                                .add(row));
        return notes.recorder().digest();
    }

    /// Begins the writes of each partition that has keys in the flushed databases with the deletion of these.
    private void flush(Transaction transaction, List<WriteSet.Change> ranges, SortedMap<Integer, Gathered> gathered) {
        Objects.requireNonNull(all).counts().forEach((partition, before) -> {
            SpanRow.Counts left = before;
            for (int database = 0; database < RowKey.DATABASES_MAX; database++)
                if (transaction.hasFlushed(Key.headsFrom(database, 0))) left = left.without(database);
            if (left.keys() == before.keys()) return;
            SpanRow.Counts change = left.plus(before.negated());
            var share = new Gathered();
            share.changes.addAll(ranges);
            share.isFlushed = true;
            share.keyCountChange = change.keys();
            share.expiringCountChange = change.expiring();
            share.counts = change.others();
            gathered.put(partition, share);
        });
    }

    /// Counts the change of a head for its partition, which also gets the head's generation if that is new.
    private void count(
            WriteSet.Change.OfRow change,
            boolean isFlushed,
            SortedMap<Integer, Gathered> gathered,
            Map<Long, Generation> made) {
        // A key that is written after a flush was never read.
        Held its = isFlushed
                ? held.computeIfAbsent(change.key(), row -> new Held(place(Key.bytesOfHead(row.bytes()))))
                : Objects.requireNonNull(held.get(change.key()));
        Gathered share = gathered.computeIfAbsent(its.partition, _ -> new Gathered());
        Head head = change instanceof WriteSet.Change.Put put ? Head.decode(put.value()) : null;
        Head former = isFlushed ? null : its.head;
        share.keyCountChange += (head != null ? 1 : 0) - (former != null ? 1 : 0);
        share.expiringCountChange +=
                (head != null && head.expires() ? 1 : 0) - (former != null && former.expires() ? 1 : 0);
        share.counts = share.counts.plus(change.key().database(), former, head);
        if (head != null && head.generation() >= firstNewGeneration())
            made.put(head.generation(), new Generation(its.partition, ++share.newCount));
    }

    /// @return negative for a row that is written nowhere
    private int partitionOf(RowKey row, LongFunction<@Nullable Generation> real) {
        if (Generations.isInKey(row)) {
            Generation its = real.apply(Key.generationOf(row));
            return its == null ? -1 : its.partition();
        }
        if (row.equals(DatabaseCounts.ROW)) return -1;
        return partitionOf(
                row.kind() == RowKey.DEADLINE_SPACE ? Key.ofDeadline(row).head() : row);
    }
}
