package io.quorate.core.command.key;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Gathering;
import io.quorate.core.command.KeyPattern;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The values of keys that `SORT` forms from patterns and elements. All rows that are missing in memory are fetched in
/// two rounds, and those of long strings and of salted keys in a few more.
final class FormedKeys {
    private final Execution execution;
    private final List<byte[]> elements;

    FormedKeys(Execution execution, List<KeyPattern> patterns, List<byte[]> elements) {
        this.execution = execution;
        this.elements = elements;
        List<Key> keys = new ArrayList<>();
        for (KeyPattern pattern : patterns) {
            if (pattern.isConstant()) continue;
            for (byte[] element : elements) keys.add(pattern.keyOf(execution.database(), element));
        }
        execution.transaction().require(keys);
        List<RowKey> fields = new ArrayList<>();
        for (KeyPattern pattern : patterns) addFields(pattern, fields);
        execution.transaction().requireRows(fields);
    }

    /// Adds the fields that have rows of their own.
    private void addFields(KeyPattern pattern, List<RowKey> fields) {
        byte[] field = pattern.field();
        if (field == null) return;
        for (byte[] element : elements) {
            Key key = pattern.keyOf(execution.database(), element);
            Head head = execution.transaction().head(key);
            if (head == null || head.type() != Head.HASH || head.generation() == Head.NO_GENERATION) continue;
            fields.add(Members.row(key, head, field));
        }
    }

    /// The value for each element; null if the key does not exist or has another type.
    List<byte @Nullable []> values(KeyPattern pattern) {
        return Gathering.<byte[], byte @Nullable []>each(elements, element -> value(pattern, element));
    }

    private byte @Nullable [] value(KeyPattern pattern, byte[] element) {
        if (pattern.isElement()) return element;
        if (pattern.isConstant()) return null;
        Key key = pattern.keyOf(execution.database(), element);
        byte[] field = pattern.field();
        Execution.Interceptor reader = execution.interceptorOf(key);
        if (reader != null) {
            Reply value =
                    field == null ? reader.read(execution, "get", key) : reader.read(execution, "hget", key, field);
            return value instanceof Reply.Bulk bulk ? bulk.bytes() : null;
        }
        Head head = execution.read(key);
        if (head == null || head.type() != (field == null ? Head.STRING : Head.HASH)) return null;
        return field == null ? head.value() : new Members(execution.transaction(), key, Head.HASH, head).get(field);
    }
}
