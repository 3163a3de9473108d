package io.quorate.core.collection;

import static io.quorate.core.collection.InlineElements.Form.NAME_AND_VALUE;

import io.quorate.core.rule.Rule;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowReader;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The members of a set, or the fields of a hash with their values. Names are unique.
///
/// Members in the head row are listed in the order of their arrival, and a small set of integers by value, as in Redis.
///
/// ```
/// rest of the head: | traits u8 | count varint | bytes varint |
///     and if they are few: (name sized | value sized) ... |
/// element:          | hash of the name u48 | name | -> value
/// ```
///
/// Fields of a hash may have deadlines ([FieldTimes]). A field past its deadline counts as absent. Whoever may write
/// deletes such fields first ([#living]).
///
/// Changes to elements are part of the transaction at once; [#save()] adds the changed head.
public final class Members {
    /// A name and its value; in a set the value is empty.
    public record Member(byte[] name, byte[] value) {}

    /// Members from a place in their order.
    ///
    /// @param next where the next portion begins; 0 at the end
    public record Portion(List<Member> members, long next) {}

    /// Members behind a random place from which one is picked. With one alone, a member with a wide gap in front of it
    /// would be picked more often.
    private static final int PICKED_FROM = 32;
    /// Most members that are read together, to be removed one by one.
    private static final int DRAWN_MAX = 256;
    /// At most this share of the members (1/8) is read together: members added meanwhile are not picked until these are
    /// gone.
    private static final int DRAWN_SHARE = 8;

    private static final byte[] NO_BYTES = new byte[0];

    private static final Comparator<Member> BY_VALUE = Comparator.comparing(Member::name, IntegerOrder::compare);

    /// Most fields past their deadlines that a request deletes before it reads a large hash. The sweep deletes the
    /// others, which stay hidden until then.
    private static final int EXPIRED_MAX = 128;

    private final Transaction transaction;
    private final CollectionHead head;
    private final boolean isSet;
    /// All members in the order of their arrival, if they lie in the head row; else null.
    private @Nullable InlineElements few;
    /// Null if no field ever had a deadline.
    private @Nullable FieldTimes times;
    /// True if rows of fields past their deadlines are still there. No command adds others.
    private boolean hidesSome;
    /// Fields past their deadlines that were left out when the head row was read.
    private long leftOutCount;

    /// Reads the collection of a key.
    ///
    /// @param type [Head#HASH] or [Head#SET]
    /// @param stored of that type; null if the key does not exist: then [#save()] creates it if there are members
    public Members(Transaction transaction, Key key, int type, @Nullable Head stored) {
        this.transaction = transaction;
        head = new CollectionHead(transaction, key, type, stored);
        isSet = type == Head.SET;
        if (stored == null) {
            few = new InlineElements(NAME_AND_VALUE);
            return;
        }
        ByteSource rest = head.read(stored);
        few = head.readElements(NAME_AND_VALUE, stored, rest);
        if (!stored.hasTimes()) return;
        times = new FieldTimes(rows(), few != null, stored.fieldDeadlineMillis());
        times.read(few, rest);
        boolean arePast = transaction.isPast(stored.fieldDeadlineMillis());
        if (few == null) hidesSome = arePast;
        else if (arePast) leaveOutPast(times);
    }

    /// The head row of a small collection from its count on, without a copy. Positions are those of [Head#row()].
    public static ByteSource inHead(Head stored) {
        var source = new ByteSource(stored.row());
        source.skip(stored.restOffset() + 1);
        return source;
    }

    /// The name in an element's key; null for the row of a deadline.
    public static byte @Nullable [] nameOf(Head stored, byte[] element) {
        boolean isDeadline = stored.hasTimes() && Arrays.compareUnsigned(element, FieldTimes.START) >= 0;
        return isDeadline ? null : Places.nameOf(element, NO_BYTES);
    }

    private void leaveOutPast(FieldTimes deadlines) {
        for (byte[] name : deadlines.before(transaction.nowMillis(), Integer.MAX_VALUE)) {
            remove(name);
            leftOutCount++;
        }
    }

    /// Number of members. In a large hash these include fields past their deadlines that are still to be deleted.
    public long count() {
        return head.count();
    }

    /// The value of a name; null if there is no such name.
    public byte @Nullable [] get(byte[] name) {
        return isHidden(name) ? null : stored(name);
    }

    private byte @Nullable [] stored(byte[] name) {
        if (few == null) return rows().get(element(name));
        int index = few.indexOf(name);
        return index < 0 ? null : few.value(index);
    }

    /// True if a name exists.
    public boolean has(byte[] name) {
        return get(name) != null;
    }

    /// The values of several names, null for each that does not exist. Missing rows are fetched together.
    public byte[] @Nullable [] getAll(List<byte[]> names) {
        if (few == null && isSet) return Places.values(rows(), NO_BYTES, head.extent(), names);
        if (few == null && times == null) return transaction.rows(rowsOf(names));
        require(names);
        var values = new byte[names.size()] @Nullable [];
        for (int i = 0; i < values.length; i++) values[i] = get(names.get(i));
        return values;
    }

    /// Makes sure that several names are in memory; missing rows are fetched together.
    public void require(List<byte[]> names) {
        if (few != null || names.size() <= 1 && times == null) return;
        require(names, times != null && times.earliestMillis() != FieldTimes.NEVER);
    }

    /// As [#require(List)], for fields that may get their first deadlines.
    public void requireWithDeadlines(List<byte[]> names) {
        if (few == null) require(names, true);
    }

    private void require(List<byte[]> names, boolean withDeadlines) {
        List<byte[]> elements = new ArrayList<>(names.size());
        for (byte[] name : names) elements.add(element(name));
        if (withDeadlines) for (byte[] name : names) elements.add(FieldTimes.element(name));
        rows().require(elements);
    }

    /// Adds a name, or changes its value. A field loses its deadline.
    ///
    /// @return whether it is new
    public boolean put(byte[] name, byte[] value) {
        boolean wasHidden = isHidden(name);
        boolean isNew = putTimed(name, value) || wasHidden;
        if (times != null) times.set(name, FieldTimes.NEVER);
        return isNew;
    }

    /// As [#put], but a field keeps its deadline.
    public void putInTime(byte[] name, byte[] value) {
        if (isHidden(name)) put(name, value);
        else putTimed(name, value);
    }

    private boolean putTimed(byte[] name, byte[] value) {
        byte[] former = stored(name);
        if (former != null && Arrays.equals(former, value) && isSet) return false;
        write(name, former, value);
        return former == null;
    }

    /// @param former the name's value so far; null if the name is new
    private void write(byte[] name, byte @Nullable [] former, byte[] value) {
        countPut(name, former, value);
        if (few == null) {
            rows().put(element(name), value);
            return;
        }
        int index = former == null ? few.count() : few.indexOf(name);
        if (former != null) few.remove(index, index + 1);
        if (head.isSmall()) {
            few.insert(index, 0, name, value);
            return;
        }
        List<Member> all = stored();
        all.add(index, new Member(name, value));
        spread(all);
    }

    /// Adds many names, or changes their values; for a name given twice the last value counts.
    ///
    /// Each row is read once, and missing rows are fetched together.
    ///
    /// @param values one for each name
    /// @return how many names are new
    public long putAll(List<byte[]> names, List<byte[]> values) {
        long newCount = 0;
        int next = 0;
        if (times != null) require(names);
        for (; next < names.size() && (few != null || times != null); next++) {
            if (put(names.get(next), values.get(next))) newCount++;
        }
        if (next == names.size()) return newCount;
        List<RowKey> rows = rowsOf(names.subList(next, names.size()));
        byte[] @Nullable [] formers = transaction.rows(rows);
        for (int i = 0; i < formers.length; i++) {
            byte[] name = names.get(next + i);
            byte[] value = values.get(next + i);
            byte[] former = formers[i];
            if (former != null && isSet) continue;
            byte[] givenBefore = transaction.putElement(rows.get(i), value);
            if (givenBefore != null) former = givenBefore;
            if (former == null) newCount++;
            countPut(name, former, value);
        }
        return newCount;
    }

    /// The rows of some names, in a collection without deadlines.
    private List<RowKey> rowsOf(List<byte[]> names) {
        return Places.rows(rows(), NO_BYTES, names);
    }

    private void countPut(byte[] name, byte @Nullable [] former, byte[] value) {
        boolean isCounted = former == null || !transaction.rules().hold(Rule.OVERWRITE_COUNTS_ONCE);
        head.change(isCounted ? 1 : 0, value.length - (former == null ? -(long) name.length : former.length));
        head.mark(Traits.ofLength(name.length) | Traits.ofLength(value.length));
    }

    /// Adds a name that does not exist yet, without looking for it.
    public void add(byte[] name, byte[] value) {
        write(name, null, value);
    }

    /// Sets a [Traits] bit that only the caller can determine.
    public void mark(int trait) {
        if (trait == Traits.TEXT && few != null && isByValue()) few = inline(all()); // the order so far stays
        head.mark(trait);
    }

    /// True for a set that Redis keeps as an `intset`.
    private boolean isByValue() {
        return isSet && !head.has(Traits.TEXT | Traits.VERY_MANY);
    }

    /// Gives each member a row of its own.
    private void spread(List<Member> all) {
        head.spread();
        few = null;
        ElementRows rows = rows();
        for (Member member : all) rows.put(element(member.name()), member.value());
        if (times != null) times.spread(rows);
    }

    /// Removes a name.
    ///
    /// @return whether it existed
    public boolean remove(byte[] name) {
        boolean wasHidden = isHidden(name);
        byte[] value = stored(name);
        if (value == null) return false;
        remove(new Member(name, value));
        return !wasHidden;
    }

    /// Removes a member that was just read, without looking for it.
    public void remove(Member member) {
        byte[] name = member.name();
        head.change(-1, -(name.length + (long) member.value().length));
        if (few == null) {
            rows().remove(element(name));
        } else {
            int index = few.indexOf(name);
            few.remove(index, index + 1);
        }
        if (times != null) times.set(name, FieldTimes.NEVER);
    }

    /// Removes many names. Each row is read once, and missing rows are fetched together.
    ///
    /// @return how many existed
    public long removeAll(List<byte[]> names) {
        long removed = 0;
        if (few != null || times != null) {
            if (times != null) require(names);
            for (byte[] name : names) if (remove(name)) removed++;
            return removed;
        }
        List<RowKey> rows = rowsOf(names);
        byte[] @Nullable [] values = transaction.rows(rows);
        for (int i = 0; i < values.length; i++) {
            byte[] value = values[i];
            if (value == null || !transaction.deleteRow(rows.get(i))) continue;
            removed++;
            head.change(-1, -(names.get(i).length + (long) value.length));
        }
        return removed;
    }

    /// All members.
    ///
    /// @throws TooLargeException if they are more than a transaction may read
    public List<Member> all() {
        List<Member> all = stored();
        if (isByValue()) all.sort(BY_VALUE);
        if (times == null || !hidesSome) return all;
        Set<byte[]> hidden = new TreeSet<>(Arrays::compareUnsigned);
        hidden.addAll(times.before(transaction.nowMillis(), all.size()));
        return all.stream().filter(member -> !hidden.contains(member.name())).toList();
    }

    /// All members in the order in which they are stored, in a list that may be changed.
    private List<Member> stored() {
        InlineElements all = few;
        if (all != null) return all.list(0, all.count(), index -> member(all, index));
        transaction.requireReadable(head.bytes());
        return rows().range(NO_BYTES, end(), (int) Math.min(Integer.MAX_VALUE, count() + 1), Members::member);
    }

    /// Where the rows of the members end.
    private byte[] end() {
        return times == null ? NO_BYTES : FieldTimes.START;
    }

    /// Members from a place in their order; members that share a place are never parted.
    ///
    /// @param place 0 at the beginning, or [Portion#next] of the portion before
    /// @param countMax number wanted, at least 1; more are returned if they share a place, or if the collection is
    ///     small
    public Portion from(long place, int countMax) {
        if (few != null || isByValue()) return new Portion(all(), 0);
        // A field at the last place has moved if the hash got its first deadline since the portion before.
        long from = times != null && place == Places.LAST ? place - 1 : place;
        Places.Portion<Member> portion =
                Places.from(rows(), NO_BYTES, end(), from, head.portion(countMax), Members::member);
        // With deadlines there is no field at the last place.
        long next = times != null && portion.next() == Places.LAST ? 0 : portion.next();
        return new Portion(shown(portion.elements()), next);
    }

    /// @param members some of this collection, in a list that may be changed
    private List<Member> shown(List<Member> members) {
        if (!hidesSome) return members;
        require(members.stream().map(Member::name).toList());
        members.removeIf(member -> isHidden(member.name()));
        return members;
    }

    /// A random member, each with about the same probability. Not for a hash that [hides][#hidesSome] fields.
    ///
    /// @param random two random numbers
    /// @throws IllegalStateException if there are no members
    public Member any(long random, long choice) {
        if (count() == 0) throw new IllegalStateException("no member to pick from");
        if (few != null) return member(few, (int) Long.remainderUnsigned(choice, few.count()));
        Member cached = cachedAny(choice);
        if (cached != null) return cached;
        rows().fill(NO_BYTES, () -> NO_BYTES, end(), head.extent());
        return oneOf(near(random, (int) Math.min(count(), PICKED_FROM)), choice);
    }

    /// A member by a random rank; null unless all members are cached. Otherwise the cached ones would be favoured.
    private @Nullable Member cachedAny(long choice) {
        if (rows().cachedCount(NO_BYTES, end()) < 0) return null;
        List<Member> found =
                rows().cached(NO_BYTES, end(), Long.remainderUnsigned(choice, count()), 1, Members::member);
        return found == null ? null : found.getFirst();
    }

    /// As [#any], but for a hash that may [hide][#hidesSome] fields.
    ///
    /// @return null if all fields near the random place are hidden
    public @Nullable Member anyShown(long random, long choice) {
        if (!hidesSome) return any(random, choice);
        List<Member> shown = shown(members(near(random, (int) Math.min(count(), PICKED_FROM))));
        return shown.isEmpty() ? null : shown.get((int) Long.remainderUnsigned(choice, shown.size()));
    }

    /// As [#any], for a caller that removes the member. Successive members may be neighbours in the order of hashes,
    /// which is random itself.
    public Member draw(long random, long choice) {
        int drawn = (int) Math.min(count() / DRAWN_SHARE, DRAWN_MAX);
        if (few != null || drawn < PICKED_FROM) return any(random, choice);
        Member cached = cachedAny(choice);
        if (cached != null) return cached;
        Element left = rows().drawn(choice);
        if (left != null) return member(left);
        List<Element> near = near(random, drawn);
        rows().draw(near);
        return oneOf(near, choice);
    }

    /// The members of a set among which so many are picked to be removed: twice as many and some more, from one random
    /// place on. As for [#draw], they are neighbours in the order of hashes.
    public List<Member> toDraw(long random, long wanted) {
        if (wanted == 0) return List.of();
        boolean needsAll = few != null || wanted >= (count() - PICKED_FROM) / 2;
        return needsAll ? all() : members(near(random, (int) Math.min(Integer.MAX_VALUE, 2 * wanted + PICKED_FROM)));
    }

    /// Elements from a random place, continued at the first one behind the last.
    private List<Element> near(long random, int wanted) {
        List<Element> near = rows().range(Places.bytes(random >>> 64 - Places.BITS), end(), wanted);
        if (near.size() < wanted) near.addAll(rows().range(NO_BYTES, end(), wanted - near.size()));
        return near;
    }

    private static Member oneOf(List<Element> elements, long choice) {
        return member(elements.get((int) Long.remainderUnsigned(choice, elements.size())));
    }

    // ---- Deadlines of fields ----

    /// The deadline of a field that exists, milliseconds since 1970, or [Head#NO_DEADLINE].
    public long deadlineMillis(byte[] name) {
        return times == null ? Head.NO_DEADLINE : times.of(name);
    }

    /// The first deadline of a field, milliseconds since 1970, or [Head#NO_DEADLINE].
    public long firstDeadlineMillis() {
        return times == null ? Head.NO_DEADLINE : times.earliestMillis();
    }

    /// Sets or removes the deadline of a field that exists.
    ///
    /// @param millis milliseconds since 1970, or [Head#NO_DEADLINE]
    public void expireAt(byte[] name, long millis) {
        if (times == null && millis == Head.NO_DEADLINE) return;
        madeTimes().set(name, millis);
        head.change(0, 0);
    }

    /// Sets the first deadline of a field that was just [added][#add], without looking for another one.
    public void addDeadline(byte[] name, long millis) {
        madeTimes().add(name, millis);
    }

    private FieldTimes madeTimes() {
        FieldTimes made = times;
        if (made != null) return made;
        made = new FieldTimes(rows(), few != null, Head.NO_DEADLINE);
        if (few == null) made.makeRoom();
        times = made;
        return made;
    }

    /// True if some fields are past their deadlines and not yet deleted.
    public boolean hidesSome() {
        return hidesSome;
    }

    private boolean isHidden(byte[] name) {
        return times != null && hidesSome && transaction.isPast(times.of(name));
    }

    /// Deletes fields of a hash that are past their deadlines, if the transaction may; then its state is part of the
    /// log, and no later leader shows them again.
    ///
    /// @param stored of a hash
    /// @return the head that is left; null if the key was deleted with its last field
    public static @Nullable Head living(Transaction transaction, Key key, Head stored) {
        if (!transaction.isPast(stored.fieldDeadlineMillis())) return stored;
        if (!transaction.rules().hold(Rule.EXPIRY_IS_LOGGED)) return stored;
        if (transaction.mayExpireFields(key)) {
            expire(transaction, key, stored, EXPIRED_MAX);
            return transaction.head(key);
        }
        // The time alone, for the same reason.
        if (transaction.isWriter()) transaction.putDeadlines(key, stored);
        return stored;
    }

    /// Deletes fields of a hash that are past their deadlines.
    ///
    /// @param countMax most fields deleted, at least 1; a small hash may lose more
    /// @return how many were deleted
    public static long expire(Transaction transaction, Key key, Head stored, int countMax) {
        var hash = new Members(transaction, key, Head.HASH, stored);
        FieldTimes deadlines = hash.times;
        if (deadlines == null) return 0;
        long count = hash.leftOutCount;
        if (hash.few == null) {
            List<byte[]> past = deadlines.before(transaction.nowMillis(), countMax);
            hash.removeAll(past);
            count = past.size();
        }
        hash.saveDeadlines();
        if (count > 0) transaction.countExpiredFields(key, count);
        return count;
    }

    // ---- Saving ----

    /// Writes the head if anything has changed; deletes the key if no members are left.
    public void save() {
        head.save(this::head);
    }

    /// As [#save()], if only deadlines of fields have changed or passed. The hash keeps its arrival.
    public void saveDeadlines() {
        head.saveDeadlines(this::head);
    }

    /// The head of a key with these members.
    public Head head() {
        if (head.isWorthGathering()) {
            few = inline(stored());
            if (times != null) times.gather();
            head.gather();
        }
        ByteSink rest = head.write(few == null ? 0 : few.bytes());
        if (few != null) few.writeTo(rest);
        if (times == null) return head.with(rest);
        times.write(few, rest);
        return head.with(rest, times.earliestMillis());
    }

    /// The row of a name, in a hash or set with a row for each member.
    ///
    /// @param head with a generation
    public static RowKey row(Key key, Head head, byte[] name) {
        byte[] element = Places.element(NO_BYTES, name);
        return key.holding(head).element(head.generation(), head.hasTimes() ? FieldTimes.ahead(element) : element);
    }

    private ElementRows rows() {
        return head.rows();
    }

    private static InlineElements inline(List<Member> members) {
        var all = new InlineElements(NAME_AND_VALUE);
        for (Member member : members) all.insert(all.count(), 0, member.name(), member.value());
        return all;
    }

    private static Member member(InlineElements all, int index) {
        return new Member(all.name(index), all.value(index));
    }

    private byte[] element(byte[] name) {
        byte[] element = Places.element(NO_BYTES, name);
        return times == null ? element : FieldTimes.ahead(element);
    }

    private static List<Member> members(List<Element> elements) {
        List<Member> members = new ArrayList<>(elements.size());
        for (Element element : elements) members.add(member(element));
        return members;
    }

    private static Member member(RowReader.Row row) {
        return new Member(row.key(Key.ELEMENT_PREFIX + Places.BYTES), row.value());
    }

    private static Member member(Element element) {
        return new Member(Places.nameOf(element.key(), NO_BYTES), element.value());
    }
}
