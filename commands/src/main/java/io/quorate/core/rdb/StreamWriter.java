package io.quorate.core.rdb;

import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.wire.ByteSink;
import java.util.Arrays;
import java.util.List;

/// Writes the entries of a stream in nodes: see [StreamParts].
final class StreamWriter {
    /// Most entries of a node: as many as Redis puts into one.
    private static final int NODE_COUNT_MAX = 100;
    /// A node ends behind an entry with which it has so many bytes.
    private static final int NODE_BYTES_MAX = 4_096;

    private StreamWriter() {}

    /// Writes the number of nodes, and all nodes.
    static void put(List<StreamEntry> entries, ByteSink sink) {
        var nodes = new ByteSink(entries.size() * 16 + 16);
        long nodeCount = 0;
        for (int from = 0; from < entries.size(); nodeCount++) {
            int to = from;
            long bytes = 0;
            while (to < entries.size() && to - from < NODE_COUNT_MAX && bytes < NODE_BYTES_MAX) {
                for (byte[] field : entries.get(to++).fields()) bytes += field.length;
            }
            putNode(entries.subList(from, to), nodes);
            from = to;
        }
        PackedStrings.putLength(sink, nodeCount);
        sink.putBytes(nodes.array(), 0, nodes.size());
    }

    private static void putNode(List<StreamEntry> entries, ByteSink sink) {
        StreamId first = entries.getFirst().id();
        List<byte[]> model = entries.getFirst().fields();
        var node = new ListpackWriter();
        node.put(entries.size());
        node.put(0);
        node.put(model.size() / 2);
        for (int i = 0; i < model.size(); i += 2) node.put(model.get(i));
        node.put(0);
        for (StreamEntry entry : entries) {
            List<byte[]> fields = entry.fields();
            boolean isSame = haveSameNames(model, fields);
            int from = node.count();
            node.put(isSame ? StreamParts.HAS_SAME_NAMES : 0);
            node.put(entry.id().millis() - first.millis());
            node.put(entry.id().sequence() - first.sequence());
            if (!isSame) node.put(fields.size() / 2);
            for (int i = 0; i < fields.size(); i++) if (!isSame || i % 2 == 1) node.put(fields.get(i));
            node.put(node.count() - from);
        }
        sink.putByte(2 * Long.BYTES);
        sink.putLong(first.millis());
        sink.putLong(first.sequence());
        ByteSink packed = node.end();
        PackedStrings.putString(sink, packed.array(), 0, packed.size());
    }

    private static boolean haveSameNames(List<byte[]> one, List<byte[]> other) {
        if (one.size() != other.size()) return false;
        for (int i = 0; i < one.size(); i += 2) if (!Arrays.equals(one.get(i), other.get(i))) return false;
        return true;
    }
}
