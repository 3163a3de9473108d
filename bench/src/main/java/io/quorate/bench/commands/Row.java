package io.quorate.bench.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import io.quorate.bench.commands.Originals.Original;
import io.quorate.bench.load.Argument;
import io.quorate.bench.load.ExpectedReply;
import io.quorate.bench.load.Request;
import io.quorate.core.command.Command;
import io.quorate.core.command.Example;
import io.quorate.core.command.Example.Placeholder;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.script.Script;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// One example on values of one size, and the requests that it gives. Examples are lines with placeholders here.
///
/// @param size elements of a collection
/// @param mixed examples that precede every ninth request, so that they make up a tenth of the load
record Row(Command command, String example, int size, Keys keys, List<String> mixed) {
    /// The keys that the requests of a row use.
    enum Keys {
        /// The originals, which are only read.
        ORIGINAL(""),
        /// Copies that many rows share, for writes that keep a value's size.
        SHARED(""),
        /// One copy, which is replaced before the row has used up or added half of its elements.
        REFILLED(", refilled"),
        /// A copy for each request.
        FRESH(", on fresh copies");

        private final String label;

        Keys(String label) {
            this.label = label;
        }
    }

    /// A key of the example.
    ///
    /// @param original empty if the key is a destination, or must not exist
    record Key(String name, Optional<Original> original) {}

    /// The value of `%count`.
    static final int COUNT = 4;

    private static final int MIXED_EVERY = 9;

    /// Requests that differ in their positions, places and TTLs. Members, scores and IDs differ in all requests.
    private static final int VARIANTS = 2 * MIXED_EVERY;

    /// A prime above every size, which scatters requests over the elements and meets each once.
    private static final long STRIDE = 15_485_863;

    private static final long UNBOUNDED = 1_000_000_000_000L;
    private static final long TTL_SECONDS = 100_000;
    private static final long YEAR_2096_SECONDS = 4_000_000_000L;

    /// Stands for a placeholder within a word.
    private static final String HOLE = "\0";

    String name() {
        String pair =
                isPaired() ? ", paired with " + commandOf(Rows.before(example).orElseThrow()) : "";
        String mix = mixed.isEmpty()
                ? ""
                : ", a tenth " + mixed.stream().map(Row::commandOf).collect(joining("+"));
        return example + (size == Originals.SMALL ? ", small" : ", large") + keys.label + pair + mix;
    }

    private static String commandOf(String line) {
        return line.split(" ", -1)[0];
    }

    /// The same row on values of another size.
    Row at(int other) {
        return new Row(command, example, other, keys, mixed);
    }

    /// True if the request that prepares each request is timed with it.
    private boolean isPaired() {
        return keys != Keys.FRESH && Rows.before(example).isPresent();
    }

    /// True if each request carries a large string.
    boolean isBulky() {
        return size > Originals.SMALL && (Rows.setsString(example) || example.contains("%dump"));
    }

    /// The timed requests, to be sent in turn.
    List<Request> requests() {
        return IntStream.range(0, isBulky() ? 1 : VARIANTS)
                .mapToObj(variant -> {
                    List<Request> parts = new ArrayList<>();
                    if (variant % MIXED_EVERY == 0) for (String line : mixed) parts.add(request(line, variant));
                    if (isPaired()) parts.add(request(Rows.before(example).orElseThrow(), variant));
                    parts.add(request(example, variant));
                    return chain(parts);
                })
                .toList();
    }

    /// For [Keys#FRESH], the requests that give each of [#requests] its keys.
    List<Request> preparations() {
        return IntStream.range(0, VARIANTS)
                .mapToObj(variant -> {
                    List<Request> parts = new ArrayList<>();
                    for (Key key : keyList()) {
                        String head =
                                key.original().map(from -> "COPY " + from.key()).orElse("DEL");
                        parts.add(plain(head, argument(key)));
                    }
                    Rows.before(example).ifPresent(line -> parts.add(request(line, variant)));
                    return chain(parts);
                })
                .toList();
    }

    /// The request that deletes the keys of one request.
    Request removal() {
        Argument[] all = keyList().stream().map(this::argument).toArray(Argument[]::new);
        List<Request> parts = new ArrayList<>(List.of(plain("DEL", all)));
        if (example.contains("%database"))
            parts.addAll(List.of(plain("SELECT 1"), plain("DEL", all), plain("SELECT 0")));
        return chain(parts);
    }

    /// The values that have to be written first.
    List<Original> originals() {
        List<Original> all = new ArrayList<>();
        for (Key key : keyList()) key.original().ifPresent(all::add);
        if (example.contains("%lookup")) all.add(lookups());
        return all;
    }

    private Original lookups() {
        return new Original(Placeholder.LOOKUP, size, false);
    }

    /// The keys in the order of the example.
    List<Key> keyList() {
        List<Placeholder> types = parse(example).placeholders().stream()
                .filter(Placeholder::isKey)
                .toList();
        List<Key> all = new ArrayList<>();
        String own = ":" + example.hashCode() + ":";
        boolean isSecond = false;
        for (int i = 0; i < types.size(); i++) {
            if (Rows.isAbsent(example, i, types.size())) {
                // A new name seldom has the slot of the old one.
                all.add(new Key((example.startsWith("RENAME") ? "b" : "{b}") + own + i, Optional.empty()));
                continue;
            }
            var original =
                    new Original(types.get(i) == Placeholder.KEY ? Placeholder.HASH : types.get(i), size, isSecond);
            String suffix = switch (keys) {
                case ORIGINAL -> "";
                case SHARED -> ":shared";
                case REFILLED, FRESH -> own + i;
            };
            all.add(new Key(original.key() + suffix, Optional.of(original)));
            isSecond = true;
        }
        return all;
    }

    private Argument argument(Key key) {
        return keys == Keys.FRESH ? new Argument.Derived(key.name(), 1, 0, UNBOUNDED) : literal(key.name());
    }

    private static Example parse(String line) {
        return new Example(List.of(line.split(" ", -1)));
    }

    /// Fills an example. The first key, member and number are the same in all parts of one request.
    private Request request(String line, int variant) {
        List<Argument> arguments = new ArrayList<>();
        List<Placeholder> seen = new ArrayList<>();
        for (String word : parse(line).words()) {
            Example one = parse(word);
            if (one.placeholders().isEmpty()) {
                arguments.add(literal(word));
                continue;
            }
            Placeholder placeholder = one.placeholders().getFirst();
            Placeholder kind = placeholder.isKey() ? Placeholder.KEY : placeholder;
            int index = Collections.frequency(seen, kind);
            seen.add(kind);
            String filled = one.filled(_ -> HOLE).getFirst();
            arguments.add(choose(line, placeholder, filled.substring(0, filled.indexOf(HOLE)), index, variant));
        }
        ExpectedReply expected = Rows.countsHits(line) ? ExpectedReply.POSITIVE_INTEGER : ExpectedReply.ANY;
        return new Request(commandOf(line), arguments, expected);
    }

    /// @param prefix the characters before the placeholder, such as `[`
    /// @param index 0 for the first placeholder of its kind in the line
    private Argument choose(String line, Placeholder placeholder, String prefix, int index, int variant) {
        if (placeholder.isKey()) return argument(keyList().get(index));
        int element = (int) ((variant * STRIDE + size / 2) % size);
        return switch (placeholder) {
            case MEMBER -> scattered(prefix + Originals.MEMBER, index, size);
            case ID -> scattered(Originals.NUMBER, index, size / 2);
            case NUMBER -> number(line, prefix, element);
            case VALUE -> value(line, index);
            case COUNT -> literal(prefix + COUNT);
            case SECONDS -> literal(TTL_SECONDS + variant);
            case MILLIS -> literal((TTL_SECONDS + variant) * 1_000);
            case UNIX_SECONDS -> literal(YEAR_2096_SECONDS + variant);
            case UNIX_MILLIS, NEW_ID -> literal((YEAR_2096_SECONDS + variant) * 1_000);
            case TIMEOUT, WAIT, DATABASE -> literal(1);
            case LONGITUDE -> literal(Originals.longitude(element, size));
            case LATITUDE -> literal(Originals.latitude(element, size));
            case GROUP -> literal(Originals.GROUP);
            case CONSUMER -> literal(Originals.CONSUMER);
            case DUMP -> literal(dump());
            case LOOKUP -> literal(lookups().key() + "*");
            case SCRIPT -> literal(Originals.SCRIPT);
            case READING_SCRIPT -> literal(Originals.READING_SCRIPT);
            case SHA -> literal(Script.hash(Originals.SCRIPT.getBytes(ISO_8859_1)));
            case READING_SHA -> literal(Script.hash(Originals.READING_SCRIPT.getBytes(ISO_8859_1)));
            case FUNCTION -> literal("appending");
            case READING_FUNCTION -> literal("reading");
            default -> throw new IllegalArgumentException("no value for " + placeholder + " in " + line);
        };
    }

    /// One of `count` elements, beginning in the middle. A further one of the same request is far from the first, so
    /// that a copy is refilled before any element is named twice.
    private static Argument scattered(String prefix, int index, int count) {
        return new Argument.Derived(prefix, STRIDE, count / 2 * (1 + index * STRIDE), count);
    }

    private Argument number(String line, String prefix, int element) {
        if (Rows.endsShortRange(line)) return literal(COUNT - 1);
        if (line.matches(".*%(zset|hash).*")) {
            // A write must not give a member the score that it has. So scores are shifted against members, or on a key
            // that is written again they repeat with another period.
            String digits = prefix + Originals.NUMBER;
            return keys == Keys.FRESH
                    ? new Argument.Derived(digits, STRIDE, size / 2 + 1, size)
                    : scattered(digits, 0, size - 1);
        }
        if (!line.contains("%string")) return literal(element);
        // The offset leaves room for a value, so that no string grows.
        return literal(element * (line.contains("BIT") ? 8L : 1L) * (Originals.BYTES_AN_ELEMENT - 1));
    }

    private Argument value(String line, int index) {
        if (line.startsWith("ONCE") && index == 0) return new Argument.Token();
        if (Rows.setsString(line)) return new Argument.Value(size * Originals.BYTES_AN_ELEMENT);
        return new Argument.Derived("v" + index, 1, 0, UNBOUNDED);
    }

    private String dump() {
        byte[] value = Originals.text(size, 1).getBytes(ISO_8859_1);
        DumpWriter writer = DumpWriter.string(value.length);
        writer.put(value);
        return new String(writer.end().toByteArray(), ISO_8859_1);
    }

    private static Argument literal(Object text) {
        return new Argument.Literal(text.toString());
    }

    private static Request plain(String line, Argument... more) {
        List<Argument> all = new ArrayList<>();
        for (String word : line.split(" ", -1)) all.add(literal(word));
        all.addAll(List.of(more));
        return new Request(commandOf(line), all, ExpectedReply.ANY);
    }

    /// Requests that are sent together, and count as one.
    private static Request chain(List<Request> parts) {
        Request first = parts.getFirst();
        if (parts.size() == 1) return first;
        return new Request(
                first.name(), first.arguments(), first.expected(), Optional.of(chain(parts.subList(1, parts.size()))));
    }
}
