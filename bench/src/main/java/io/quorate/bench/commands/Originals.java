package io.quorate.bench.commands;

import io.quorate.core.command.Example.Placeholder;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// The values in one store that rows read or copy. Each is written when a row first needs it.
final class Originals {
    /// The elements of a small collection.
    static final int SMALL = 20;

    /// A string has so many bytes for each element of a collection: 100 if small, a million beside 200,000 elements.
    static final int BYTES_AN_ELEMENT = 5;

    /// Element `i` is this prefix and `i` in twelve digits.
    static final String MEMBER = "m";

    /// The prefix of scores and IDs, because an integer must not begin with 0.
    static final String NUMBER = "1";

    static final String COUNTER = "1000000";
    static final String GROUP = "group";
    static final String CONSUMER = "consumer";
    static final String SCRIPT = "return redis.call('APPEND', KEYS[1], ARGV[1])";
    static final String READING_SCRIPT = "return redis.call('GET', KEYS[1])";
    private static final String LIBRARY = """
            #!lua name=bench
            local function reading(keys) return redis.call('GET', keys[1]) end
            redis.register_function('appending', function(keys, args) return redis.call('APPEND', keys[1], args[1]) end)
            """;

    /// The last line of the library, in the syntax of Redis and in that of Kvrocks.
    private static final String READING =
            "redis.register_function{function_name='reading', callback=reading, flags={'no-writes'}}";

    private static final String READING_IN_KVROCKS = "redis.register_function('reading', reading, {'no-writes'})";

    /// Places lie on a square grid. At this distance, about 100 of them are within the 50 km of the examples.
    private static final double GRID_DEGREES = 0.08;

    /// Elements in one request or transaction.
    private static final int CHUNK = 1_000;

    private static final int ANSWER_MILLIS = 600_000;

    /// One value.
    ///
    /// @param isSecond true for a further collection of a request. Beside a large one it has every 200th element;
    ///     beside a small one, every second element and as many others
    record Original(Placeholder type, int size, boolean isSecond) {
        /// The hash tag keeps the keys of a request in one partition.
        String key() {
            return "{b}" + size + ":" + type + (isSecond ? ":2" : ":1");
        }

        private List<Integer> elements() {
            int count = isSecond ? Math.max(SMALL, size / 200) : size;
            int step = isSecond ? Math.max(2, size / count) : 1;
            return IntStream.range(0, count).mapToObj(i -> i * step).toList();
        }
    }

    private final List<InetSocketAddress> servers;
    private final Set<Original> written = new HashSet<>();

    /// @param servers the nodes of the store
    Originals(List<InetSocketAddress> servers) throws IOException {
        this.servers = List.copyOf(servers);
        try (RespClient client = client()) {
            client.call("SCRIPT", "LOAD", SCRIPT);
            client.call("SCRIPT", "LOAD", READING_SCRIPT);
            if (client.ask("FUNCTION", "LOAD", "REPLACE", LIBRARY + READING) instanceof RespClient.Refused)
                client.call("FUNCTION", "LOAD", "REPLACE", LIBRARY + READING_IN_KVROCKS);
        }
    }

    List<InetSocketAddress> servers() {
        return servers;
    }

    RespClient client() throws IOException {
        return new RespClient(servers.getFirst(), ANSWER_MILLIS);
    }

    void write(Original original) throws IOException {
        if (!written.add(original)) return;
        String key = original.key();
        int size = original.size();
        List<Integer> all = original.elements();
        try (RespClient client = client()) {
            switch (original.type()) {
                case STRING -> client.call("SET", key, text(size, original.isSecond() ? 2 : 1));
                case COUNTER -> client.call("SET", key, COUNTER);
                case HLL -> add(client, "PFADD " + key, all, Originals::member);
                case LIST -> add(client, "RPUSH " + key, all, Originals::member);
                case SET -> add(client, "SADD " + key, all, Originals::member);
                case HASH -> add(client, "HSET " + key, all, i -> member(i) + " " + i);
                case ZSET -> add(client, "ZADD " + key, all, i -> number(i) + " " + member(i));
                case LEX -> add(client, "ZADD " + key, all, i -> "0 " + member(i));
                case GEO ->
                    add(
                            client,
                            "GEOADD " + key,
                            all,
                            i -> longitude(i, size) + " " + latitude(i, size) + " " + member(i));
                case LOOKUP -> add(client, "MSET", all, i -> key + member(i) + " " + i);
                case STREAM -> addEntries(client, key, all);
                default -> throw new IllegalArgumentException(original.type() + " has no values");
            }
        }
    }

    private static void add(RespClient client, String head, List<Integer> elements, IntFunction<String> words)
            throws IOException {
        for (List<Integer> chunk : chunks(elements)) {
            var line = new StringBuilder(head);
            for (int element : chunk) line.append(' ').append(words.apply(element));
            client.call(line.toString().split(" ", -1));
        }
    }

    /// Writes a stream whose first half is pending in its group. Transactions spare Kvrocks a sync for each entry.
    private static void addEntries(RespClient client, String key, List<Integer> elements) throws IOException {
        for (List<Integer> chunk : chunks(elements)) {
            List<String[]> requests = new ArrayList<>();
            requests.add(new String[] {"MULTI"});
            for (int i : chunk) requests.add(new String[] {"XADD", key, number(i) + "-0", "field", member(i)});
            client.send(requests);
            for (int i = 0; i < requests.size(); i++) client.receive();
            client.call("EXEC");
        }
        client.call("XGROUP", "CREATE", key, GROUP, "0");
        for (List<Integer> chunk : chunks(elements.subList(0, elements.size() / 2)))
            client.call("XREADGROUP", "GROUP", GROUP, CONSUMER, "COUNT", "" + chunk.size(), "STREAMS", key, ">");
    }

    private static List<List<Integer>> chunks(List<Integer> all) {
        return all.stream().gather(Gatherers.windowFixed(CHUNK)).toList();
    }

    /// Random letters, for a string of a size.
    static String text(int size, long seed) {
        var text = new StringBuilder();
        new SplittableRandom(seed)
                .ints((long) size * BYTES_AN_ELEMENT, 'a', 'z' + 1)
                .forEach(text::appendCodePoint);
        return text.toString();
    }

    private static String member(int element) {
        return MEMBER + number(element).substring(NUMBER.length());
    }

    private static String number(int element) {
        return Long.toString(1_000_000_000_000L + element);
    }

    static String longitude(int element, int size) {
        return degrees(element % side(size), size);
    }

    static String latitude(int element, int size) {
        return degrees(element / side(size), size);
    }

    private static String degrees(int line, int size) {
        return Float.toString((float) ((line - side(size) / 2.0) * GRID_DEGREES));
    }

    private static int side(int size) {
        return (int) Math.ceil(Math.sqrt(size));
    }
}
