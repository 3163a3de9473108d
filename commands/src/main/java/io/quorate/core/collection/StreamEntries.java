package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowReader;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A stream: its entries by id, and what it remembers of entries that are gone. Its [ConsumerGroup]s lie beside them.
///
/// ```
/// rest of the head: | 0 u8 | count varint | bytes varint | last id | first id | highest deleted id | added varint |
///                   | closed nodes varint | groups varint | numbers given to groups varint | last node |
/// entry:            | 1 u8 | id |             -> (name sized | value sized) ... | arrival sized, if it has one
/// closed node:      | 2 u8 | last id |        -> node
/// the same:         | 3 u8 | first id, its bits inverted | -> nothing
/// ```
///
/// Entries always have rows of their own, so that a new one writes its row and the head. Each run of up to 100 entries
/// is a [StreamNode], which counts them. The last node is in the head; the others have two rows, one to find them from
/// the old end and one from the new.
///
/// Whole nodes are removed without being read: their rows are buried as a range ([ElementRows#bury]), and the first id
/// hides them until the sweep has deleted them. So ids must never return to such a range: see [#setLast].
///
/// Changes to entries are part of the transaction at once; [#save()] adds the changed head.
public final class StreamEntries {
    private static final byte[] NO_BYTES = {};
    private static final byte[] ENTRY = {1};
    private static final byte[] NODE = {2};
    private static final byte[] NODE_REVERSED = {3};
    private static final byte[] BEHIND_NODES = {4};
    private static final byte[] BEHIND_GROUPS = {5};

    /// Nodes whose rows are read together.
    private static final int NODE_PORTION = 128;
    /// Most nodes whose rows are deleted one by one, rather than as a range.
    private static final int NODES_DELETED_MAX = 8;

    /// Most entries that are looked up one by one, rather than as a range.
    private static final int FOLLOWED_MAX = 16;

    /// Usual size of the head's rest, bytes.
    private static final int HEAD_BYTES = 96;

    private final Transaction transaction;
    private final Key key;
    private final long deadlineMillis;
    private ElementRows rows;
    private boolean isChanged;

    private long count;
    private long bytes;
    private StreamId last = StreamId.MIN;
    private StreamId first = StreamId.MIN;
    private StreamId highestDeleted = StreamId.MIN;
    private long addedCount;
    /// Number of nodes without the last one.
    private long closedNodeCount;

    private long groupCount;

    /// Numbers given to groups. One more is spent whenever ids return, so it is also the stamp of known successors.
    private long groupNumber;

    private StreamNode tail = StreamNode.NONE;

    /// Reads the stream of a key.
    ///
    /// @param stored of a stream; null if the key does not exist: then [#save()] creates it, even without entries
    public StreamEntries(Transaction transaction, Key key, @Nullable Head stored) {
        this.transaction = transaction;
        this.key = key;
        deadlineMillis = stored == null ? Head.NO_DEADLINE : stored.deadlineMillis();
        isChanged = stored == null;
        rows = stored == null
                ? new ElementRows(transaction, key, transaction.newGeneration())
                : ElementRows.of(transaction, key, stored);
        if (stored == null) return;
        var source = new ByteSource(stored.rest());
        source.getByte();
        count = source.getVarint();
        bytes = source.getVarint();
        last = StreamId.decode(source);
        first = StreamId.decode(source);
        highestDeleted = StreamId.decode(source);
        addedCount = source.getVarint();
        closedNodeCount = source.getVarint();
        groupCount = source.getVarint();
        groupNumber = source.getVarint();
        tail = StreamNode.decode(source);
    }

    /// Number of entries.
    public long count() {
        return count;
    }

    /// Highest id that was ever given to an entry, or a higher one that was set.
    public StreamId last() {
        return last;
    }

    /// Id of the first entry; [StreamId#MIN] if there are no entries.
    public StreamId first() {
        return first;
    }

    /// Highest id of an entry that was deleted by its id; [StreamId#MIN] if there is none.
    public StreamId highestDeleted() {
        return highestDeleted;
    }

    /// Number of entries that were ever added.
    public long addedCount() {
        return addedCount;
    }

    /// Number of nodes.
    public long nodeCount() {
        return closedNodeCount + (tail.count() > 0 ? 1 : 0);
    }

    // ---- Reading ----

    /// The entry with an id; null if there is none.
    public @Nullable StreamEntry get(StreamId id) {
        if (count == 0 || id.isBelow(first)) return null;
        byte[] value = rows.get(id.behind(ENTRY));
        return value == null ? null : StreamEntry.of(id, value);
    }

    /// Makes sure that some entries are in memory; missing rows are fetched together.
    public void require(List<StreamId> ids) {
        rows.require(ids.stream().map(id -> id.behind(ENTRY)).toList());
    }

    /// Entries in order.
    ///
    /// @param to highest possible id
    /// @param countMax most entries returned
    public List<StreamEntry> range(StreamId from, StreamId to, long countMax) {
        StreamId start = StreamId.higher(from, first);
        if (count == 0 || countMax == 0 || to.isBelow(start)) return List.of();
        if (countMax >= count && start.equals(first) && !to.isBelow(last)) transaction.requireReadable(bytes);
        byte[] end = to.equals(StreamId.MAX) ? NODE : to.next().behind(ENTRY);
        return rows.range(start.behind(ENTRY), end, (int) Math.min(countMax, Integer.MAX_VALUE), StreamEntries::entry);
    }

    private static StreamEntry entry(RowReader.Row row) {
        return StreamEntry.of(StreamId.atEnd(row.key(Key.ELEMENT_PREFIX)), row.value());
    }

    /// Some entries of a range, in order.
    ///
    /// @param next the lowest id that was not looked at; empty if the range has no further entries
    public record Portion(List<StreamEntry> entries, Optional<StreamId> next) {}

    /// As [#range], but of a few megabytes at most, however large the entries are.
    ///
    /// @param countMax most entries returned, at least 1
    public Portion portion(StreamId from, StreamId to, int countMax) {
        StreamId start = StreamId.higher(from, first);
        if (count == 0 || to.isBelow(start)) return new Portion(List.of(), Optional.empty());
        List<StreamEntry> found = new ArrayList<>();
        // The scan does not end at `to`: a fetched page must serve the next attempt, even if that has a later end.
        for (Element each : rows.some(start.behind(ENTRY), NODE, countMax)) {
            StreamId id = StreamId.atEnd(each.key());
            if (to.isBelow(id)) return new Portion(found, Optional.empty());
            found.add(StreamEntry.of(id, each.value()));
        }
        boolean isAll = found.isEmpty()
                || found.size() == count
                || !found.getLast().id().isBelow(to);
        return new Portion(
                found,
                isAll ? Optional.empty() : Optional.of(found.getLast().id().next()));
    }

    /// Entries behind an id, in order. Those that were added lately are found without a search.
    ///
    /// @param countMax most entries returned
    public List<StreamEntry> behind(StreamId id, long countMax) {
        if (count == 0) return List.of(); // removed entries may still have rows
        List<StreamEntry> found = new ArrayList<>();
        StreamId at = id;
        while (found.size() < Math.min(countMax, FOLLOWED_MAX) && at.isBelow(last)) {
            Element next = rows.successor(groupNumber, at.behind(ENTRY), first.behind(ENTRY));
            if (next == null) break;
            at = StreamId.atEnd(next.key());
            if (at.isBelow(first)) break;
            found.add(StreamEntry.of(at, next.value()));
        }
        if (found.size() == countMax || !at.isBelow(last)) return found;
        // The range ends at the present last entry, or the cache would take every later one.
        if (at.isBelow(tail.first()))
            rows.readAhead(StreamId.higher(at.next(), first).behind(ENTRY), ElementRows.behind(last.behind(ENTRY)));
        List<StreamEntry> others = range(at.next(), StreamId.MAX, countMax - found.size());
        if (found.isEmpty()) return others;
        found.addAll(others);
        return found;
    }

    /// Lets readers find an entry from the one before it. Called when its addition has taken effect.
    ///
    /// @param before the value of [#last()] when the entry was added
    public void follow(StreamId before, StreamId added) {
        rows.follow(groupNumber, before.behind(ENTRY), added.behind(ENTRY));
    }

    /// As [#range], but from the highest id down.
    public List<StreamEntry> reversed(StreamId from, StreamId to, long countMax) {
        StreamId lowest = StreamId.higher(from, first);
        StreamId end = StreamId.lower(to, last);
        List<StreamEntry> found = new ArrayList<>();
        if (countMax == 1 && end.equals(last)) {
            StreamEntry newest = get(last);
            if (newest != null && !last.isBelow(from)) return List.of(newest);
        }
        while (count > 0 && found.size() < countMax && !end.isBelow(lowest)) {
            StreamId start = StreamId.higher(lowest, back(end, countMax - found.size()));
            List<StreamEntry> part = range(start, end, Long.MAX_VALUE);
            for (int i = part.size() - 1; i >= 0 && found.size() < countMax; i--) found.add(part.get(i));
            if (start.equals(lowest)) break;
            end = start.previous();
        }
        return found;
    }

    /// An id in front of about so many entries.
    private StreamId back(StreamId end, long wanted) {
        if (wanted >= count) return first;
        long nodes = wanted / StreamNode.COUNT_MAX + 1;
        if (tail.count() > 0 && !end.isBelow(tail.first()) && --nodes == 0) return tail.first();
        int read = (int) Math.min(nodes, NODE_PORTION);
        List<Element> before = rows.range(end.reversed().behind(NODE_REVERSED), BEHIND_NODES, read);
        return before.isEmpty() ? first : StreamId.atEnd(before.getLast().key()).reversed();
    }

    /// The id of the last entry; [StreamId#MIN] if there are no entries.
    public StreamId lastEntry() {
        List<StreamEntry> found = reversed(StreamId.MIN, StreamId.MAX, 1);
        return found.isEmpty() ? StreamId.MIN : found.getFirst().id();
    }

    // ---- Adding ----

    /// Adds an entry.
    ///
    /// @param id above [#last()]
    /// @param fields names and values in turn
    public void add(StreamId id, List<byte[]> fields) {
        add(id, fields, StreamNode.COUNT_MAX, StreamNode.BYTES_MAX);
    }

    /// As above, with other bounds for nodes.
    ///
    /// @param nodeCountMax most entries in a node
    /// @param nodeBytesMax most bytes in a node
    public void add(StreamId id, List<byte[]> fields, long nodeCountMax, long nodeBytesMax) {
        if (!last.isBelow(id)) throw new IllegalArgumentException(id + " is not above " + last);
        var entry = new StreamEntry(id, fields, transaction.arrivalAt(key));
        int entryBytes = entry.bytes();
        if (tail.count() > 0 && tail.isFullFor(entryBytes, nodeCountMax, nodeBytesMax)) {
            put(tail);
            rows.put(reversedKey(tail), NO_BYTES);
            closedNodeCount++;
            tail = StreamNode.NONE;
        }
        rows.put(id.behind(ENTRY), entry.encoded());
        tail = tail.with(id, entryBytes);
        if (count == 0) first = id;
        count++;
        bytes += entryBytes;
        addedCount++;
        last = id;
        isChanged = true;
    }

    // ---- Removing ----

    /// Deletes entries by their ids.
    ///
    /// @return number of entries that existed
    public long remove(List<StreamId> ids) {
        require(ids);
        long before = count;
        boolean isFirst = false;
        for (StreamId id : ids) {
            StreamEntry entry = get(id);
            if (entry == null) continue;
            rows.remove(id.behind(ENTRY));
            shrink(nodeOf(id), 1, entry.bytes());
            isFirst |= id.equals(first);
            highestDeleted = StreamId.higher(highestDeleted, id);
        }
        if (isFirst) first = firstFrom(first.next());
        return before - count;
    }

    /// Removes entries at the old end.
    ///
    /// @return number of removed entries
    public long trim(Trimming trimming) {
        long before = count;
        List<StreamNode> whole = new ArrayList<>();
        StreamNode next = takeWhole(trimming, whole);
        if (!whole.isEmpty()) removeWhole(whole, next);
        if (next != null && !trimming.isOfNodes() && !trimming.isDone(count)) trimWithin(next, trimming);
        return before - count;
    }

    /// Finds the nodes that are removed as a whole, and subtracts them from the counts.
    ///
    /// @param whole receives them, the oldest first
    /// @return the node behind them; null if there is none, or if nothing is to be removed
    private @Nullable StreamNode takeWhole(Trimming trimming, List<StreamNode> whole) {
        if (trimming.isDone(count)) return null;
        StreamNode oldest = knownOldest();
        if (oldest != null && !trimming.takes(oldest, count)) return oldest;
        long before = count;
        byte[] from = first.behind(NODE);
        // Most trims concern the first node or two.
        for (int portion = 2; ; portion = NODE_PORTION) {
            List<StreamNode> nodes = new ArrayList<>();
            for (Element each : rows.range(from, NODE_REVERSED, portion)) nodes.add(StreamNode.of(each));
            boolean isEnd = nodes.size() < portion;
            if (!isEnd) from = nodes.getLast().last().next().behind(NODE);
            else if (tail.count() > 0) nodes.add(tail);
            for (StreamNode node : nodes) {
                boolean isTooMuch = trimming.removedMax() > 0 && before - count + node.count() > trimming.removedMax();
                if (isTooMuch || !trimming.takes(node, count)) {
                    if (!node.equals(tail)) rows.remember(node.last().behind(NODE));
                    return isTooMuch ? null : node;
                }
                whole.add(node);
                count -= node.count();
                bytes -= node.bytes();
            }
            if (isEnd) return null;
        }
    }

    /// The node of the first entry if an earlier trim has found it; else null. Spares most trims a search.
    private @Nullable StreamNode knownOldest() {
        if (closedNodeCount == 0) return tail;
        Element found = rows.signpost(first.behind(NODE));
        if (found == null || found.key()[0] != NODE[0]) return null;
        StreamNode node = StreamNode.of(found);
        return first.isBelow(node.first()) ? null : node;
    }

    /// Removes the rows of nodes and their entries.
    ///
    /// @param nodes the oldest ones, in order, already subtracted from the counts
    /// @param next the node behind them; null if it is not known
    private void removeWhole(List<StreamNode> nodes, @Nullable StreamNode next) {
        isChanged = true;
        StreamId end = nodes.getLast().last();
        StreamId kept = next != null && next.removedCount() == 0 ? next.first() : firstFrom(end.next());
        // Up to the first entry that is kept, so that the range of the next trim adjoins this one.
        rows.bury(first.behind(ENTRY), count > 0 ? kept.behind(ENTRY) : ElementRows.behind(end.behind(ENTRY)));
        first = kept;
        boolean isAll = nodes.getLast().equals(tail);
        if (isAll) tail = StreamNode.NONE;
        List<StreamNode> closed = isAll ? nodes.subList(0, nodes.size() - 1) : nodes;
        closedNodeCount -= closed.size();
        if (closed.size() <= NODES_DELETED_MAX) {
            closed.forEach(this::deleteRows);
        } else {
            StreamNode oldest = closed.getFirst();
            StreamNode newest = closed.getLast();
            rows.bury(
                    oldest.last().behind(NODE), ElementRows.behind(newest.last().behind(NODE)));
            rows.bury(reversedKey(newest), ElementRows.behind(reversedKey(oldest)));
        }
    }

    private void trimWithin(StreamNode node, Trimming trimming) {
        long fewerMax = trimming.countMax() == Long.MAX_VALUE ? node.count() : count - trimming.countMax();
        int fewer = 0;
        long fewerBytes = 0;
        StreamId next = StreamId.MIN;
        // One more than is removed: the first entry afterwards.
        for (StreamEntry entry : range(first, StreamId.MAX, fewerMax + 1)) {
            next = entry.id();
            boolean isKept = trimming.countMax() == Long.MAX_VALUE && !next.isBelow(trimming.from());
            if (fewer == fewerMax || isKept) break;
            rows.remove(next.behind(ENTRY));
            fewer++;
            fewerBytes += entry.bytes();
        }
        if (fewer == 0) return;
        shrink(node, fewer, fewerBytes);
        first = count == 0 ? StreamId.MIN : next;
    }

    /// The id of the first entry at or behind an id, in front of which there are none.
    private StreamId firstFrom(StreamId id) {
        return count == 0 ? StreamId.MIN : range(id, StreamId.MAX, 1).getFirst().id();
    }

    // ---- Nodes ----

    private StreamNode nodeOf(StreamId id) {
        if (tail.count() > 0 && !id.isBelow(tail.first())) return tail;
        return StreamNode.of(rows.range(id.behind(NODE), NODE_REVERSED, 1).getFirst());
    }

    /// Subtracts removed entries from their node and from the counts.
    private void shrink(StreamNode node, long fewer, long fewerBytes) {
        isChanged = true;
        count -= fewer;
        bytes -= fewerBytes;
        StreamNode left = node.without(fewer, fewerBytes);
        if (node.equals(tail)) {
            tail = left;
        } else if (left.count() > 0) {
            put(left);
        } else {
            closedNodeCount--;
            deleteRows(node);
        }
    }

    private void put(StreamNode node) {
        rows.put(node.last().behind(NODE), node.encoded());
    }

    private void deleteRows(StreamNode node) {
        rows.remove(node.last().behind(NODE));
        rows.remove(reversedKey(node));
        rows.forget(node.last().behind(NODE));
    }

    private static byte[] reversedKey(StreamNode node) {
        return node.first().reversed().behind(NODE_REVERSED);
    }

    /// The producer with a name, which need not have added anything yet.
    public Producer producer(byte[] name) {
        return new Producer(rows, name, transaction.nowMillis());
    }

    // ---- Groups ----

    /// The group with a name; null if there is none.
    public @Nullable ConsumerGroup group(byte[] name) {
        byte[] value = groupCount == 0 ? null : rows.get(ConsumerGroup.key(name));
        return value == null ? null : new ConsumerGroup(rows, name, value);
    }

    /// All groups in the order of their names.
    public List<ConsumerGroup> groups() {
        List<ConsumerGroup> groups = new ArrayList<>();
        if (groupCount == 0) return groups;
        for (Element each : rows.few(ConsumerGroup.GROUP, BEHIND_GROUPS)) {
            groups.add(new ConsumerGroup(rows, Arrays.copyOfRange(each.key(), 1, each.key().length), each.value()));
        }
        return groups;
    }

    public long groupCount() {
        return groupCount;
    }

    /// Adds a group, to be saved by the caller.
    ///
    /// @param name of no other group
    /// @param readCount see [ConsumerGroup#readCount()]
    public ConsumerGroup addGroup(byte[] name, StreamId last, long readCount) {
        groupCount++;
        return new ConsumerGroup(rows, name, newGroupNumber(), last, readCount);
    }

    /// A number that no group of this stream has had.
    public int newGroupNumber() {
        isChanged = true;
        return (int) ++groupNumber;
    }

    public void remove(ConsumerGroup group) {
        groupCount--;
        isChanged = true;
        group.delete();
    }

    /// Number of entries that a group has not read yet; empty if unknown. `ENTRIESREAD` can make it negative.
    ///
    /// As in Redis: known if no entry behind the group's place was deleted by its id, or if the place is at one of
    /// the two ends.
    public OptionalLong lag(ConsumerGroup group) {
        if (addedCount == 0 || count == 0) return OptionalLong.of(0);
        if (group.last().isBelow(first) && highestDeleted.isBelow(first)) return OptionalLong.of(count);
        boolean isCounted = group.readCount() != ConsumerGroup.UNKNOWN && !hasDeletedFrom(group.last());
        long read = isCounted ? group.readCount() : readCount(group.last());
        return read == ConsumerGroup.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(addedCount - read);
    }

    /// Notes that a group has read an entry.
    ///
    /// @param id above the group's place
    public void advance(ConsumerGroup group, StreamId id) {
        boolean isCounted = group.readCount() != ConsumerGroup.UNKNOWN
                && !group.last().isBelow(first)
                && !hasDeletedFrom(group.last());
        group.moveTo(id, isCounted ? group.readCount() + 1 : readCount(id));
    }

    /// True if an entry at or behind an id was deleted by its id.
    private boolean hasDeletedFrom(StreamId id) {
        return count > 0 && !highestDeleted.equals(StreamId.MIN) && !highestDeleted.isBelow(id);
    }

    /// Number of entries that were ever added up to an id, or [ConsumerGroup#UNKNOWN].
    long readCount(StreamId id) {
        if (addedCount == 0) return 0;
        if (count == 0 && !last.isBelow(id)) return addedCount;
        if (!id.equals(StreamId.MIN) && id.isBelow(highestDeleted)) return ConsumerGroup.UNKNOWN;
        if (id.equals(last)) return addedCount;
        if (last.isBelow(id) || !highestDeleted.equals(StreamId.MIN) && !highestDeleted.isBelow(first)) {
            return ConsumerGroup.UNKNOWN;
        }
        if (id.isBelow(first)) return addedCount - count;
        return id.equals(first) ? addedCount - count + 1 : ConsumerGroup.UNKNOWN;
    }

    // ---- The head ----

    /// Sets the id that the next one must exceed.
    ///
    /// @param id at least that of the last entry
    public void setLast(StreamId id) {
        if (id.isBelow(last)) {
            // The rows of removed entries may still be there, buried: new ones among them would be swept, too.
            if (count == 0) renew();
            else shortenLastNode();
            groupNumber++; // new entries may come to lie between known neighbours
        }
        last = id;
        isChanged = true;
    }

    /// Has the last node end at the last entry. Behind it, ids return that the node had, and may come to lie in others.
    private void shortenLastNode() {
        StreamId end = lastEntry();
        if (tail.count() == 0) {
            tail = nodeOf(end);
            deleteRows(tail);
            closedNodeCount--;
        }
        tail = tail.endingAt(end);
    }

    /// Moves everything but entries and nodes to another generation.
    private void renew() {
        var renewed = new ElementRows(transaction, key, transaction.newGeneration());
        for (Element each : rows.few(BEHIND_NODES, NO_BYTES)) renewed.put(each.key(), each.value());
        rows = renewed;
    }

    public void setHighestDeleted(StreamId id) {
        highestDeleted = id;
        isChanged = true;
    }

    public void setAddedCount(long number) {
        addedCount = number;
        isChanged = true;
    }

    /// Writes the head if anything has changed.
    public void save() {
        if (!isChanged) return;
        isChanged = false;
        transaction.put(key, head());
    }

    /// The head of a key with this stream.
    Head head() {
        var rest = new ByteSink(HEAD_BYTES);
        rest.putByte(0);
        rest.putVarint(count);
        rest.putVarint(bytes);
        last.encode(rest);
        first.encode(rest);
        highestDeleted.encode(rest);
        rest.putVarint(addedCount);
        rest.putVarint(closedNodeCount);
        rest.putVarint(groupCount);
        rest.putVarint(groupNumber);
        tail.encode(rest);
        return rows.named(Head.collection(Head.STREAM, deadlineMillis, rows.generation(), rest.toByteArray()));
    }

    /// The first id of a stored stream: the entries in front of it are buried.
    public static StreamId firstOf(Head head) {
        ByteSource source = Members.inHead(head);
        source.getVarint();
        source.getVarint();
        StreamId.decode(source);
        return StreamId.decode(source);
    }

    /// The element's key of an entry.
    public static byte[] elementOf(StreamId id) {
        return id.behind(ENTRY);
    }

    /// The bytes of the id in an element's key; null for a row that is no entry.
    public static byte @Nullable [] idOf(byte[] element) {
        return element[0] == ENTRY[0] ? Arrays.copyOfRange(element, ENTRY.length, element.length) : null;
    }
}
