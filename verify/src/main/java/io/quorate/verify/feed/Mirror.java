package io.quorate.verify.feed;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The keys of a table as its events describe them. Replies are given as RESP2 has them: lists, texts and numbers.
final class Mirror {
    /// A key in a database.
    record Name(long database, String key) {}

    /// The value of a key in one form for all types: a field and its value, a member and its score, an index and
    /// its item, an id and its fields. Members of sets, and a string's empty name, have the empty text or the
    /// string.
    ///
    /// @param deadline -1 for none
    record Value(String type, long deadline, SortedMap<String, String> elements) {}

    private final ToIntFunction<String> slots;
    private final Map<Name, Value> values = new LinkedHashMap<>();

    /// The keys that have to be read again.
    private final Set<Name> changed = new LinkedHashSet<>();

    Mirror(ToIntFunction<String> slots) {
        this.slots = slots;
    }

    @Nullable
    Value get(Name name) {
        return values.get(name);
    }

    boolean isChanged(Name name) {
        return changed.contains(name);
    }

    /// Takes a value that was read from the table; null if the key does not exist.
    void set(Name name, @Nullable Value value) {
        changed.remove(name);
        if (value == null) values.remove(name);
        else values.put(name, value);
    }

    /// The elements in an event's value, or in the reply to a read of a whole key.
    static SortedMap<String, String> elements(String type, @Nullable Object value) {
        SortedMap<String, String> elements = new TreeMap<>();
        if (!(value instanceof List<?> parts)) {
            elements.put("", String.valueOf(value));
            return elements;
        }
        for (int i = 0; i < parts.size(); i++) {
            Object part = parts.get(i);
            switch (type) {
                case "hash", "zset" -> elements.put(String.valueOf(part), String.valueOf(parts.get(++i)));
                case "set" -> elements.put(String.valueOf(part), "");
                case "stream" ->
                    elements.put(
                            String.valueOf(list(part).getFirst()),
                            String.valueOf(list(part).getLast()));
                default -> elements.put(Integer.toString(i), String.valueOf(part));
            }
        }
        return elements;
    }

    static List<?> list(@Nullable Object reply) {
        return reply instanceof List<?> list ? list : List.of();
    }

    static Name nameOf(Map<String, @Nullable Object> event) {
        return new Name(
                event.get("database") instanceof Long database ? database : -1, String.valueOf(event.get("key")));
    }

    void apply(Map<String, @Nullable Object> event) {
        Name name = nameOf(event);
        String type = String.valueOf(event.get("type"));
        long deadline = event.get("deadline") instanceof Long millis ? millis : -1;
        switch (String.valueOf(event.get("kind"))) {
            case "put" -> set(name, new Value(type, deadline, elements(type, event.get("value"))));
            case "patch" -> patch(name, type, deadline, event);
            case "changed" -> changed.add(name);
            case "del", "expired", "evicted" -> set(name, null);
            case "flush" -> {
                values.keySet().removeIf(each -> isFlushed(each, event));
                changed.removeIf(each -> isFlushed(each, event));
            }
            default -> throw new IllegalArgumentException("an event of an unknown kind: " + event);
        }
    }

    /// The scan may have found a later value, of another type or none. Later events then replace the key.
    private void patch(Name name, String type, long deadline, Map<String, @Nullable Object> event) {
        Value before = values.get(name);
        SortedMap<String, String> elements = new TreeMap<>();
        if (before != null && before.type().equals(type)) elements.putAll(before.elements());
        for (Object removed : list(event.get("removed"))) elements.remove(String.valueOf(removed));
        elements.putAll(elements(type, event.get("value")));
        Object first = event.get("first-id");
        if (type.equals("stream")) elements.keySet().removeIf(id -> first == null || compare(id, first.toString()) < 0);
        values.put(name, new Value(type, deadline, elements));
    }

    /// Compares two stamps, or two ids of a stream.
    static int compare(String one, String other) {
        return Arrays.compare(numbers(one), numbers(other));
    }

    private static long[] numbers(String id) {
        return Stream.of(id.split("-", 2)).mapToLong(Long::parseLong).toArray();
    }

    private boolean isFlushed(Name name, Map<String, @Nullable Object> flush) {
        String key = name.key();
        int slot = slots.applyAsInt(key);
        int open = key.indexOf('{');
        int close = key.indexOf('}', open + 1);
        String tag = open >= 0 && close > open + 1 ? key.substring(open + 1, close) : key;
        List<?> range = list(flush.get("slots"));
        List<?> only = list(flush.get("only"));
        return (nameOf(flush).database() < 0 || nameOf(flush).database() == name.database())
                && (Long) range.getFirst() <= slot
                && slot <= (Long) range.getLast()
                && !(flush.get("from") instanceof String from && key.compareTo(from) < 0)
                && !(flush.get("to") instanceof String to && key.compareTo(to) >= 0)
                && (only.isEmpty() || only.stream().map(String::valueOf).anyMatch(tag::startsWith))
                && list(flush.get("except")).stream().map(String::valueOf).noneMatch(tag::startsWith);
    }
}
