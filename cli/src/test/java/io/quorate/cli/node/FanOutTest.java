package io.quorate.cli.node;

import static io.quorate.cli.node.SmallNodes.one;
import static io.quorate.cli.node.SmallNodes.words;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.node.SmallNodes.Trial;
import io.quorate.server.client.RespClient;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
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

/// Many clients together ask the smallest nodes for several times their heap. All send first; then one thread reads
/// the replies, so most clients read nothing for a long time.
@Execution(ExecutionMode.SAME_THREAD)
class FanOutTest {
    private static final int MIB = 1 << 20;
    private static final String KILOBYTE = "v".repeat(1_000);

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void readersOfAFeedGetOneLargeWriteInTurn() throws Exception {
        try (var nodes = new SmallNodes(SmallNodes.Kind.SINGLE, folder)) {
            waitingForChanges(nodes, 500);
            nodes.assertAlive();
        }
    }

    @TestFactory
    @Tag("faults")
    Stream<DynamicTest> noCrowdEndsANode() {
        return SmallNodes.tests(folder, _ -> {}, trials());
    }

    private static Map<String, Trial> trials() {
        Map<String, Trial> trials = new LinkedHashMap<>();
        trials.put("CHANGES BLOCK", nodes -> waitingForChanges(nodes, 2_000));
        trials.put("CHANGES", nodes -> {
            nodes.call("TABLE", "CREATE", "old", "changes=1h");
            nodes.call(words("MSET", 2_000, i -> List.of("old:" + i, KILOBYTE + KILOBYTE)));
            allGet(nodes, 200, MIB, "CHANGES", "old", "OLDEST");
        });
        trials.put("XREAD BLOCK", nodes -> {
            try (var crowd = new Crowd(nodes, 300)) {
                crowd.send(_ -> one("XREAD", "BLOCK", "0", "STREAMS", "s", "0"));
                nodes.call("XADD", "s", "*", "f", "v".repeat(2 * MIB));
                crowd.allGet(2 * MIB);
            }
        });
        trials.put("GET largest", nodes -> {
            int bytes = nodes.setting("proto-max-bulk-len");
            for (int i = 0; i < 4; i++) nodes.call("SET", "k" + i, "v".repeat(bytes));
            try (var crowd = new Crowd(nodes, 48)) {
                crowd.send(i -> one("GET", "k" + i % 4));
                crowd.allGet(bytes);
            }
        });
        trials.put("GET small pipelined", nodes -> {
            nodes.call("SET", "k", "v".repeat(30_000));
            try (var crowd = new Crowd(nodes, 1_000)) {
                crowd.send(_ -> Collections.nCopies(20, new String[] {"GET", "k"}));
                crowd.allGet(30_000);
            }
        });
        trials.put("MGET", nodes -> {
            nodes.call(words("MSET", 500, i -> List.of("k" + i, KILOBYTE.repeat(8))));
            allGet(nodes, 120, 4_000_000, words("MGET", 500, i -> List.of("k" + i)));
        });
        trials.put("MGET of two partitions", nodes -> {
            if (nodes.kind == SmallNodes.Kind.SINGLE) return;
            nodes.call("TABLE", "CREATE", "two", "partition=range");
            nodes.call("TABLE", "SPLIT", "two", "two:3");
            nodes.call(words("MSET", 500, i -> List.of("two:" + i, KILOBYTE.repeat(8))));
            allGet(nodes, 120, 4_000_000, words("MGET", 500, i -> List.of("two:" + i)));
            for (int i = 10; i < 46; i++) nodes.call("SET", "two:" + i, "v".repeat(MIB / 2));
            allGet(nodes, 48, 18 * MIB, words("MGET", 36, i -> List.of("two:" + (10 + i))));
        });
        trials.put("MSET of two partitions", nodes -> {
            if (nodes.kind == SmallNodes.Kind.SINGLE) return;
            nodes.call("TABLE", "CREATE", "both", "partition=range");
            nodes.call("TABLE", "SPLIT", "both", "both:3");
            try (var crowd = new Crowd(nodes, 48)) {
                crowd.send(client ->
                        one(words("MSET", 50, i -> List.of("both:" + i + ":" + client, KILOBYTE.repeat(80)))));
                crowd.allGet(0);
            }
        });
        trials.put("MGET of one key", nodes -> {
            nodes.call("SET", "k", "v".repeat(MIB));
            allGet(nodes, 40, 15 * MIB, words("MGET", 15, _ -> List.of("k")));
            isRefused(nodes, "at most", words("MGET", 100_000, _ -> List.of("k")));
        });
        trials.put("LRANGE", nodes -> {
            for (int i = 0; i < 4; i++) nodes.call(words("RPUSH list", 1_000, _ -> List.of(KILOBYTE)));
            allGet(nodes, 120, 4_000_000, "LRANGE", "list", "0", "-1");
        });
        trials.put("HGETALL and DUMP", nodes -> {
            for (String half : List.of("f", "g"))
                nodes.call(words("HSET hash", 20_000, i -> List.of(half + i, i + "v".repeat(60))));
            allGet(nodes, 60, 2_400_000, "HGETALL", "hash");
            allGet(nodes, 60, 1_000_000, "DUMP", "hash");
        });
        trials.put("tiny elements", nodes -> {
            for (int i = 0; i < 60; i++) nodes.call(words("RPUSH list", 50_000, _ -> List.of("v")));
            Object reply = nodes.ask(1, one("LRANGE", "list", "0", "-1"));
            if (reply instanceof RespClient.Refused(String message))
                assertThat(message).contains("at most");
            else assertThat(sizeOf(reply)).isEqualTo(3_000_000);
        });
        trials.put("SRANDMEMBER", nodes -> {
            nodes.call("SADD", "set", "v".repeat(10_000));
            allGet(nodes, 60, 10_000_000, "SRANDMEMBER", "set", "-1000");
            isRefused(nodes, "at most", "SRANDMEMBER", "set", "-1000000");
        });
        trials.put("RANGE and BULK READ", nodes -> {
            nodes.call("TABLE", "CREATE", "r", "partition=range");
            nodes.call(words("MSET", 500, i -> List.of("r:" + i, KILOBYTE.repeat(8))));
            allGet(nodes, 120, 4_000_000, "RANGE", "r", "-", "+", "LIMIT", "500", "WITHVALUES");
            List<?> plan = (List<?>) Objects.requireNonNull(nodes.call("BULK", "PLAN", "TABLE", "r"));
            allGet(nodes, 240, 100_000, "BULK", "READ", tokenIn(plan), "0", "COUNT", "500");
        });
        trials.put("leaderless", nodes -> {
            if (nodes.kind == SmallNodes.Kind.SINGLE) return;
            nodes.call("TABLE", "CREATE", "q", "replication=quorum");
            nodes.call("SET", "q:k", "v".repeat(2 * MIB));
            allGet(nodes, 200, 2 * MIB, "GET", "q:k");
        });
        trials.put("KEYS", nodes -> {
            nodes.call(words("MSET", 4_000, i -> List.of(i + KILOBYTE, "v")));
            allGet(nodes, 80, 4_000_000, "KEYS", "*");
        });
        trials.put("COMMAND DOCS", nodes -> allGet(nodes, 300, 10_000, "COMMAND", "DOCS"));
        trials.put("SET largest", nodes -> {
            String value = "v".repeat(nodes.setting("proto-max-bulk-len"));
            try (var crowd = new Crowd(nodes, 24)) {
                crowd.send(i -> one("SET", "k" + i, value));
                crowd.allGet(0);
            }
        });
        trials.put("SETRANGE largest", nodes -> {
            String last = String.valueOf(nodes.setting("proto-max-bulk-len") - 1);
            try (var crowd = new Crowd(nodes, 24)) {
                crowd.send(i -> one("SETRANGE", "k" + i, last, "v"));
                crowd.allGet(0);
            }
        });
        trials.put("MULTI", nodes -> {
            List<String[]> requests = new ArrayList<>(one("MULTI"));
            requests.addAll(Collections.nCopies(500, new String[] {"SET", "k", KILOBYTE.repeat(16)}));
            requests.addAll(one("EXEC"));
            try (var crowd = new Crowd(nodes, 60)) {
                crowd.send(_ -> requests);
                crowd.allGet(0);
            }
        });
        for (String command : List.of("WATCH", "SUBSCRIBE", "PSUBSCRIBE", "BLPOP"))
            trials.put(command, nodes -> keepingNames(nodes, command));
        trials.put("tracking", nodes -> {
            try (RespClient client = nodes.connect(0)) {
                client.call("CLIENT", "TRACKING", "ON");
                for (int round = 0; round < 300; round++) {
                    String prefix = "{k}" + round + KILOBYTE;
                    client.call(words("MGET", 1_000, i -> List.of(prefix + i)));
                }
            }
        });
        trials.put("PUBLISH", nodes -> {
            try (var crowd = new Crowd(nodes, 120)) {
                crowd.send(i -> one("PSUBSCRIBE", "news" + "*".repeat(1 + i / 6)));
                crowd.allGet(0);
                nodes.call("PUBLISH", "news", "v".repeat(6 * MIB));
                crowd.allGet(6 * MIB);
            }
        });
        trials.put("messages that nobody reads", nodes -> {
            try (var crowd = new Crowd(nodes, 600)) {
                nodes.call("CONFIG", "SET", "notify-keyspace-events", "KEA");
                crowd.send(i -> i % 2 == 0 ? one("PSUBSCRIBE", "__key*", "*" + "*".repeat(i % 50)) : one("MONITOR"));
                for (int round = 0; round < 20; round++)
                    nodes.call(words("MSET", 100, i -> List.of(i + KILOBYTE.repeat(60), "v")));
            } finally {
                nodes.call("CONFIG", "SET", "notify-keyspace-events", "");
            }
        });
        return trials;
    }

    private static void waitingForChanges(SmallNodes nodes, int readerCount) throws Exception {
        nodes.call("TABLE", "CREATE", "feed", "changes=1h");
        List<?> now = (List<?>) Objects.requireNonNull(nodes.call("CHANGES", "feed", "NOW"));
        try (var crowd = new Crowd(nodes, readerCount)) {
            crowd.send(_ -> one("CHANGES", "feed", String.valueOf(now.getFirst()), "BLOCK", "0"));
            nodes.call(words("MSET", 2_000, i -> List.of("feed:" + i, KILOBYTE)));
            crowd.allGet(1_000_000);
        }
    }

    /// Clients name more keys or channels than fit. Those that hold the most are disconnected.
    private static void keepingNames(SmallNodes nodes, String command) throws Exception {
        isRefused(nodes, "limits.clients-bytes", words(command, 100_000, i -> List.of(String.valueOf(i))));
        try (var crowd = new Crowd(nodes, 40)) {
            crowd.sendOrLeave(client ->
                    one(words(command, 15_001, i -> List.of(i == 15_000 ? "3" : "{k}" + client + ":" + i))));
            crowd.allGetOrLeave();
        }
    }

    private static String tokenIn(List<?> plan) {
        int place = plan.indexOf("token");
        if (place >= 0) return String.valueOf(plan.get(place + 1));
        return plan.stream()
                .map(each -> each instanceof List<?> inner ? tokenIn(inner) : "")
                .reduce("", (first, other) -> first.isEmpty() ? other : first);
    }

    private static void isRefused(SmallNodes nodes, String words, String... request) throws IOException {
        for (int node = 0; node < nodes.kind.nodeCount; node++) {
            assertThat(nodes.ask(node, one(request)) instanceof RespClient.Refused(String message) ? message : "")
                    .contains(words);
        }
    }

    private static void allGet(SmallNodes nodes, int clientCount, long bytesMin, String... request) throws Exception {
        try (var crowd = new Crowd(nodes, clientCount)) {
            crowd.send(_ -> one(request));
            crowd.allGet(bytesMin);
        }
    }

    private static long sizeOf(@Nullable Object reply) {
        if (reply instanceof List<?> list)
            return list.stream().mapToLong(FanOutTest::sizeOf).sum();
        return reply instanceof String text ? text.length() : 0;
    }

    /// Clients of all nodes.
    private static final class Crowd implements AutoCloseable {
        private final SmallNodes nodes;
        private final List<RespClient> clients = new ArrayList<>();
        private IntFunction<List<String[]>> requests = _ -> List.of();

        Crowd(SmallNodes nodes, int count) throws IOException {
            this.nodes = nodes;
            for (int i = 0; i < count; i++) clients.add(nodes.connect(i));
        }

        void send(IntFunction<List<String[]>> each) throws Exception {
            for (Future<Boolean> sent : sendOrLeave(each)) sent.get();
        }

        /// Sends from all clients at once, because a node reads large requests in an order of its own.
        List<Future<Boolean>> sendOrLeave(IntFunction<List<String[]>> each) throws InterruptedException {
            requests = each;
            List<Callable<Boolean>> senders = new ArrayList<>();
            for (int i = 0; i < clients.size(); i++) {
                int number = i;
                senders.add(() -> {
                    clients.get(number).send(each.apply(number));
                    return true;
                });
            }
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                return threads.invokeAll(senders);
            }
        }

        /// Checks that each client gets a last reply of some size. A client of a cluster may have to ask again.
        void allGet(long bytesMin) throws IOException {
            List<Integer> refused = new ArrayList<>();
            for (int i = 0; i < clients.size(); i++) {
                Object reply = null;
                boolean isRefused = false;
                for (int left = requests.apply(i).size(); left > 0; left--) {
                    reply = clients.get(i).receive();
                    isRefused |= nodes.kind != SmallNodes.Kind.SINGLE && SmallNodes.isPassing(reply);
                }
                if (isRefused) refused.add(i);
                else check(reply, bytesMin);
            }
            for (int i : refused) check(nodes.ask(i, requests.apply(i)), bytesMin);
        }

        private static void check(@Nullable Object reply, long bytesMin) {
            if (reply instanceof RespClient.Refused(String message)) throw new AssertionError(message);
            assertThat(sizeOf(reply)).isGreaterThanOrEqualTo(bytesMin);
        }

        /// Checks that each client gets a reply or is disconnected, and that some get a reply.
        void allGetOrLeave() throws IOException {
            int answered = 0;
            for (RespClient client : clients) {
                try {
                    client.receive();
                    answered++;
                } catch (EOFException | SocketException _) {
                    // The node has disconnected the client.
                }
            }
            assertThat(answered).isPositive();
        }

        @Override
        public void close() throws IOException {
            for (RespClient client : clients) client.close();
        }
    }
}
