package io.quorate.core.command.key;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyPattern;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The values of keys that `SORT` forms from patterns and elements. All rows that are missing in memory are fetched in
/// two rounds, except those of long strings that were changed in parts.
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
        List<byte @Nullable []> values = new ArrayList<>(elements.size());
        for (byte[] element : elements) values.add(value(pattern, element));
        return values;
    }

    private byte @Nullable [] value(KeyPattern pattern, byte[] element) {
        if (pattern.isElement()) return element;
        if (pattern.isConstant()) return null;
        Key key = pattern.keyOf(execution.database(), element);
        Head head = execution.read(key);
        byte[] field = pattern.field();
        if (head == null || head.type() != (field == null ? Head.STRING : Head.HASH)) return null;
        return field == null ? head.value() : new Members(execution.transaction(), key, Head.HASH, head).get(field);
    }
}
