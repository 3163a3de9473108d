package io.quorate.core.collection;

import io.quorate.core.store.Key;
import io.quorate.core.store.RowReader;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// A group of consumers that share the entries of a stream: the place up to which they have read, and the entries that
/// they have not acknowledged.
///
/// ```
/// group:            | 4 u8 | name |                                   -> number and counts
/// consumer:         | 5 u8 | number u32 | 1 u8 | name |               -> times and count
/// pending entry:    | 5 u8 | number u32 | 2 u8 | id |                 -> consumer, time and number of deliveries
/// the same:         | 5 u8 | number u32 | 3 u8 | consumer sized | id | -> nothing
/// ```
///
/// The number of a group is never used again, so that the rows behind it can be buried as a range.
///
/// Changes to pending entries are part of the transaction at once; [#save()] adds the group and its consumers.
public final class ConsumerGroup {
    /// Value of [#readCount()] if the number of entries in front of [#last()] is unknown.
    public static final long UNKNOWN = -1;

    static final byte[] GROUP = {4};
    private static final int PART = 5;
    private static final int CONSUMER = 1;
    private static final int PENDING = 2;
    private static final int OF_CONSUMER = 3;
    private static final byte[] NO_BYTES = {};
    /// Pending entries that are read together in search of the last one.
    private static final int LOOKED = 256;

    /// Pending entries of a consumer that are deleted one by one in any case.
    private static final int REMOVED_MAX = 256;

    private final ElementRows rows;
    private final byte[] name;

    private final SortedMap<byte[], Consumer> consumers = new TreeMap<>(Arrays::compareUnsigned);
    private int number;
    private StreamId last;
    private long readCount;
    private long pendingCount;
    private long consumerCount;
    private boolean isChanged;

    ConsumerGroup(ElementRows rows, byte[] name, int number, StreamId last, long readCount) {
        this.rows = rows;
        this.name = name;
        this.number = number;
        this.last = last;
        this.readCount = readCount;
        isChanged = true;
    }

    ConsumerGroup(ElementRows rows, byte[] name, byte[] encoded) {
        this.rows = rows;
        this.name = name;
        var source = new ByteSource(encoded);
        number = (int) source.getVarint();
        last = StreamId.decode(source);
        readCount = source.getSignedVarint();
        pendingCount = source.getVarint();
        consumerCount = source.getVarint();
    }

    public byte[] name() {
        return name;
    }

    /// The id up to which entries were delivered.
    public StreamId last() {
        return last;
    }

    /// Number of entries that were ever added up to [#last()], or [#UNKNOWN].
    public long readCount() {
        return readCount;
    }

    /// Number of entries that are not acknowledged.
    public long pendingCount() {
        return pendingCount;
    }

    public long consumerCount() {
        return consumerCount;
    }

    /// Sets the place from which new entries are delivered.
    public void moveTo(StreamId id, long count) {
        last = id;
        readCount = count;
        isChanged = true;
    }

    // ---- Consumers ----

    /// The consumer with a name; null if there is none.
    public @Nullable Consumer consumer(byte[] consumer) {
        Consumer known = consumers.get(consumer);
        if (known != null) return known;
        byte[] value = rows.get(part(CONSUMER, consumer));
        return value == null ? null : known(new Consumer(consumer, value));
    }

    private Consumer known(Consumer consumer) {
        consumers.put(consumer.name(), consumer);
        return consumer;
    }

    /// The consumer with a name, which is created if there is none.
    public Consumer consumerOrNew(byte[] consumer, long nowMillis) {
        Consumer known = consumer(consumer);
        if (known != null) return known;
        consumerCount++;
        isChanged = true;
        Consumer created = known(new Consumer(consumer));
        created.see(nowMillis);
        return created;
    }

    /// All consumers in the order of their names, as they were before the changes of this transaction.
    public Collection<Consumer> consumers() {
        List<Consumer> all = new ArrayList<>();
        for (Element each : rows.few(part(CONSUMER, NO_BYTES), part(CONSUMER + 1, NO_BYTES))) {
            int prefix = part(CONSUMER, NO_BYTES).length;
            all.add(new Consumer(Arrays.copyOfRange(each.key(), prefix, each.key().length), each.value()));
        }
        return all;
    }

    /// Deletes a consumer with its pending entries. If it has most of the group's rows, the others move to a new
    /// number.
    ///
    /// @param numbers gives out such a number
    public void remove(Consumer consumer, IntSupplier numbers) {
        long keptCount = pendingCount - consumer.pendingCount() + consumerCount;
        if (consumer.pendingCount() > rows.transaction().rules().limit(REMOVED_MAX, 2) + keptCount) {
            leaveBehind(consumer, (int) keptCount, numbers);
        } else {
            for (StreamId id : idsOf(consumer, StreamId.MIN, StreamId.MAX, Long.MAX_VALUE)) remove(id, consumer);
        }
        consumers.remove(consumer.name());
        rows.remove(part(CONSUMER, consumer.name()));
        consumerCount--;
        isChanged = true;
    }

    /// Buries the group's rows, and writes them under a new number without the pending entries of a consumer.
    ///
    /// @param countMax at least the number of consumers, and of the other entries
    private void leaveBehind(Consumer consumer, int countMax, IntSupplier numbers) {
        byte[] behind = ElementRows.behind(ownKey(consumer.name(), StreamId.MAX));
        List<Element> kept = rows.range(part(OF_CONSUMER, NO_BYTES), ownKey(consumer.name(), StreamId.MIN), countMax);
        kept.addAll(rows.range(behind, part(OF_CONSUMER + 1, NO_BYTES), countMax));
        List<byte[]> keys =
                keysOf(kept.stream().map(own -> StreamId.atEnd(own.key())).toList());
        byte[] @Nullable [] values = rows.getAll(keys);
        for (int i = 0; i < values.length; i++) kept.add(new Element(keys.get(i), Objects.requireNonNull(values[i])));
        kept.addAll(rows.range(part(CONSUMER, NO_BYTES), part(CONSUMER + 1, NO_BYTES), countMax));

        buryParts();
        number = numbers.getAsInt();
        for (Element each : kept)
            rows.put(ByteBuffer.wrap(each.key()).putInt(1, number).array(), each.value());
        changePending(consumer, -consumer.pendingCount());
    }

    // ---- Pending entries ----

    /// Makes sure that some entries are in memory if they are pending; missing rows are fetched together.
    public void require(List<StreamId> ids) {
        rows.require(keysOf(ids));
    }

    private List<byte[]> keysOf(List<StreamId> ids) {
        List<byte[]> keys = new ArrayList<>(ids.size());
        for (StreamId id : ids) keys.add(pendingKey(id));
        return keys;
    }

    /// The pending entries with some ids, which are all different; null for each that is not pending.
    public List<@Nullable PendingEntry> pending(List<StreamId> ids) {
        if (pendingCount == 0) return Collections.nCopies(ids.size(), null);
        byte[] @Nullable [] values = rows.getAll(keysOf(ids));
        List<@Nullable PendingEntry> found = new ArrayList<>(values.length);
        for (int i = 0; i < values.length; i++)
            found.add(values[i] == null ? null : PendingEntry.of(ids.get(i), values[i]));
        return found;
    }

    /// The pending entry with an id; null if there is none.
    public @Nullable PendingEntry pending(StreamId id) {
        byte[] value = pendingCount == 0 ? null : rows.get(pendingKey(id));
        return value == null ? null : PendingEntry.of(id, value);
    }

    /// Pending entries in the order of their ids.
    ///
    /// @param to highest possible id
    /// @param countMax most entries returned
    public List<PendingEntry> pending(StreamId from, StreamId to, long countMax) {
        if (pendingCount == 0 || countMax == 0 || to.isBelow(from)) return new ArrayList<>();
        int wanted = (int) Math.min(countMax, Integer.MAX_VALUE);
        byte[] end = ElementRows.behind(pendingKey(to));
        return rows.range(pendingKey(from), end, wanted, row -> PendingEntry.of(idOf(row), row.value()));
    }

    /// As [#pending(StreamId, StreamId, long)], for one consumer.
    public List<PendingEntry> pendingOf(Consumer consumer, StreamId from, StreamId to, long countMax) {
        List<StreamId> ids = idsOf(consumer, from, to, countMax);
        List<PendingEntry> found = new ArrayList<>(ids.size());
        for (PendingEntry entry : pending(ids)) {
            if (entry == null) throw new IllegalStateException("an entry is pending for its consumer only");
            found.add(entry);
        }
        return found;
    }

    private List<StreamId> idsOf(Consumer consumer, StreamId from, StreamId to, long countMax) {
        if (consumer.pendingCount() == 0 || countMax == 0 || to.isBelow(from)) return List.of();
        byte[] end = ElementRows.behind(ownKey(consumer.name(), to));
        int wanted = (int) Math.min(countMax, Integer.MAX_VALUE);
        return rows.range(ownKey(consumer.name(), from), end, wanted, ConsumerGroup::idOf);
    }

    private static StreamId idOf(RowReader.Row row) {
        return StreamId.atEnd(row.key(Key.ELEMENT_PREFIX));
    }

    /// Id of the last pending entry; there is at least one.
    ///
    /// Usually that is the entry that was delivered last. Rows are read forwards only, so otherwise this halves the
    /// ids behind the last one that was found.
    public StreamId lastPending() {
        List<PendingEntry> latest = pending(last, StreamId.MAX, 1);
        StreamId found = (latest.isEmpty() ? pending(StreamId.MIN, last, 1) : latest)
                .getFirst()
                .id();
        StreamId end = latest.isEmpty() ? last : StreamId.MAX;
        while (found.isBelow(end)) {
            // The next entry is usually the last, or near.
            List<PendingEntry> near = pending(found.next(), end, LOOKED);
            if (near.size() < LOOKED)
                return near.isEmpty() ? found : near.getLast().id();
            found = near.getLast().id();
            StreamId middle = found.middle(end);
            List<PendingEntry> behind = pending(middle, end, 1);
            if (behind.isEmpty()) end = middle.previous();
            else found = behind.getFirst().id();
        }
        return found;
    }

    /// Makes an entry pending for a consumer.
    ///
    /// @param former the same entry, if it was pending before
    public void put(PendingEntry entry, @Nullable PendingEntry former, Consumer consumer) {
        boolean isSame = former != null && Arrays.equals(former.consumer(), consumer.name());
        if (former != null && !isSame) remove(former);
        rows.put(pendingKey(entry.id()), entry.encoded());
        if (isSame) return;
        rows.put(ownKey(consumer.name(), entry.id()), NO_BYTES);
        changePending(consumer, 1);
    }

    /// Removes a pending entry.
    public void remove(PendingEntry entry) {
        Consumer owner = consumer(entry.consumer());
        if (owner == null) throw new IllegalStateException("a pending entry without its consumer");
        remove(entry.id(), owner);
    }

    private void remove(StreamId id, Consumer owner) {
        rows.remove(pendingKey(id));
        rows.remove(ownKey(owner.name(), id));
        changePending(owner, -1);
    }

    /// Removes the pending entry with an id.
    ///
    /// @return whether there was one
    public boolean release(StreamId id) {
        PendingEntry entry = pending(id);
        if (entry != null) remove(entry);
        return entry != null;
    }

    private void changePending(Consumer consumer, long change) {
        consumer.changePending(change);
        pendingCount += change;
        isChanged = true;
    }

    // ---- Rows ----

    /// Writes the group and its consumers, as far as they have changed.
    public void save() {
        for (Consumer consumer : consumers.values()) {
            if (consumer.takeChange()) rows.put(part(CONSUMER, consumer.name()), consumer.encoded());
        }
        if (!isChanged) return;
        isChanged = false;
        var sink = new ByteSink(32);
        sink.putVarint(number);
        last.encode(sink);
        sink.putSignedVarint(readCount);
        sink.putVarint(pendingCount);
        sink.putVarint(consumerCount);
        rows.put(key(name), sink.toByteArray());
    }

    /// Deletes the group.
    void delete() {
        rows.remove(key(name));
        if (consumerCount > 0) buryParts();
    }

    private void buryParts() {
        rows.bury(part(CONSUMER, NO_BYTES), part(OF_CONSUMER + 1, NO_BYTES));
    }

    static byte[] key(byte[] group) {
        return ElementRows.join(GROUP, group);
    }

    private byte[] part(int kind, byte[] rest) {
        byte[] prefix = {
            PART, (byte) (number >>> 24), (byte) (number >>> 16), (byte) (number >>> 8), (byte) number, (byte) kind
        };
        return rest.length == 0 ? prefix : ElementRows.join(prefix, rest);
    }

    private byte[] pendingKey(StreamId id) {
        return id.behind(part(PENDING, NO_BYTES));
    }

    private byte[] ownKey(byte[] consumer, StreamId id) {
        var sink = new ByteSink(consumer.length + 5);
        sink.putSized(consumer);
        return id.behind(part(OF_CONSUMER, sink.toByteArray()));
    }
}
