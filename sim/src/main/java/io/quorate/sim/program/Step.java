package io.quorate.sim.program;

import io.quorate.sim.program.Database.Element;
import io.quorate.sim.program.Database.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The run of one request on a [Database], as Redis does it. Knows the commands in the forms that [Generator] draws.
///
/// A command returns the test for its reply, because Redis leaves some replies open. Errors are compared by their code.
final class Step {
    private static final String STRING = "string";
    private static final String LIST = "list";
    private static final String SET = "set";
    private static final String HASH = "hash";
    private static final String ZSET = "zset";

    private static final Comparator<Element> BY_NAME = Comparator.comparing(Element::name);
    private static final Comparator<Element> BY_SCORE = Comparator.<Element>comparingLong(
                    each -> Long.parseLong(each.value()))
            .thenComparing(BY_NAME);

    private static final Predicate<Answer> OK = is("+OK");
    private static final Predicate<Answer> NIL = is(Answer.NIL);

    /// Ends a command before it has changed anything. The message is the error's code.
    private static final class Failure extends RuntimeException {
        Failure(String code) {
            super(code, null, false, false);
        }
    }

    private final Database before;

    /// Those of `before` until the first write.
    private NavigableMap<String, Value> keys;

    private final NavigableMap<Integer, List<String>> watches;
    private final List<String> messages = new ArrayList<>();
    private boolean hasWritten;

    Step(Database before) {
        this.before = before;
        keys = before.keys();
        watches = new TreeMap<>(before.watches());
    }

    /// The state after the commands so far.
    Database after() {
        return new Database(keys, watches);
    }

    /// The messages that were published.
    List<String> messages() {
        return messages;
    }

    void watch(int number, List<String> watched) {
        watches.put(number, watched);
    }

    /// Ends a watch, and returns true if none of its keys was written.
    boolean unwatch(int number) {
        return watches.remove(number) != null;
    }

    Predicate<Answer> run(Request request) {
        if (request instanceof Request.Multi multi) {
            List<Predicate<Answer>> parts = new ArrayList<>();
            for (Request part : multi.parts()) parts.add(run(part));
            return answer -> answer.elements().size() == parts.size()
                    && IntStream.range(0, parts.size())
                            .allMatch(i -> parts.get(i).test(answer.elements().get(i)));
        }
        try {
            Predicate<Answer> last = NIL;
            for (Request.Command command : request.commands().toList()) last = run(command.words());
            return last;
        } catch (Failure failure) {
            return answer -> answer.text().startsWith("-" + failure.getMessage() + " ");
        }
    }

    private Predicate<Answer> run(List<String> words) {
        List<String> all = words.subList(1, words.size());
        String key = all.isEmpty() ? "" : all.getFirst();
        List<String> rest = all.isEmpty() ? all : all.subList(1, all.size());
        return switch (words.getFirst()) {
            case "GET" -> is(text(key, Answer.NIL));
            case "MGET" -> multiGet(all);
            case "SET", "MSET" -> set(all);
            case "SETNX", "MSETNX" -> setIfMissing(all);
            case "APPEND" ->
                number(setText(key, text(key, "") + rest.getFirst()).length());
            case "INCR" -> is(":" + setText(key, Long.toString(Long.parseLong(text(key, "0")) + 1)));
            case "GETDEL" -> takeText(key);

            case "EXISTS" -> number(all.stream().filter(keys::containsKey).count());
            case "TYPE" -> is("+" + (keys.containsKey(key) ? value(key).type() : "none"));
            case "DEL" -> delete(all);
            case "RENAME" -> rename(key, rest.getFirst());
            case "COPY" -> copy(key, rest.getFirst());

            case "RPUSH" -> push(key, rest);
            case "LPOP" -> elements(key, LIST).isEmpty() ? NIL : is(pop(key));
            case "BLPOP" -> popFirst(all.subList(0, all.size() - 1));
            case "LMOVE", "BLMOVE" -> moveElement(key, rest.getFirst());
            case "LLEN" -> number(elements(key, LIST).size());
            case "LRANGE" -> names(elements(key, LIST));

            case "SADD" -> add(key, SET, rest.stream().map(name -> new Element(name, "")));
            case "SREM" -> number(remove(key, SET, rest.getFirst()));
            case "SMOVE" -> moveMember(key, rest.get(0), rest.get(1));
            case "SCARD" -> number(elements(key, SET).size());
            case "SISMEMBER" -> number(find(elements(key, SET), rest.getFirst()) < 0 ? 0 : 1);
            case "SMEMBERS" -> unordered(elements(key, SET), 1);
            case "SUNIONSTORE" -> store(key, SET, union(rest, SET));
            case "SINTERSTORE" -> store(key, SET, filtered(rest.get(0), rest.get(1), true));
            case "SDIFFSTORE" -> store(key, SET, filtered(rest.get(0), rest.get(1), false));

            case "HSET" -> add(key, HASH, pairs(rest, 0));
            case "HDEL" -> number(remove(key, HASH, rest.getFirst()));
            case "HGET" -> valueOf(elements(key, HASH), rest.getFirst());
            case "HLEN" -> number(elements(key, HASH).size());
            case "HGETALL" -> unordered(elements(key, HASH), 2);

            case "ZADD" -> add(key, ZSET, pairs(rest, 1));
            case "ZREM" -> number(remove(key, ZSET, rest.getFirst()));
            case "ZSCORE" -> valueOf(elements(key, ZSET), rest.getFirst());
            case "ZCARD" -> number(elements(key, ZSET).size());
            case "ZRANGE" -> ranked(elements(key, ZSET));
            case "BZPOPMIN" -> popLowest(all.subList(0, all.size() - 1));
            case "ZUNIONSTORE" -> store(key, ZSET, union(rest.subList(1, rest.size()), ZSET));

            case "KEYS" -> allOf(List.copyOf(keys.keySet()));
            case "SCAN" -> scan(List.copyOf(keys.keySet()));
            case "DBSIZE" -> number(keys.size());
            case "RANDOMKEY" -> keys.isEmpty() ? NIL : oneOf(List.copyOf(keys.keySet()));
            case "FLUSHDB" -> flush();

            case "PUBLISH" -> publish(rest.getFirst());
            case "INFO", "CLIENT", "CONFIG", "SCRIPT", "WAIT" -> answer -> !answer.isError();
            default -> throw new IllegalArgumentException("the model lacks " + words.getFirst());
        };
    }

    // ---- Replies ----

    private static Predicate<Answer> is(String text) {
        return answer -> answer.text().equals(text);
    }

    private static Predicate<Answer> number(long number) {
        return is(":" + number);
    }

    private static Predicate<Answer> array(Supplier<List<String>> texts) {
        return answer -> answer.isArray() && answer.texts().equals(texts.get());
    }

    private static Predicate<Answer> names(List<Element> elements) {
        return array(() -> elements.stream().map(Element::name).toList());
    }

    private static Predicate<Answer> ranked(List<Element> members) {
        return array(() -> members.stream()
                .sorted(BY_SCORE)
                .flatMap(each -> Stream.of(each.name(), each.value()))
                .toList());
    }

    /// @param width 1 for names, 2 for names with their values
    private static Predicate<Answer> unordered(List<Element> elements, int width) {
        return answer -> {
            if (!answer.isArray() || answer.elements().size() != width * elements.size()) return false;
            List<String> texts = answer.texts();
            Stream<Element> given =
                    width == 2 ? pairs(texts, 0) : texts.stream().map(name -> new Element(name, ""));
            return given.sorted(BY_NAME).toList().equals(elements);
        };
    }

    private static Predicate<Answer> valueOf(List<Element> elements, String name) {
        int index = find(elements, name);
        return index < 0 ? NIL : is(elements.get(index).value());
    }

    private static Predicate<Answer> oneOf(List<String> names) {
        return answer -> names.contains(answer.text());
    }

    private static Predicate<Answer> allOf(List<String> sorted) {
        return answer ->
                answer.isArray() && answer.texts().stream().sorted().toList().equals(sorted);
    }

    /// A first call of `SCAN` gives all keys, or a cursor with some of them.
    private static Predicate<Answer> scan(List<String> sorted) {
        return answer -> answer.elements().size() == 2
                && (answer.elements().getFirst().text().equals("0")
                        ? allOf(sorted).test(answer.elements().getLast())
                        : answer.elements().getLast().texts().stream()
                                .allMatch(key -> Collections.binarySearch(sorted, key) >= 0));
    }

    // ---- Keys ----

    private Value value(String key) {
        return Objects.requireNonNull(keys.get(key));
    }

    private List<Element> elements(String key, String type) {
        Value value = keys.get(key);
        if (value == null) return List.of();
        if (!value.type().equals(type)) throw new Failure("WRONGTYPE");
        return value.elements();
    }

    /// Breaks the watches of a key, and returns the map to change.
    private NavigableMap<String, Value> writing(String key) {
        watches.values().removeIf(watched -> watched.contains(key));
        if (!hasWritten) keys = new TreeMap<>(before.keys());
        hasWritten = true;
        return keys;
    }

    /// A key without elements is deleted.
    private void put(String key, String type, List<Element> elements) {
        if (!elements.isEmpty()) writing(key).put(key, new Value(type, elements));
        else if (keys.containsKey(key)) writing(key).remove(key);
    }

    private Predicate<Answer> delete(List<String> names) {
        int count = keys.size();
        for (String key : names) put(key, STRING, List.of());
        return number(count - keys.size());
    }

    private Predicate<Answer> flush() {
        var _ = delete(List.copyOf(keys.keySet()));
        return OK;
    }

    private Predicate<Answer> rename(String from, String to) {
        if (!keys.containsKey(from)) throw new Failure("ERR");
        if (from.equals(to)) return OK;
        writing(to).put(to, value(from));
        writing(from).remove(from);
        return OK;
    }

    private Predicate<Answer> copy(String from, String to) {
        if (from.equals(to)) throw new Failure("ERR");
        if (!keys.containsKey(from)) return number(0);
        writing(to).put(to, value(from));
        return number(1);
    }

    /// The number of subscribers that a node knows is a little late.
    private Predicate<Answer> publish(String message) {
        messages.add(message);
        return answer -> answer.text().startsWith(":");
    }

    // ---- Strings ----

    private String text(String key, String ifMissing) {
        List<Element> elements = elements(key, STRING);
        return elements.isEmpty() ? ifMissing : elements.getFirst().name();
    }

    private String setText(String key, String text) {
        put(key, STRING, List.of(new Element(text, "")));
        return text;
    }

    private Predicate<Answer> multiGet(List<String> names) {
        List<String> texts = names.stream().map(key -> text(key, Answer.NIL)).toList();
        return array(() -> texts);
    }

    private Predicate<Answer> set(List<String> keysAndTexts) {
        pairs(keysAndTexts, 0).forEach(pair -> setText(pair.name(), pair.value()));
        return OK;
    }

    private Predicate<Answer> setIfMissing(List<String> keysAndTexts) {
        if (pairs(keysAndTexts, 0).anyMatch(pair -> keys.containsKey(pair.name()))) return number(0);
        var _ = set(keysAndTexts);
        return number(1);
    }

    private Predicate<Answer> takeText(String key) {
        String text = text(key, Answer.NIL);
        put(key, STRING, List.of());
        return is(text);
    }

    // ---- Lists ----

    private Predicate<Answer> push(String key, List<String> names) {
        List<Element> elements = new ArrayList<>(elements(key, LIST));
        for (String name : names) elements.add(new Element(name, ""));
        put(key, LIST, elements);
        return number(elements.size());
    }

    private String pop(String key) {
        List<Element> elements = elements(key, LIST);
        put(key, LIST, List.copyOf(elements.subList(1, elements.size())));
        return elements.getFirst().name();
    }

    /// A command that waits takes effect when it finds an element. One that times out has found none at some moment.
    private Predicate<Answer> popFirst(List<String> names) {
        for (String key : names) {
            if (elements(key, LIST).isEmpty()) continue;
            String popped = pop(key);
            return array(() -> List.of(key, popped));
        }
        return NIL;
    }

    private Predicate<Answer> moveElement(String from, String to) {
        if (elements(from, LIST).isEmpty()) return NIL;
        String moved = pop(from);
        var _ = push(to, List.of(moved));
        return is(moved);
    }

    // ---- Sets, hashes and sorted sets ----

    /// @param namePlace 0 if a name comes before its value, 1 if after it
    private static Stream<Element> pairs(List<String> words, int namePlace) {
        return IntStream.range(0, words.size() / 2)
                .mapToObj(i -> new Element(words.get(2 * i + namePlace), words.get(2 * i + 1 - namePlace)));
    }

    private static int find(List<Element> elements, String name) {
        return Collections.binarySearch(elements, new Element(name, ""), BY_NAME);
    }

    private Predicate<Answer> add(String key, String type, Stream<Element> added) {
        List<Element> old = elements(key, type);
        List<Element> elements = new ArrayList<>(old);
        added.forEach(each -> {
            int index = find(elements, each.name());
            if (index < 0) elements.add(-index - 1, each);
            else elements.set(index, each);
        });
        // Only `HSET` counts as a write if it changes nothing.
        if (type.equals(HASH) || !elements.equals(old)) put(key, type, elements);
        return number(elements.size() - old.size());
    }

    private int remove(String key, String type, String name) {
        List<Element> elements = new ArrayList<>(elements(key, type));
        int index = find(elements, name);
        if (index < 0) return 0;
        elements.remove(index);
        put(key, type, elements);
        return 1;
    }

    private Predicate<Answer> moveMember(String from, String to, String name) {
        if (find(elements(from, SET), name) < 0) return number(0);
        if (!from.equals(to)) {
            remove(from, SET, name);
            var _ = add(to, SET, Stream.of(new Element(name, "")));
        }
        return number(1);
    }

    private Predicate<Answer> popLowest(List<String> names) {
        for (String key : names) {
            if (elements(key, ZSET).isEmpty()) continue;
            Element lowest = Collections.min(elements(key, ZSET), BY_SCORE);
            remove(key, ZSET, lowest.name());
            return array(() -> List.of(key, lowest.name(), lowest.value()));
        }
        return NIL;
    }

    private List<Element> union(List<String> names, String type) {
        NavigableMap<String, Element> all = new TreeMap<>();
        for (String key : names) {
            for (Element each : elements(key, type))
                all.merge(each.name(), each, (one, other) -> type.equals(SET) ? one : sum(one, other));
        }
        return List.copyOf(all.values());
    }

    private static Element sum(Element one, Element other) {
        return new Element(one.name(), Long.toString(Long.parseLong(one.value()) + Long.parseLong(other.value())));
    }

    /// The members of a set that another set has, too, or those that it lacks.
    private List<Element> filtered(String key, String otherKey, boolean isShared) {
        List<Element> others = elements(otherKey, SET);
        return elements(key, SET).stream()
                .filter(each -> (find(others, each.name()) >= 0) == isShared)
                .toList();
    }

    private Predicate<Answer> store(String key, String type, List<Element> elements) {
        put(key, type, elements);
        return number(elements.size());
    }
}
