package io.quorate.core.rdb;

import io.quorate.core.collection.Consumer;
import io.quorate.core.collection.ConsumerGroup;
import io.quorate.core.collection.PendingEntry;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.StreamPart;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.TreeSet;

/// The parts of a stream in order.
///
/// ```
/// stream:   | nodes | node ... | count | last id | FROM_7 first id | highest deleted id | added | | groups | group ...
/// |
/// node:     | id as a string of 16 bytes | listpack |
/// group:    | name | last id | FROM_7 entries read | | pending | (id, time i64, deliveries) ... | consumers | consumer
/// ... |
/// consumer: | name | seen i64 | FROM_7_2 active i64 | | pending | id ... |
/// listpack: | count | removed | names | name ... | 0 | entry ... |
/// entry:    | flags | millis - those of the node | sequence - that of the node | names | name | value | ... | elements
/// |
/// ```
///
/// With the flag [#HAS_SAME_NAMES] an entry has the names of the node and only lists its values.
final class StreamParts implements Iterator<StreamPart> {
    static final int IS_REMOVED = 1;
    static final int HAS_SAME_NAMES = 2;
    private static final byte[] NOBODY = {};

    private final ByteSource source;
    private final Form form;
    private final Queue<StreamPart> read = new ArrayDeque<>();
    private final TreeSet<byte[]> groups = new TreeSet<>(Arrays::compareUnsigned);
    private StreamId newest = StreamId.MIN;
    private long entryCount;
    private long nodesLeft;
    /// -1 while nodes are left.
    private long groupsLeft = -1;

    /// @param form one of a stream
    StreamParts(ByteSource source, Form form) {
        this.source = source;
        this.form = form;
        nodesLeft = PackedStrings.length(source);
    }

    @Override
    public boolean hasNext() {
        while (read.isEmpty()) {
            if (nodesLeft > 0) {
                nodesLeft--;
                readNode();
            } else if (groupsLeft < 0) {
                readMarks();
            } else if (groupsLeft > 0) {
                groupsLeft--;
                readGroup();
            } else {
                return false;
            }
        }
        return true;
    }

    @Override
    public StreamPart next() {
        if (!hasNext()) throw new MalformedException("no more parts");
        return read.remove();
    }

    // ---- Entries ----

    private void readNode() {
        byte[] key = PackedStrings.string(source);
        if (key.length != 2 * Long.BYTES) throw new MalformedException("a node's key of " + key.length + " bytes");
        StreamId first = id(new ByteSource(key));
        var elements = new Listpack(PackedStrings.string(source));
        long count = number(elements);
        long removedCount = number(elements);
        List<byte[]> names = new ArrayList<>();
        for (long left = number(elements); left > 0; left--) names.add(elements.next());
        number(elements);
        while (elements.hasNext()) {
            boolean isRemoved = readEntry(elements, first, names);
            if (isRemoved) removedCount--;
            else count--;
        }
        if (count != 0 || removedCount != 0) throw new MalformedException("a node with a wrong count of entries");
    }

    private boolean readEntry(Listpack elements, StreamId first, List<byte[]> names) {
        long flags = number(elements);
        var id = new StreamId(first.millis() + number(elements), first.sequence() + number(elements));
        List<byte[]> fields = new ArrayList<>();
        if ((flags & HAS_SAME_NAMES) != 0) {
            for (byte[] name : names) {
                fields.add(name);
                fields.add(elements.next());
            }
        } else {
            for (long left = number(elements); left > 0; left--) {
                fields.add(elements.next());
                fields.add(elements.next());
            }
        }
        number(elements);
        if ((flags & IS_REMOVED) != 0) return true;
        if (!newest.isBelow(id)) throw new MalformedException("entries out of order");
        newest = id;
        entryCount++;
        read.add(new StreamPart.Entry(new StreamEntry(id, fields)));
        return false;
    }

    private static long number(Listpack elements) {
        byte[] text = elements.next();
        try {
            return Long.parseLong(new String(text, StandardCharsets.ISO_8859_1));
        } catch (NumberFormatException _) {
            throw new MalformedException("an element that is not a number");
        }
    }

    // ---- Marks and groups ----

    private void readMarks() {
        PackedStrings.length(source);
        StreamId last = packedId();
        StreamId highestDeleted = StreamId.MIN;
        long addedCount = entryCount;
        if (form != Form.STREAM) {
            packedId();
            highestDeleted = packedId();
            addedCount = PackedStrings.length(source);
        }
        if (last.isBelow(newest)) throw new MalformedException("an entry above the last id");
        read.add(new StreamPart.Marks(last, highestDeleted, addedCount));
        groupsLeft = PackedStrings.length(source);
    }

    private void readGroup() {
        byte[] name = PackedStrings.string(source);
        if (!groups.add(name)) throw new MalformedException("two groups of one name");
        StreamId last = packedId();
        long readCount = form == Form.STREAM
                ? StreamPart.Group.NOT_STORED
                : Math.max(ConsumerGroup.UNKNOWN, PackedStrings.number(source));
        read.add(new StreamPart.Group(name, last, readCount));
        // Redis lists the pending entries of a group first, and then which of them are those of each consumer.
        var pending = new TreeMap<StreamId, long[]>();
        for (long left = PackedStrings.length(source); left > 0; left--) {
            long[] delivery = new long[2];
            boolean isNew = pending.put(id(source), delivery) == null;
            if (!isNew) throw new MalformedException("an entry that is pending twice");
            delivery[0] = millis();
            delivery[1] = PackedStrings.length(source);
        }
        var readers = new TreeSet<byte[]>(Arrays::compareUnsigned);
        for (long left = PackedStrings.length(source); left > 0; left--) {
            byte[] reader = PackedStrings.string(source);
            if (!readers.add(reader)) throw new MalformedException("two consumers of one name");
            long seenMillis = millis();
            long activeMillis = form.code() >= Form.STREAM_7_2.code() ? millis() : seenMillis;
            read.add(new StreamPart.Reader(name, reader, seenMillis, Math.max(Consumer.NEVER, activeMillis)));
            readPending(PackedStrings.length(source), name, reader, pending);
        }
        // Entries that XNACK has released. A consumer without a name holds them here.
        long releasedCount = form == Form.STREAM_8_8 ? PackedStrings.length(source) : 0;
        if (releasedCount > 0 && readers.add(NOBODY)) read.add(new StreamPart.Reader(name, NOBODY, 0, Consumer.NEVER));
        readPending(releasedCount, name, NOBODY, pending);
        if (!pending.isEmpty()) throw new MalformedException("a pending entry without a consumer");
    }

    private void readPending(long count, byte[] group, byte[] reader, Map<StreamId, long[]> pending) {
        for (long left = count; left > 0; left--) {
            StreamId id = id(source);
            long[] delivery = pending.remove(id);
            if (delivery == null) throw new MalformedException("an entry that is pending for its consumer only");
            read.add(new StreamPart.Pending(group, new PendingEntry(id, reader, delivery[0], delivery[1])));
        }
    }

    private static StreamId id(ByteSource source) {
        return new StreamId(source.getLong(), source.getLong());
    }

    private StreamId packedId() {
        return new StreamId(PackedStrings.number(source), PackedStrings.number(source));
    }

    private long millis() {
        return Long.reverseBytes(source.getLong());
    }
}
