package io.quorate.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests through every node of a cluster, for keys of many partitions, so that each node forwards to every other
/// one, with replies of every form.
final class Mixture {
    private static final int KEYS = 16;
    private static final String REFUSED = "refused: ";

    /// `K` stands for the key, and `L` for another key in its slot.
    private static final List<List<String>> STEPS = List.of(
            List.of("DEL K L", "*"),
            List.of("SET K text", "OK"),
            List.of("GET K", "text"),
            List.of("GET L", "null"),
            List.of("APPEND K 2", "5"),
            List.of("HGET K f", REFUSED + "WRONGTYPE"),
            List.of("INCR K", REFUSED + "ERR"),
            List.of("SET K v GET EX 1000", "text2"),
            List.of("PERSIST K", "1"),
            List.of("DEL K", "1"),
            List.of("HSET K f 1 g 2", "2"),
            List.of("HGETALL K", "[f, 1, g, 2]"),
            List.of("HINCRBYFLOAT K f 0.5", "1.5"),
            List.of("RENAME K L", "OK"),
            List.of("HMGET L f none", "[1.5, null]"),
            List.of("SADD K a", "1"),
            List.of("SMEMBERS K", "[a]"),
            List.of("SISMEMBER K b", "0"),
            List.of("DEL K L", "2"),
            List.of("ZADD K 1.5 a 2.5 b", "2"),
            List.of("ZRANGE K 0 -1 WITHSCORES", "[a, 1.5, b, 2.5]"),
            List.of("ZSCORE K b", "2.5"),
            List.of("ZPOPMIN K", "[a, 1.5]"),
            List.of("RPUSH L x y z", "3"),
            List.of("LMPOP 1 L LEFT COUNT 2", "[L, [x, y]]"),
            List.of("LPOP L", "z"),
            List.of("SORT K", REFUSED + "ERR"),
            List.of("EXISTS K L", "1"),
            List.of("TYPE K", "zset"),
            List.of("MULTI", "OK"),
            List.of("SET K 1", "QUEUED"),
            List.of("INCR K", "QUEUED"),
            List.of("HGET K f", "QUEUED"),
            List.of("EXEC", "[OK, 2, " + REFUSED + "WRONGTYPE]"));

    /// The steps before `EXEC` of a transaction that watches its key.
    private static final List<List<String>> WATCHED =
            List.of(List.of("WATCH K", "OK"), List.of("MULTI", "OK"), List.of("GET K", "QUEUED"));

    /// Most leader changes of one partition while a transaction is tried; there are one or two in practice.
    private static final int TRIES_MAX = 10;

    private final ClusterProcesses cluster;

    Mixture(ClusterProcesses cluster) {
        this.cluster = cluster;
    }

    /// Sends the requests to every node, and checks the replies.
    ///
    /// @param when description of the moment, for messages
    void check(String when) throws IOException {
        for (int node = 0; node < cluster.size(); node++) {
            if (!cluster.isLaunched(node)) continue; // the node was replaced
            try (var client = new RespClient(cluster.port(node))) {
                for (int number = 0; number < KEYS; number++) check(client, when + ", " + node, "{m" + number + "}");
                List<String> all = new ArrayList<>(List.of("MGET"));
                for (int number = 0; number < KEYS; number++) all.add("{m" + number + "}k");
                assertThat(print(client.ask(all.toArray(String[]::new)), "", ""))
                        .as("%s, through node %s", when, node)
                        .isEqualTo(Arrays.toString(new int[KEYS]).replace('0', '2'));
            }
        }
    }

    /// Uses the services that make the cluster one server, from each node to the next. Each service has a kind of
    /// messages, on whose number the releases must agree. The first release has none of these services.
    void checkServices(String when) throws IOException {
        for (int node = 0; node < cluster.size(); node++) {
            try (var here = new RespClient(cluster.port(node));
                    var there = new RespClient(cluster.port((node + 1) % cluster.size()))) {
                String text = when + ", through " + node;
                String script = (String) Lister.ask(here, "SCRIPT", "LOAD", "return '" + text + "'");
                assertThat(Lister.ask(there, "EVALSHA", script, "0")).isEqualTo(text);

                String id = Lister.ask(there, "CLIENT", "ID").toString();
                assertThat(Lister.ask(here, "CLIENT", "UNBLOCK", id)).as(text).isEqualTo(0L);

                Lister.ask(there, "SUBSCRIBE", "news");
                Lister.ask(here, "PUBLISH", "news", text);
                assertThat(there.receive()).isEqualTo(List.of("message", "news", text));
            }
        }
    }

    /// Splits a new range table through each node, and then writes and reads over all its ranges.
    void checkMoves(String table) throws IOException {
        for (int node = 0; node < cluster.size(); node++) {
            try (var client = new RespClient(cluster.port(node))) {
                if (node == 0) Lister.ask(client, "TABLE", "CREATE", table, "partition=range");
                List<String> keys = List.of(table + ":0", table + ":1", table + ":2", table + ":3");
                String value = "through " + node;
                var write = new ArrayList<>(List.of("MSET"));
                for (String key : keys) write.addAll(List.of(key, value));
                Lister.ask(client, write.toArray(String[]::new));
                Lister.ask(client, "TABLE", "SPLIT", table, keys.get(node + 1));

                var read = new ArrayList<>(List.of("EVAL", "return redis.call('MGET', unpack(KEYS))", "4"));
                read.addAll(keys);
                assertThat(Lister.ask(client, read.toArray(String[]::new))).isEqualTo(Collections.nCopies(4, value));
                assertThat((List<?>) Lister.ask(client, "TABLE", "PARTITIONS", table))
                        .hasSize(node + 2);
            }
        }
    }

    private static void check(RespClient client, String when, String tag) throws IOException {
        for (List<String> step : STEPS) check(client, when, tag, step);
        checkWatched(client, when, tag);
    }

    /// A change of leader may end a `WATCH`, as a write of another client does. The client then starts again.
    private static void checkWatched(RespClient client, String when, String tag) throws IOException {
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            for (List<String> step : WATCHED) check(client, when, tag, step);
            Object answer = client.ask("EXEC");
            if (answer == null || answer.equals(List.of())) continue;
            assertThat(answer).as("%s: EXEC of the watched %s", when, tag).isEqualTo(List.of("2"));
            return;
        }
        throw new AssertionError(when + ": the watch of " + tag + " ended " + TRIES_MAX + " times");
    }

    private static void check(RespClient client, String when, String tag, List<String> step) throws IOException {
        String key = tag + "k";
        String other = tag + "l";
        String[] request = step.getFirst().split(" ");
        for (int i = 1; i < request.length; i++) {
            if (request[i].equals("K")) request[i] = key;
            else if (request[i].equals("L")) request[i] = other;
        }
        Object answer = client.ask(request);
        if (step.getLast().equals("*")) return;
        assertThat(print(answer, key, other))
                .as("%s: %s of %s got %s", when, step.getFirst(), tag, answer)
                .isEqualTo(step.getLast());
    }

    /// The printed reply; only the first word of an error.
    private static String print(@Nullable Object answer, String key, String other) {
        return switch (answer) {
            case null -> "null";
            case RespClient.Refused(String message) -> REFUSED + message.split(" ", 2)[0];
            case List<?> elements ->
                elements.stream().map(each -> print(each, key, other)).toList().toString();
            case String text when text.equals(key) -> "K";
            case String text when text.equals(other) -> "L";
            default -> answer.toString();
        };
    }
}
