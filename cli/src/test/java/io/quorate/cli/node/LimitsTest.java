package io.quorate.cli.node;

import static io.quorate.cli.node.SmallNodes.one;
import static io.quorate.cli.node.SmallNodes.words;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.node.SmallNodes.Trial;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Example;
import io.quorate.core.command.Example.Placeholder;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import io.quorate.server.config.MemoryPlan;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Requests at and just above the limits of `docs/reference/limits.md`, on the smallest nodes with each feature on.
///
/// At a limit a request works. Above it, the request is refused with the limit named. The nodes live, also after a
/// restart that replays their logs.
@Execution(ExecutionMode.SAME_THREAD)
class LimitsTest {
    private static final int MIB = 1 << 20;
    private static final MemoryPlan PLAN = new MemoryPlan(512L * MIB, 199L * MIB);

    /// The limits that are no bound on the size of a request, and the tests that try them.
    private static final Map<String, Set<String>> TRIED_ELSEWHERE = Map.of(
            "FanOutTest",
            Set.of("clients-bytes", "subscriber-bytes"),
            "the tests of server.net",
            Set.of(
                    "unanswered-requests",
                    "unanswered-bytes",
                    "output-pause-bytes",
                    "output-bytes",
                    "output-stall",
                    "overflow-bytes",
                    "input-stall",
                    "subscriber-lag-bytes",
                    "overload-wait",
                    "login-delay",
                    "login-timeout",
                    "address-bytes",
                    "address-connections",
                    "address-requests",
                    "user-bytes",
                    "user-connections",
                    "user-requests",
                    "users"));

    /// The prefixes of a table with a feed, a range table with a feed, and a salted table.
    private static final List<String> TABLES = List.of("feed:", "range:", "salt:");

    private static final AtomicInteger TOKENS = new AtomicInteger();

    @TempDir
    private Path folder;

    @Test
    void eachLimitOfTheSettingsIsTried() {
        List<String> tried = new ArrayList<>(bounds().keySet());
        TRIED_ELSEWHERE.values().forEach(names -> names.forEach(name -> tried.add("limits." + name)));
        assertThat(Keys.all().stream().map(Key::name).filter(name -> name.matches("limits\\..*|proto-.*")))
                .isSubsetOf(tried);
    }

    @Test
    @Tag("slow")
    void aSingleNodeKeepsItsLimitsOnKeysAndValues() throws Exception {
        try (var nodes = new SmallNodes(SmallNodes.Kind.SINGLE, folder)) {
            switchAllOn(nodes);
            for (String name : List.of("limits.key-bytes", "limits.arguments", "limits.inline-bytes"))
                withListeners(Objects.requireNonNull(bounds().get(name))).run(nodes);
            nodes.assertAlive();
        }
    }

    @TestFactory
    @Tag("faults")
    Stream<DynamicTest> noRequestAtALimitEndsANode() {
        Map<String, Trial> trials = new LinkedHashMap<>();
        bounds().forEach((name, trial) -> trials.put(name, withListeners(trial.andThen(SmallNodes::restart))));
        return SmallNodes.tests(folder, LimitsTest::switchAllOn, trials);
    }

    @TestFactory
    @Tag("faults")
    Stream<DynamicTest> noCommandEndsANodeWithTheLongestKeysAndValues() {
        Map<String, Trial> trials = new LinkedHashMap<>();
        for (Command command : new CommandTable(DataCommands.all(CommandLimits.of(MIB))).runnable()) {
            List<Example> examples = command.examples().stream()
                    .filter(example -> example.placeholders().stream().anyMatch(Placeholder::isKey))
                    .toList();
            if (!examples.isEmpty())
                trials.put("command " + command.name(), withListeners(nodes -> tryLongest(nodes, examples.getFirst())));
        }
        trials.put("command replay", SmallNodes::restart);
        return SmallNodes.tests(folder, LimitsTest::switchAllOn, trials);
    }

    // ---- Features ----

    private static void switchAllOn(SmallNodes nodes) throws IOException {
        nodes.call("TABLE", "CREATE", "feed", "changes=1h");
        nodes.call("TABLE", "CREATE", "range", "partition=range", "changes=1h");
        nodes.call("TABLE", "CREATE", "salt", "salt=4");
    }

    /// Runs a trial while clients of each node get keyspace events, invalidations, `MONITOR` lines and changes.
    private static Trial withListeners(Trial trial) {
        return nodes -> {
            nodes.call("CONFIG", "SET", "notify-keyspace-events", "KEA", "slowlog-log-slower-than", "0");
            List<?> now = (List<?>) Objects.requireNonNull(nodes.call("CHANGES", "feed", "NOW"));
            List<RespClient> listeners = new ArrayList<>();
            try {
                for (int node = 0; node < nodes.kind.nodeCount; node++) {
                    for (String lines : List.of(
                            "PSUBSCRIBE *",
                            "MONITOR",
                            "HELLO 3;CLIENT TRACKING ON BCAST",
                            "CHANGES feed " + now.getFirst() + " BLOCK 0")) {
                        RespClient listener = nodes.connect(node);
                        listeners.add(listener);
                        for (String line : lines.split(";", -1)) listener.send(one(line.split(" ", -1)));
                        Thread.startVirtualThread(() -> drain(listener));
                    }
                }
                trial.run(nodes);
            } finally {
                for (RespClient listener : listeners) listener.close();
            }
        };
    }

    private static void drain(RespClient listener) {
        try {
            listener.input().transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // The trial is over, or the listener has fallen too far behind.
        }
    }

    /// A write alone, under `ONCE`, or in a transaction with a key of another table.
    private static List<String[]> wrapped(int way, String... request) {
        return switch (way % 3) {
            case 0 -> one(request);
            case 1 -> one(words("ONCE token" + TOKENS.incrementAndGet(), request.length, i -> List.of(request[i])));
            default ->
                List.of(new String[] {"MULTI"}, request, new String[] {"INCR", "range:n"}, new String[] {"EXEC"});
        };
    }

    // ---- The limits ----

    private static Map<String, Trial> bounds() {
        Map<String, Trial> bounds = new LinkedHashMap<>();
        bounds.put("limits.key-bytes", nodes -> {
            int max = nodes.setting("limits.key-bytes");
            for (String table : TABLES) {
                for (int way = 0; way < 3; way++) works(nodes, way, wrapped(way, "INCR", padded(table, max)));
                if (!table.equals("salt:")) works(nodes, 1, one("EXPIRE", padded(table, max), "1000"));
                works(nodes, 1, one("GET", padded(table, max)));
                isRefused(nodes, "limits.key-bytes", one("SET", padded(table, max + 1), "1"));
            }
            String huge = padded("feed:", nodes.setting("proto-max-bulk-len"));
            for (String command : List.of("GET", "WATCH", "INCR", "ONCE token INCR"))
                isRefused(nodes, "limits.key-bytes", one(words(command, 1, _ -> List.of(huge))));
        });
        bounds.put("many longest keys", nodes -> {
            int max = nodes.setting("limits.key-bytes");
            int count = (int) (writeBytesMax(nodes) / max / 4) - 2; // a key, its event, and two rows of the index
            isRefused(nodes, "at most", one(words("MSET", count + 4, j -> List.of(padded("range:" + j, max), "v"))));
            for (int i = 0; i * count < 3_000; i++) {
                String prefix = "range:" + i + ":";
                nodes.call(words("MSET", count, j -> List.of(padded(prefix + j, max), "v")));
            }
            for (String line : List.of(
                    "SCAN 0 COUNT 10000", "KEYS *", "RANDOMKEY", "RANGE range - + LIMIT 10000", "CHANGES range OLDEST"))
                worksOrNamesALimit(nodes, 1, one(line.split(" ", -1)));
            int most = nodes.setting("limits.request-bytes") / max - 1;
            IntFunction<List<String>> key = j -> List.of(padded("range:" + j / count + ":" + j % count, max));
            worksOrNamesALimit(nodes, 1, one(words("DEL", most, key)));
        });
        bounds.put("many longest members", nodes -> {
            for (int i = 0; i < 100; i++)
                works(nodes, i, one("SADD", "feed:set", padded(i + ":", memberBytesMax(nodes))));
            for (int bytes : List.of(memberBytesMax(nodes) + 100_000, nodes.setting("proto-max-bulk-len"))) {
                isRefused(nodes, "at most", one("SADD", "feed:set", "m".repeat(bytes)));
                isRefused(nodes, "at most", one("HSET", "feed:hash", "m".repeat(bytes), "v"));
                isRefused(nodes, "at most", one("ZADD", "feed:zset", "1", "m".repeat(bytes)));
            }
            for (String line : List.of(
                    "SSCAN feed:set 0 COUNT 100",
                    "SMEMBERS feed:set",
                    "SRANDMEMBER feed:set 3",
                    "COPY feed:set feed:copy",
                    "DEL feed:set")) worksOrNamesALimit(nodes, 1, one(line.split(" ", -1)));
        });
        bounds.put("proto-max-bulk-len", nodes -> {
            int max = nodes.setting("proto-max-bulk-len");
            String value = "v".repeat(max);
            for (int way = 0; way < 3; way++) {
                for (String table : TABLES.subList(0, 2)) {
                    works(nodes, way, one("SET", table + "k", value, "EX", "1000"));
                    worksInOnePartition(nodes, way, wrapped(way, "SET", table + "k", value));
                    assertThat(value.equals(nodes.ask(way + 1, one("GET", table + "k"))))
                            .isTrue();
                }
                works(nodes, way, one("ECHO", value));
                works(nodes, way, one("PUBLISH", "news", value));
                works(nodes, way, one("PUBLISH", value, "news"));
            }
            isRefused(nodes, "proto-max-bulk-len", one("APPEND", "feed:k", "v"));
            endsConnection(nodes, "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + (max + 1) + "\r\n", "invalid bulk length");
        });
        bounds.put("limits.request-bytes", nodes -> {
            int third = nodes.setting("limits.request-bytes") / 3;
            String value = "v".repeat(third - 1_000);
            for (int way = 0; way < 3; way++) {
                List<String[]> write = wrapped(way, "MSET", "feed:{k}a", value, "feed:{k}b", value, "feed:{k}c", value);
                if (3L * third <= writeBytesMax(nodes)) works(nodes, way, write);
                else assertThat(errorOf(nodes.ask(way, write))).containsPattern("EXECABORT|at most \\d+ bytes");
            }
            String argument = "$" + third + "\r\n" + "v".repeat(third) + "\r\n";
            endsConnection(nodes, "*4\r\n$3\r\nDEL\r\n" + argument.repeat(2) + "$" + third + "\r\n", "request");
        });
        bounds.put("limits.arguments", nodes -> {
            int max = nodes.setting("limits.arguments");
            for (String command : List.of("MGET", "EXISTS", "DEL", "RPUSH list", "SADD feed:set")) {
                int count = max - command.split(" ", -1).length;
                worksOrNamesALimit(nodes, 1, one(words(command, count, i -> List.of("feed:" + i))));
            }
            endsConnection(nodes, "*" + (max + 1) + "\r\n", "invalid multibulk length");
        });
        bounds.put("limits.inline-bytes", nodes -> {
            int max = nodes.setting("limits.inline-bytes");
            assertThat(nodes.firstLine(padded("EXISTS ", max - 2) + "\r\n")).isEqualTo(":0");
            endsConnection(nodes, padded("EXISTS ", max + 2), "too big inline request");
        });
        bounds.put("bytes read", nodes -> {
            long max = nodes.kind == SmallNodes.Kind.SINGLE ? PLAN.readBytesMax() : PLAN.clusterReadBytesMax();
            int count = (int) (max / MIB);
            for (int i = 0; i < count + 3; i++) nodes.call("SET", "feed:" + i, "v".repeat(MIB - 1_000));
            for (int node = 0; node < 3; node++)
                works(nodes, node, one(words("MGET", count, i -> List.of("feed:" + i))));
            isRefused(nodes, "at most", one(words("MGET", count + 3, i -> List.of("feed:" + i))));
        });
        bounds.put("bytes written", nodes -> {
            int count = (int) (writeBytesMax(nodes) / MIB);
            IntFunction<String[]> write = i -> new String[] {"BITOP", "NOT", "feed:{k}" + i, "feed:{k}"};
            for (int node = 0; node < 3; node++) {
                nodes.call("SET", "feed:{k}", "v".repeat(MIB - 10_000));
                works(nodes, node, transaction(count - 2, write));
            }
            isRefused(nodes, "at most", transaction(count + 2, write));
        });
        bounds.put("rows written", nodes -> {
            int count = (int) (writeBytesMax(nodes) / 170 / 2); // a key and its event
            for (int way = 0; way < 3; way++)
                worksInOnePartition(
                        nodes, way, wrapped(way, words("MSET", count - 1_000, i -> List.of("feed:" + i, "v"))));
        });
        bounds.put("bytes queued", nodes -> {
            int count = (int) (writeBytesMax(nodes) / MIB);
            String value = "v".repeat(MIB - 10_000);
            for (int node = 0; node < 3; node++)
                works(nodes, node, transaction(count - 1, i -> new String[] {"SET", "feed:{k}" + i, value}));
            int tooMany = Math.max(count, 16) + 3; // the queue may always have 16 MiB
            isRefused(nodes, "EXECABORT", transaction(tooMany, _ -> new String[] {"SET", "feed:k", value}));
        });
        bounds.put("a reply under ONCE", nodes -> {
            for (int i = 0; i < 2; i++) nodes.call("RPUSH", "feed:list", "v".repeat(4 * MIB - 1_000));
            works(nodes, 1, wrapped(1, "LPOP", "feed:list", "2"));
            for (int i = 0; i < 2; i++) nodes.call("RPUSH", "feed:list", "v".repeat(4 * MIB + 1));
            isRefused(nodes, "8 MiB", wrapped(1, "LPOP", "feed:list", "2"));
        });
        bounds.put("names", nodes -> {
            int huge = nodes.setting("proto-max-bulk-len");
            Map<String, Integer> longest = Map.of(
                    "ONCE % INCR feed:n", 256,
                    "LOCK % 1", 1_024,
                    "CLIENT SETNAME %", 1_024,
                    "CLIENT SETINFO LIB-NAME %", 1_024,
                    "ACL SETUSER %", 256,
                    "TABLE CREATE %", 64,
                    "TABLE SPLIT range range:%", 4_096 - "range:".length(),
                    "XADD feed:s IDMP p % * f v", 512);
            for (Map.Entry<String, Integer> each : longest.entrySet()) {
                if (each.getKey().contains("SPLIT") && nodes.kind == SmallNodes.Kind.SINGLE) continue;
                IntFunction<List<String[]>> of = bytes ->
                        one(each.getKey().replace("%", "n".repeat(bytes)).split(" ", -1));
                works(nodes, 1, of.apply(each.getValue()));
                isRefused(nodes, "ERR", of.apply(each.getValue() + 1));
                isRefused(nodes, "ERR", of.apply(huge - 100));
            }
        });
        return bounds;
    }

    private static long writeBytesMax(SmallNodes nodes) throws IOException {
        return nodes.kind == SmallNodes.Kind.SINGLE
                ? PLAN.writeBytesMax()
                : PLAN.clusterWriteBytesMax(nodes.setting("proto-max-bulk-len"));
    }

    private static int memberBytesMax(SmallNodes nodes) throws IOException {
        return (int) Math.max(MIB, writeBytesMax(nodes) / 16);
    }

    /// Checks that a large write works. In a cluster it may become a transaction, whose limit is lower.
    private static void worksInOnePartition(SmallNodes nodes, int node, List<String[]> requests) throws IOException {
        String error = errorOf(nodes.ask(node, requests));
        assertThat(error)
                .as(nameOf(requests))
                .matches(nodes.kind == SmallNodes.Kind.SINGLE ? "" : "|CROSSSLOT .* \\d+ bytes.*");
    }

    private static List<String[]> transaction(int count, IntFunction<String[]> each) {
        List<String[]> requests = new ArrayList<>(one("MULTI"));
        for (int i = 0; i < count; i++) requests.add(each.apply(i));
        requests.addAll(one("EXEC"));
        return requests;
    }

    private static String padded(String beginning, int length) {
        return beginning + "x".repeat(length - beginning.length());
    }

    // ---- Each command ----

    /// Sends a request with the longest keys, values and members.
    private static void tryLongest(SmallNodes nodes, Example example) throws IOException {
        int number = TOKENS.incrementAndGet();
        String table = TABLES.get(number % 2);
        int keyBytes = nodes.setting("limits.key-bytes");
        String longest = "v".repeat(nodes.setting("proto-max-bulk-len"));
        List<String[]> fills = new ArrayList<>();
        String member = "m".repeat(memberBytesMax(nodes));
        List<String> unused = new ArrayList<>(List.of(longest));
        List<String> request = example.filled(placeholder -> {
            if (placeholder.isKey()) {
                String key = padded(table + TOKENS.incrementAndGet(), keyBytes);
                fills.add(filling(placeholder, key, longest, member));
                return key;
            }
            return switch (placeholder) {
                case MEMBER -> member;
                case VALUE -> unused.isEmpty() ? "small" : unused.removeFirst();
                case SECONDS, MILLIS -> "1000000";
                case UNIX_SECONDS -> "4000000000";
                case UNIX_MILLIS -> "4000000000000";
                case ID -> "1-1";
                case NEW_ID -> "2-1";
                default -> "1";
            };
        });
        if (request.stream().anyMatch(word -> word.length() > longest.length()))
            request.replaceAll(word -> word.substring(0, Math.min(word.length(), longest.length())));
        for (String[] fill : fills) worksOrNamesALimit(nodes, 0, one(fill));
        Object reply = nodes.ask(number, wrapped(number / 2, request.toArray(String[]::new)));
        assertThat(errorOf(reply)).doesNotContain("internal error");
        assertThat(SmallNodes.isPassing(reply)).as(errorOf(reply)).isFalse();
    }

    private static String[] filling(Placeholder type, String key, String longest, String member) {
        return switch (type) {
            case COUNTER -> new String[] {"SET", key, "1"};
            case HLL -> new String[] {"PFADD", key, longest};
            case LIST -> new String[] {"RPUSH", key, longest, "small"};
            case SET -> new String[] {"SADD", key, member, "small"};
            case HASH -> new String[] {"HSET", key, member, "1", "small", longest};
            case ZSET, LEX -> new String[] {"ZADD", key, "0", member, "0", "small"};
            case GEO -> new String[] {"GEOADD", key, "1", "1", member, "1", "1", "small"};
            case STREAM -> new String[] {"XADD", key, "1-1", "f", longest};
            default -> new String[] {"SET", key, longest, "EX", "1000"};
        };
    }

    // ---- Outcomes ----

    private static String errorOf(@Nullable Object reply) {
        if (reply instanceof List<?> replies)
            return replies.stream()
                    .filter(RespClient.Refused.class::isInstance)
                    .map(LimitsTest::errorOf)
                    .findFirst()
                    .orElse("");
        return reply instanceof RespClient.Refused(String message) ? message : "";
    }

    private static String nameOf(List<String[]> requests) {
        return requests.getFirst()[0];
    }

    private static void works(SmallNodes nodes, int node, List<String[]> requests) throws IOException {
        assertThat(errorOf(nodes.ask(node, requests))).as(nameOf(requests)).isEmpty();
    }

    private static void worksOrNamesALimit(SmallNodes nodes, int node, List<String[]> requests) throws IOException {
        assertThat(errorOf(nodes.ask(node, requests))).as(nameOf(requests)).matches("|.* \\d+ bytes.*");
    }

    private static void isRefused(SmallNodes nodes, String words, List<String[]> requests) throws IOException {
        for (int node = 0; node < nodes.kind.nodeCount; node++) {
            assertThat(errorOf(nodes.ask(node, requests)))
                    .as(nameOf(requests))
                    .contains(words)
                    .hasSizeLessThan(1_000);
        }
    }

    private static void endsConnection(SmallNodes nodes, String bytes, String words) throws IOException {
        assertThat(nodes.firstLine(bytes)).startsWith("-ERR Protocol error").contains(words);
    }
}
