package io.quorate.server.console;

import io.quorate.core.command.Reply;
import io.quorate.server.guard.Legible;
import io.quorate.server.json.JsonText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// An object of JSON under construction. Its values are texts, numbers, flags, lists, further objects, and null.
public final class Json {
    /// Longest key or value of a client that is shown.
    private static final int BYTES_MAX = 512;

    /// Most entries of a list that a command returns.
    private static final int ENTRIES_MAX = 100;

    private final Map<String, @Nullable Object> fields = new TreeMap<>();

    public Json() {}

    /// Adds a field. An empty [Optional] is null.
    public Json put(String name, @Nullable Object value) {
        fields.put(name, plain(value));
        return this;
    }

    private static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case Json object -> object.fields;
            case Optional<?> maybe -> plain(maybe.orElse(null));
            case Collection<?> list -> {
                List<@Nullable Object> all = new ArrayList<>(list.size());
                for (Object each : list) all.add(plain(each));
                yield all;
            }
            case null, default -> value;
        };
    }

    /// Any thread may call, once nothing is added any more.
    @Override
    public String toString() {
        return JsonText.of(fields);
    }

    /// The bytes of a client as text.
    static String text(byte[] bytes) {
        return Legible.of(bytes, 0, bytes.length, BYTES_MAX);
    }

    /// A reply as a value. Of a long list, the first entries.
    static Object of(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> Legible.of(bulk.bytes(), bulk.offset(), bulk.length(), BYTES_MAX);
            case Reply.Simple(String text) -> text;
            case Reply.Int(long number) -> number;
            case Reply.Array(List<Reply> elements) ->
                elements.stream().limit(ENTRIES_MAX).map(Json::of).toList();
            case Reply.Pairs(List<Reply> pairs) -> {
                var object = new Json();
                for (int i = 0; i + 1 < pairs.size(); i += 2)
                    object.put(of(pairs.get(i)).toString(), of(pairs.get(i + 1)));
                yield object;
            }
            default -> Optional.empty();
        };
    }

    /// A number with three decimals.
    static double rounded(double number) {
        return (double) Math.round(number * 1_000) / 1_000;
    }
}
