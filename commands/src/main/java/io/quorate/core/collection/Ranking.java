package io.quorate.core.collection;

import static io.quorate.core.collection.InlineElements.Form.NUMBER_AND_NAME;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowReader;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The members of a sorted set, by name, by score and by rank.
///
/// A range of scores or names is a range of ranks: [#countBelow] finds its ends, [#range] reads its members.
///
/// ```
/// rest of the head: | traits u8 | count varint | bytes varint |
///     and if they are few: (score u64 | member sized) ... |, or else any [Cuts]
/// member:           | 1 | hash of the member u48 | member | -> score u64 | last cut varint, if there is one |
/// element:          | 2 | score in order u64 | member |
/// counts:           | 3 or 4 | ... |, see [RankIndex]
/// ```
///
/// Changes to members are part of the transaction at once; [#save()] adds the changed head.
public final class Ranking implements Ranked {
    /// Most elements in a bucket of [RankIndex]: to find a rank, the elements of one bucket are read.
    private static final int COUNTED_TOGETHER_MAX = 512;

    /// Members from which on ranks are changed bucket by bucket rather than member by member.
    private static final int MANY_MIN = 32;

    private static final byte[] NO_BYTES = new byte[0];
    private static final byte[] MEMBERS = {1};

    private final Transaction transaction;
    private final int countedTogetherMax;
    private final CollectionHead head;
    /// All members in order, if they lie in the head row; else null.
    private @Nullable InlineElements few;

    private Cuts cuts = Cuts.NONE;

    /// Reads the sorted set of a key.
    ///
    /// @param stored of a sorted set; null if the key does not exist: then [#save()] creates it if there are
    ///     members
    public Ranking(Transaction transaction, Key key, @Nullable Head stored) {
        this(transaction, key, stored, COUNTED_TOGETHER_MAX);
    }

    Ranking(Transaction transaction, Key key, @Nullable Head stored, int countedTogetherMax) {
        this.transaction = transaction;
        this.countedTogetherMax = countedTogetherMax;
        head = new CollectionHead(transaction, key, Head.SORTED_SET, stored);
        if (stored == null) {
            few = new InlineElements(NUMBER_AND_NAME);
            return;
        }
        ByteSource rest = head.read(stored);
        few = head.readElements(NUMBER_AND_NAME, stored, rest);
        if (few == null) cuts = Cuts.read(rest);
    }

    /// Number of members.
    @Override
    public long count() {
        return head.count();
    }

    /// Members from a place in the order of their names' hashes.
    ///
    /// @param next where the next portion begins; 0 at the end
    public record Portion(List<Scored> members, long next) {}

    /// Members from a place in the order of their names' hashes: a client that iterates over them misses no member
    /// whose score changes meanwhile.
    ///
    /// @param place 0 at the beginning, or [Portion#next] of the portion before
    /// @param countMax number wanted, at least 1
    public Portion from(long place, int countMax) {
        if (few != null) return new Portion(range(0, count()), 0);
        Places.Portion<Scored> portion =
                Places.from(rows(), MEMBERS, RankIndex.ELEMENTS, place, head.portion(countMax), this::named);
        if (cuts.last() > 0) portion.elements().removeIf(each -> Double.isNaN(each.score()));
        return new Portion(portion.elements(), portion.next());
    }

    /// The member of a row by name; its score is NaN if it was cut.
    private Scored named(RowReader.Row row) {
        byte[] member = row.key(Key.ELEMENT_PREFIX + MEMBERS.length + Places.BYTES);
        boolean isCut = cuts.last() > 0 && cuts.hideMember(member, row.value());
        return new Scored(
                member, isCut ? Double.NaN : Double.longBitsToDouble(Scored.number(row.valueBytes(), row.valueFrom())));
    }

    // ---- One member ----

    /// The score of a member; null if there is no such member.
    public @Nullable Double score(byte[] member) {
        if (few == null) return scoreOf(member, rows().get(Places.element(MEMBERS, member)));
        int index = few.indexOf(member);
        return index < 0 ? null : Double.longBitsToDouble(few.number(index));
    }

    /// The scores of several members, null for each that does not exist. Missing rows are fetched together.
    public @Nullable Double[] scores(List<byte[]> members) {
        byte[] @Nullable [] values = few == null ? Places.values(rows(), MEMBERS, head.extent(), members) : null;
        var scores = new @Nullable Double[members.size()];
        for (int i = 0; i < scores.length; i++)
            scores[i] = values == null ? score(members.get(i)) : scoreOf(members.get(i), values[i]);
        return scores;
    }

    /// Makes sure that several members are in memory; missing rows are fetched together.
    public void require(List<byte[]> members) {
        if (few == null && members.size() > 1) transaction.requireRows(rowsOf(members));
    }

    /// Adds a member, or changes its score.
    ///
    /// @param given not NaN; -0 is stored as 0
    public void put(byte[] member, double given) {
        put(member, score(member), given);
    }

    /// As above, for a caller that has read the member's score.
    public void put(byte[] member, @Nullable Double former, double given) {
        double score = given + 0.0;
        if (former != null && former == score) return;
        var scored = new Scored(member, score);
        if (former != null) {
            var before = new Scored(member, former);
            if (tryMove(before, scored)) return;
            drop(before);
        }
        countAdded(scored);
        add(scored);
    }

    /// Gives a member of a large set another score, if that changes only counts of the ranks.
    private boolean tryMove(Scored before, Scored after) {
        if (few != null) return false;
        byte[] order = before.order();
        if (!index().tryMove(order, after.order())) return false;
        head.change(0, 0);
        rows().remove(ElementRows.join(RankIndex.ELEMENTS, order));
        write(after);
        return true;
    }

    private void countAdded(Scored scored) {
        head.change(1, Long.BYTES + (long) scored.member().length);
        head.mark(Traits.ofLength(scored.member().length));
    }

    private void countRemoved(Scored scored) {
        head.change(-1, -(Long.BYTES + (long) scored.member().length));
    }

    // ---- Many members ----

    /// Decides on the score of a member.
    public interface Choice {
        /// @param place of the member among those that were given
        /// @param former null if the member is not there
        /// @return the new score, not NaN; null if the member stays as it is
        @Nullable
        Double score(int place, @Nullable Double former);
    }

    /// Adds members, or changes their scores, as `choice` decides for one after the other. A member may be given twice.
    public void putAll(List<byte[]> members, Choice choice) {
        boolean isMany = members.size() >= MANY_MIN;
        if (!isMany) require(members);
        int next = 0;
        for (; next < members.size() && (few != null || !isMany); next++) {
            Double former = score(members.get(next));
            Double score = choice.score(next, former);
            if (score != null) put(members.get(next), former, score);
        }
        if (next == members.size()) return;
        List<RowKey> rows = rowsOf(members.subList(next, members.size()));
        byte[] @Nullable [] scores = transaction.rows(rows);
        Map<RowKey, Rescored> changed = new LinkedHashMap<>();
        for (int i = 0; i < scores.length; i++) {
            RowKey row = rows.get(i);
            Rescored earlier = changed.get(row);
            Double former = earlier == null ? scoreOf(members.get(next + i), scores[i]) : earlier.score;
            Double chosen = choice.score(next + i, former);
            if (chosen == null || former != null && former.doubleValue() == chosen) continue;
            if (earlier == null) changed.put(row, new Rescored(members.get(next + i), former, chosen + 0.0));
            else earlier.score = chosen + 0.0;
        }
        change(changed);
    }

    /// Removes many members.
    ///
    /// @return how many existed
    public long removeAll(List<byte[]> members) {
        long countBefore = count();
        if (few != null || members.size() < MANY_MIN) {
            require(members);
            members.forEach(this::remove);
            return countBefore - count();
        }
        List<RowKey> rows = rowsOf(members);
        byte[] @Nullable [] scores = transaction.rows(rows);
        Map<RowKey, Rescored> changed = new LinkedHashMap<>();
        for (int i = 0; i < scores.length; i++) {
            Double former = scoreOf(members.get(i), scores[i]);
            if (former != null) changed.put(rows.get(i), new Rescored(members.get(i), former, null));
        }
        change(changed);
        return countBefore - count();
    }

    /// A member whose score changes.
    private static final class Rescored {
        private final byte[] member;
        /// Null if the member is new.
        private final @Nullable Double former;
        /// Null if the member is removed.
        private @Nullable Double score;

        Rescored(byte[] member, @Nullable Double former, @Nullable Double score) {
            this.member = member;
            this.former = former;
            this.score = score;
        }
    }

    private List<RowKey> rowsOf(List<byte[]> members) {
        return Places.rows(rows(), MEMBERS, members);
    }

    private @Nullable Double scoreOf(byte[] member, byte @Nullable [] value) {
        return value == null || cuts.hideMember(member, value)
                ? null
                : Double.longBitsToDouble(Scored.number(value, 0));
    }

    /// Changes members. The ranks are changed first: their reads would otherwise have to skip the rows written here.
    private void change(Map<RowKey, Rescored> changed) {
        if (changed.isEmpty()) return;
        head.change(0, 0);
        List<Scored> gone = new ArrayList<>();
        List<Scored> come = new ArrayList<>();
        for (Rescored each : changed.values()) {
            if (Objects.equals(each.former, each.score)) continue; // changed and changed back
            if (each.former != null) gone.add(new Scored(each.member, each.former));
            if (each.score != null) come.add(new Scored(each.member, each.score));
        }
        new RankChanges(index(), countedTogetherMax).carryOut(ordersOf(gone), ordersOf(come));
        for (Scored scored : gone) {
            countRemoved(scored);
            rows().remove(ElementRows.join(RankIndex.ELEMENTS, scored.order()));
        }
        for (Scored scored : come) {
            countAdded(scored);
            writeOrder(scored);
        }
        changed.forEach((row, its) -> {
            if (its.score == null) transaction.deleteRow(row);
            else transaction.putElement(row, cuts.value(its.score));
        });
    }

    private static List<byte[]> ordersOf(List<Scored> members) {
        Scored.sort(members);
        List<byte[]> orders = new ArrayList<>(members.size());
        for (Scored member : members) orders.add(member.order());
        return orders;
    }

    private void add(Scored scored) {
        if (few == null) {
            write(scored);
            index().added(scored.order());
            return;
        }
        int rank = Bound.before(scored).countBelow(few);
        if (head.isSmall()) {
            insert(few, rank, scored);
            return;
        }
        List<Scored> all = list(few, 0, few.count());
        all.add(rank, scored);
        spread(all);
        index().count(all.stream().map(Scored::order).toList());
    }

    private void write(Scored scored) {
        writeName(scored);
        writeOrder(scored);
    }

    private void writeName(Scored scored) {
        rows().put(Places.element(MEMBERS, scored.member()), cuts.value(scored.score()));
    }

    private void writeOrder(Scored scored) {
        rows().put(ElementRows.join(RankIndex.ELEMENTS, scored.order()), NO_BYTES);
    }

    /// Adds rows of members that do not exist yet, without looking for them. In a large set they have no ranks until
    /// [RankIndex#count] has counted all members.
    void addUncounted(List<RankRows.Row> more) {
        for (RankRows.Row row : more) if (row.isOfName()) countAdded(row.member());
        if (few != null && !head.isSmall()) spread(list(few, 0, few.count()));
        List<Scored> all = few == null ? null : list(few, 0, few.count());
        for (RankRows.Row row : more) {
            var scored = new Scored(row.member().member(), row.member().score() + 0.0);
            if (all != null && row.isOfName()) all.add(scored);
            if (all != null) continue;
            if (row.isOfName()) writeName(scored);
            else writeOrder(scored);
        }
        if (all == null) return;
        Scored.sort(all);
        few = inline(all);
    }

    private void spread(List<Scored> all) {
        head.spread();
        cuts = Cuts.NONE;
        few = null;
        all.forEach(this::write);
    }

    private static InlineElements inline(List<Scored> members) {
        var all = new InlineElements(NUMBER_AND_NAME);
        for (Scored scored : members) insert(all, all.count(), scored);
        return all;
    }

    private static void insert(InlineElements all, int rank, Scored scored) {
        all.insert(rank, Double.doubleToLongBits(scored.score()), scored.member(), NO_BYTES);
    }

    private static List<Scored> list(InlineElements all, int from, int to) {
        return all.list(from, to, rank -> new Scored(all.name(rank), Double.longBitsToDouble(all.number(rank))));
    }

    /// Removes a member.
    ///
    /// @return whether it existed
    public boolean remove(byte[] member) {
        Double score = score(member);
        if (score == null) return false;
        drop(new Scored(member, score));
        return true;
    }

    private void drop(Scored scored) {
        if (few != null) {
            int rank = few.indexOf(scored.member());
            few.remove(rank, rank + 1);
            countRemoved(scored);
            return;
        }
        erase(scored);
        index().removed(scored.order());
    }

    /// Deletes the rows of a member, but leaves the ranks as they are.
    private void erase(Scored scored) {
        countRemoved(scored);
        rows().remove(Places.element(MEMBERS, scored.member()));
        rows().remove(ElementRows.join(RankIndex.ELEMENTS, scored.order()));
    }

    /// Removes the members of some ranks, and returns them in order. Parameters as of [#range].
    public List<Scored> take(long from, long to) {
        List<Scored> taken = range(from, to);
        if (taken.isEmpty()) return taken;
        if (few != null) {
            few.remove((int) from, (int) to);
            taken.forEach(this::countRemoved);
        } else if (index().tryRemove(taken.getFirst().order(), taken.getLast().order(), taken.size())) {
            taken.forEach(this::erase);
        } else if (taken.size() < MANY_MIN) {
            taken.forEach(this::drop);
        } else {
            new RankChanges(index(), countedTogetherMax).carryOut(ordersOf(taken), List.of());
            taken.forEach(this::erase);
        }
        return taken;
    }

    /// Removes the members of some ranks as one of the [Cuts]. It reads them, but writes only their counts. The
    /// transaction must not read the set afterwards, except to [#save()] it. Parameters as of [#range].
    ///
    /// @return false if nothing was done, because the members lie in the head or a limit would be passed
    public boolean tryCut(long from, long to) {
        if (few != null) return false;
        long bytes = head.has(Traits.LONG) ? head.bytes() : (to - from) * (Long.BYTES + Traits.SHORT_BYTES_MAX);
        if (count() - (to - from) <= CollectionHead.GATHERED_COUNT_MAX || !transaction.hasRoomForRows(to - from, bytes))
            return false;
        List<Scored> taken = range(from, to);
        Cuts more = cuts.with(taken.getFirst(), taken.getLast(), !rows().isBuried(Cuts.BURIED));
        if (more == null) return false;
        cuts = more;
        List<byte[]> orders = new ArrayList<>(taken.size());
        for (Scored scored : taken) orders.add(scored.order());
        new RankChanges(index(), countedTogetherMax).carryOut(orders, List.of());
        taken.forEach(this::countRemoved);
        rows().remove(
                        ElementRows.join(RankIndex.ELEMENTS, orders.getFirst()),
                        ElementRows.join(RankIndex.ELEMENTS, ElementRows.behind(orders.getLast())));
        rows().bury(Cuts.BURIED, cuts.write(new ByteSink(0)).toByteArray());
        return true;
    }

    // ---- Ranks ----

    /// Number of members in front of a bound, which is also the rank of the first member behind it.
    @Override
    public long countBelow(Bound bound) {
        if (bound.isStart()) return 0;
        if (bound.isEnd()) return count();
        if (few != null) return bound.countBelow(few);
        long cached = rows().cachedCount(RankIndex.ELEMENTS, ElementRows.join(RankIndex.ELEMENTS, bound.order()));
        if (cached >= 0) return cached;
        fill();
        return index().countBelow(bound.order(), count());
    }

    /// Has the order of a set whose ranks are often asked for cached, piece by piece.
    private void fill() {
        Supplier<byte[]> first = () -> ElementRows.join(RankIndex.ELEMENTS, index().first()); // a seek in a cold set
        rows().fill(RankIndex.ELEMENTS, first, RankIndex.BEHIND_GROUPS, head.extent());
    }

    /// Members in order.
    ///
    /// @param from rank of the first, at least 0
    /// @param to behind the last one, at most [#count()]
    /// @throws TooLargeException if they are more than a transaction may read
    @Override
    public List<Scored> range(long from, long to) {
        if (from >= to) return List.of();
        if (few != null) return list(few, (int) from, (int) to);
        if (to - from == count()) transaction.requireReadable(head.bytes());
        int wanted = (int) Math.min(Integer.MAX_VALUE, to - from);
        List<Scored> cached = rows().cached(RankIndex.ELEMENTS, RankIndex.BUCKETS, from, wanted, Ranking::scored);
        if (cached != null) return cached;
        // The index names the front of a queue, and a walk through the set would not read the cache again.
        if (from > 0 && wanted <= COUNTED_TOGETHER_MAX) fill();
        byte[] first = index().at(from);
        if (wanted > 1)
            return rows().range(
                            ElementRows.join(RankIndex.ELEMENTS, first), RankIndex.BUCKETS, wanted, Ranking::scored);
        transaction.countRead(RankIndex.ELEMENTS.length + first.length);
        return List.of(
                new Scored(Arrays.copyOfRange(first, Scored.SCORE_BYTES, first.length), Scored.scoreOf(first, 0)));
    }

    /// Needs no ranks, and so takes one seek in a set that is not cached.
    @Override
    public List<Scored> first(Bound from, Bound to, int countMax) {
        if (few != null) return Ranked.super.first(from, to, countMax);
        if (Arrays.compareUnsigned(from.order(), to.order()) >= 0) return List.of();
        byte[] end = ElementRows.join(RankIndex.ELEMENTS, to.order());
        List<Scored> cached =
                rows().cached(ElementRows.join(RankIndex.ELEMENTS, from.order()), end, 0, countMax, Ranking::scored);
        if (cached != null) return cached;
        byte[] first = index().start(from.order());
        if (Arrays.compareUnsigned(first, to.order()) >= 0) return List.of();
        if (!from.isStart()) fill();
        return rows().range(ElementRows.join(RankIndex.ELEMENTS, first), end, countMax, Ranking::scored);
    }

    /// The first members of a range, at most as many as fit into a portion.
    ///
    /// @param from rank of the first, below `to`
    /// @param countMax number wanted, at least 1
    /// @return at least one
    public List<Scored> portion(long from, long to, int countMax) {
        return range(from, Math.min(to, from + head.portion(countMax)));
    }

    private static Scored scored(RowReader.Row row) {
        int order = Key.ELEMENT_PREFIX + RankIndex.ELEMENTS.length;
        return new Scored(row.key(order + Scored.SCORE_BYTES), Scored.scoreOf(row.keyBytes(), row.keyFrom() + order));
    }

    /// Writes the head if anything has changed; deletes the key if no members are left.
    public void save() {
        head.save(this::head);
    }

    /// The head of a key with these members.
    Head head() {
        if (head.isWorthGathering()) {
            few = inline(range(0, count()));
            head.gather();
        }
        ByteSink rest = head.write(few == null ? 0 : few.bytes());
        if (few != null) few.writeTo(rest);
        else cuts.write(rest);
        return head.with(rest);
    }

    private ElementRows rows() {
        return head.rows();
    }

    RankIndex index() {
        return new RankIndex(rows(), countedTogetherMax);
    }

    /// The member in an element's key; null for a row that orders or counts members.
    public static byte @Nullable [] memberOf(byte[] element) {
        return element[0] == MEMBERS[0] ? Places.nameOf(element, MEMBERS) : null;
    }
}
