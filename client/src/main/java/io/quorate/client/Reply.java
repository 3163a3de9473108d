package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The answer to a request: nil, a string, a number, or a list of replies. An element of a transaction's reply may be
/// an error, too.
///
/// A method for another kind than the reply's throws [QuorateException].
public final class Reply {
    static final Reply NIL = new Reply(null);

    private record Failure(String message) {}

    private record Elements(List<Reply> list) {}

    private final @Nullable Object value;

    private Reply(@Nullable Object value) {
        this.value = value;
    }

    static Reply of(byte[] bytes) {
        return new Reply(bytes);
    }

    static Reply of(long number) {
        return new Reply(number);
    }

    static Reply of(List<Reply> elements) {
        return new Reply(new Elements(Collections.unmodifiableList(elements)));
    }

    static Reply failure(String message) {
        return new Reply(new Failure(message));
    }

    public boolean isNil() {
        return value == null;
    }

    /// The message of an error, which begins with its code; empty for any other reply.
    public Optional<String> error() {
        return value instanceof Failure failure ? Optional.of(failure.message()) : Optional.empty();
    }

    /// The bytes of a string; not a copy.
    public byte[] bytes() {
        if (value instanceof byte[] bytes) return bytes;
        throw isNot("a string");
    }

    /// A string as UTF-8, or the digits of a number.
    public String text() {
        return value instanceof Long number ? number.toString() : new String(bytes(), UTF_8);
    }

    /// A number, or a string of digits as a number.
    public long number() {
        if (value instanceof Long number) return number;
        if (value instanceof byte[] && text().matches("-?[0-9]{1,19}")) return Long.parseLong(text());
        throw isNot("a number");
    }

    public List<Reply> list() {
        if (value instanceof Elements elements) return elements.list();
        throw isNot("a list");
    }

    /// A list of strings.
    public List<String> texts() {
        return list().stream().map(Reply::text).toList();
    }

    /// A list of names and values, in its order.
    public Map<String, Reply> map() {
        List<Reply> list = list();
        if (list.size() % 2 != 0) throw isNot("a list of names and values");
        Map<String, Reply> map = new LinkedHashMap<>();
        for (int i = 0; i < list.size(); i += 2) map.put(list.get(i).text(), list.get(i + 1));
        return map;
    }

    /// The value of one name in a list of names and values.
    public Reply get(String name) {
        Reply found = map().get(name);
        if (found == null) throw new QuorateException("the reply has no '" + name + "'", false);
        return found;
    }

    /// Bytes of all strings in the reply.
    long byteCount() {
        if (value instanceof byte[] bytes) return bytes.length;
        long count = 0;
        if (value instanceof Elements elements) for (Reply element : elements.list()) count += element.byteCount();
        return count;
    }

    private QuorateException isNot(String kind) {
        return new QuorateException(error().orElseGet(() -> "the reply is not " + kind + ": " + this), false);
    }

    @Override
    public String toString() {
        if (value == null) return "nil";
        if (value instanceof Elements elements) return elements.list().toString();
        return error().orElseGet(this::text);
    }
}
