package io.quorate.verify.feed;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Draws writes to some keys of a table, and checks its feed:
///
/// - Stamps never fall, those of one key rise, and none is at or below a time that was called complete.
/// - Each addition to a counter has one event.
/// - The accounts of a bank have the sum 0 at each complete time, once the first scan is replayed.
/// - When the writes have stopped, the mirror equals the table, apart from keys that are only reported as changed.
///
/// Writes may be drawn on any thread. The other methods are for one.
public final class FeedCheck {
    /// Sends requests that change nothing.
    public interface Table<E extends Exception> {
        /// @param request has blanks between its words
        /// @return the reply as RESP2 has it: lists, texts and numbers
        @Nullable
        Object ask(long database, String request) throws E;
    }

    /// The caller's source of chance.
    public interface Dice {
        /// A number from `first` up to, but not including, `end`.
        int between(int first, int end);

        default int any() {
            return between(Integer.MIN_VALUE, Integer.MAX_VALUE);
        }
    }

    /// A promise of the feed is broken.
    public static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1;

        Violation(String what) {
            super(what);
        }
    }

    /// A time that is not known yet.
    private static final String END = Long.MAX_VALUE + "-0";

    private static final int ACCOUNTS = 8;
    private static final int COUNTERS = 4;
    private static final int VALUES = 12;

    /// More elements than lie in a key's own row.
    private static final int MANY = 140;

    private static final List<String> TYPES = List.of("string", "hash", "set", "zset", "list", "stream");

    private final String table;
    private final List<Long> databases;
    private final Mirror mirror;
    private final Map<Mirror.Name, String> stamps = new LinkedHashMap<>();
    private final SortedMap<String, Long> kinds = new TreeMap<>();
    private String cursor = "";
    private String complete = "0-0";
    private String lastStamp = "0-0";

    /// The time from which on the mirror has the accounts of the table; empty before the scan.
    private String scanned = "";

    private long sumCount;

    /// @param databases those with keys. The bank and the counters are in the first
    /// @param slots finds the hash slot of a key
    public FeedCheck(String table, List<Long> databases, ToIntFunction<String> slots) {
        this.table = table;
        this.databases = databases;
        mirror = new Mirror(slots);
    }

    // ---- Writes ----

    public String account(int number) {
        return table + ":" + Math.floorMod(number, ACCOUNTS) + "1account";
    }

    public String counter(int number) {
        return table + ":" + 2 * Math.floorMod(number, COUNTERS) + "2counter";
    }

    /// Some have hash tags, which decide whether they are gathered.
    private String value(int number) {
        return table + ":" + number % 10 + (number % 4 < 2 ? "{" + number % TYPES.size() + "}" : "") + "value" + number;
    }

    /// All keys that are written, in any database.
    public List<String> keys() {
        return Stream.of(
                        IntStream.range(0, ACCOUNTS).mapToObj(this::account),
                        IntStream.range(0, COUNTERS).mapToObj(this::counter),
                        IntStream.range(0, VALUES).mapToObj(this::value))
                .flatMap(some -> some)
                .toList();
    }

    /// A pipeline for the first database. It may fail, or be sent twice.
    public List<String> write(Dice random) {
        int amount = random.between(1, 100);
        return switch (random.between(0, 4)) {
            case 0 ->
                List.of(
                        "MULTI",
                        "DECRBY " + account(random.any()) + " " + amount,
                        "INCRBY " + account(random.any()) + " " + amount,
                        "INCR " + counter(random.any()),
                        "EXEC");
            case 1 ->
                IntStream.range(0, random.between(1, 12))
                        .mapToObj(_ -> "INCR " + counter(random.any()))
                        .toList();
            default -> List.of(change(random));
        };
    }

    /// A change of a value, for any database.
    public String change(Dice random) {
        int number = random.between(0, VALUES);
        String key = value(number);
        int count = random.between(0, 8) == 0 ? MANY : random.between(1, 4);
        int first = random.between(0, MANY);
        boolean adds = random.between(0, 3) > 0;
        int mark = random.between(0, 1_000);
        IntFunction<String> name = i -> " e" + (first + i);
        Function<IntFunction<String>, String> each =
                part -> IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
        int choice = random.between(0, 30);
        if (choice == 0) return "DEL " + key;
        if (choice == 1) return "PEXPIRE " + key + " " + (adds ? 100_000_000_000L : random.between(1, 200));
        if (choice == 2) return "COPY " + key + " " + value((number + TYPES.size()) % VALUES) + " REPLACE";
        return switch (TYPES.get(number % TYPES.size())) {
            case "hash" ->
                adds ? "HSET " + key + each.apply(i -> name.apply(i) + " " + mark) : "HDEL " + key + each.apply(name);
            case "set" -> (adds ? "SADD " : "SREM ") + key + each.apply(name);
            case "zset" ->
                adds
                        ? "ZADD " + key + each.apply(i -> " " + (mark + i) + name.apply(i))
                        : "ZREM " + key + each.apply(name);
            case "list" -> adds ? "RPUSH " + key + each.apply(name) : "LTRIM " + key + " -" + (first + 1) + " -1";
            case "stream" -> adds ? "XADD " + key + " * mark " + mark : "XTRIM " + key + " MAXLEN " + first % 8;
            default -> adds ? "SET " + key + " " + mark : "APPEND " + key + " +";
        };
    }

    // ---- Reads ----

    /// True once [#scan] has ended.
    public boolean hasScanned() {
        return !scanned.isEmpty();
    }

    /// Takes a cursor, and then reads the keys while the writes go on.
    public <E extends Exception> void scan(Table<E> reader) throws E {
        List<?> now = Mirror.list(reader.ask(0, "CHANGES " + table + " NOW"));
        for (Mirror.Name name : names()) mirror.set(name, read(reader, name));
        cursor = String.valueOf(now.getFirst());
        complete = String.valueOf(now.get(1));
        scanned = END;
    }

    /// In place of [#scan], for a table that has had its feed since it was empty.
    public void beginEmpty() {
        cursor = "OLDEST";
        scanned = complete;
    }

    private List<Mirror.Name> names() {
        return databases.stream()
                .flatMap(database -> keys().stream().map(key -> new Mirror.Name(database, key)))
                .toList();
    }

    private static <E extends Exception> Mirror.@Nullable Value read(Table<E> reader, Mirror.Name name) throws E {
        String type = String.valueOf(reader.ask(name.database(), "TYPE " + name.key()));
        if (type.equals("none")) return null;
        Object value = reader.ask(
                name.database(),
                switch (type) {
                    case "hash" -> "HGETALL " + name.key();
                    case "set" -> "SMEMBERS " + name.key();
                    case "zset" -> "ZRANGE " + name.key() + " 0 -1 WITHSCORES";
                    case "list" -> "LRANGE " + name.key() + " 0 -1";
                    case "stream" -> "XRANGE " + name.key() + " - +";
                    default -> "GET " + name.key();
                });
        long deadline = reader.ask(name.database(), "PEXPIRETIME " + name.key()) instanceof Long millis ? millis : -1;
        return new Mirror.Value(type, deadline, Mirror.elements(type, value));
    }

    /// The request for the next events, to which options may be added.
    public String request() {
        return "CHANGES " + table + " " + cursor;
    }

    /// Takes the reply to the last [#request].
    ///
    /// @return the number of events
    /// @throws Violation if they break a promise
    public int take(@Nullable Object reply) {
        List<?> parts = Mirror.list(reply);
        if (parts.size() != 3) throw new Violation("CHANGES has answered " + reply);
        String reached = String.valueOf(parts.get(1));
        if (Mirror.compare(reached, complete) < 0)
            throw new Violation("the complete time has fallen from " + complete + " to " + reached);
        for (Object each : Mirror.list(parts.getLast())) {
            Map<String, @Nullable Object> event = new LinkedHashMap<>();
            List<?> fields = Mirror.list(each);
            for (int i = 0; i < fields.size(); i += 2) event.put(String.valueOf(fields.get(i)), fields.get(i + 1));
            take(event);
        }
        cursor = String.valueOf(parts.getFirst());
        complete = reached;
        if (scanned.equals(END) && isScanReplayed()) scanned = lastStamp;
        if (Mirror.compare(lastStamp, complete) <= 0) checkSum(complete);
        return Mirror.list(parts.getLast()).size();
    }

    private void take(Map<String, @Nullable Object> event) {
        String stamp = String.valueOf(event.get("stamp"));
        if (Mirror.compare(stamp, complete) <= 0 || Mirror.compare(stamp, lastStamp) < 0)
            throw new Violation(event + " follows the stamp " + lastStamp + ", and the complete time " + complete);
        if (!stamp.equals(lastStamp)) checkSum(lastStamp);
        lastStamp = stamp;
        kinds.merge(String.valueOf(event.get("kind")), 1L, Long::sum);
        Mirror.Name name = Mirror.nameOf(event);
        String before = event.get("key") == null ? null : stamps.put(name, stamp);
        if (stamp.equals(before)) throw new Violation(name + " has two events with the stamp " + stamp);
        long number = numberOf(name);
        mirror.apply(event);
        if (name.key().endsWith("counter") && (before != null || scanned.equals("0-0")) && numberOf(name) != number + 1)
            throw new Violation(name + " was " + number + ", and its next event is " + event);
    }

    private long numberOf(Mirror.Name name) {
        Mirror.Value value = name.key().contains("value") ? null : mirror.get(name);
        return value == null ? 0 : Long.parseLong(value.elements().getOrDefault("", "0"));
    }

    /// True once each account has had an event, and so has its value of that time instead of the scan's.
    private boolean isScanReplayed() {
        return IntStream.range(0, ACCOUNTS)
                .allMatch(i -> stamps.containsKey(new Mirror.Name(databases.getFirst(), account(i))));
    }

    private void checkSum(String time) {
        if (Mirror.compare(time, scanned) < 0) return;
        sumCount++;
        long sum = IntStream.range(0, ACCOUNTS)
                .mapToLong(i -> numberOf(new Mirror.Name(databases.getFirst(), account(i))))
                .sum();
        if (sum != 0) throw new Violation("the accounts have the sum " + sum + " at " + time);
    }

    /// Follows the feed to its end, and compares the mirror with the table, whose writes must have stopped.
    ///
    /// @throws Violation if they differ
    public <E extends Exception> void compare(Table<E> reader) throws E {
        // A read may find a key expired, and a write without a reply may come late.
        Map<Mirror.Name, Mirror.@Nullable Value> values = new LinkedHashMap<>();
        do {
            for (Mirror.Name name : names()) values.put(name, read(reader, name));
        } while (follow(reader) > 0);
        values.forEach((name, value) -> {
            if (mirror.isChanged(name)) mirror.set(name, value);
            if (!Objects.equals(value, mirror.get(name)))
                throw new Violation(name + " is " + value + ", but its events give " + mirror.get(name));
        });
    }

    private <E extends Exception> long follow(Table<E> reader) throws E {
        long count = 0;
        for (int more; (more = take(reader.ask(0, request()))) > 0; ) count += more;
        return count;
    }

    /// The number of events of each kind so far.
    public SortedMap<String, Long> kinds() {
        return Collections.unmodifiableSortedMap(kinds);
    }

    /// A sentence about what was checked.
    public String summary() {
        return kinds.values().stream().mapToLong(Long::longValue).sum() + " events in order, the bank's sum exact at "
                + sumCount + " complete times, and the mirror equal to the table";
    }
}
