package io.quorate.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.server.QuorateCluster;
import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// No request of a client ends a node, or triggers a bug.
@Tag("slow")
@Tag("seeds")
class GeneratedRequestsTest {
    private static final int REQUESTS_PER_COMMAND = Soak.count(12, 120);
    private static final int ARGUMENTS_MAX = 7;

    /// Commands that would end the node, write elsewhere, or block their client or all others. They still appear as
    /// arguments of `COMMAND`.
    private static final Set<String> NOT_SENT = Set.of(
            "shutdown",
            "backup",
            "wait",
            "client|pause",
            "client|reply",
            "quit",
            "config|set",
            "client|kill",
            "blpop",
            "brpop",
            "blmove",
            "brpoplpush",
            "blmpop",
            "bzpopmin",
            "bzpopmax",
            "bzmpop");

    /// Keys of all types, boundary numbers, words that commands know, and bytes that are not text.
    private static final List<String> WORDS =
            List.of(("string long-string number list long-list hash long-hash set long-set sorted long-sorted missing"
                            + " 0 1 2 3 -1 -2 7 127 1024 2147483647 2147483648 -2147483649 4294967296"
                            + " 9223372036854775807 -9223372036854775808 9223372036854775808 18446744073709551616"
                            + " 1.5 -0 +1 01 1e400 -1e-400 nan inf -inf (1 [a - + ( [ * ? [^ \\ h*llo u64 i64 u1 i0 #1"
                            + " GET SET INCRBY OVERFLOW FAIL SAT NX XX GT LT CH INCR EX PX EXAT PXAT KEEPTTL PERSIST"
                            + " REPLACE ABSTTL IDLETIME FREQ DB LIMIT BY STORE ALPHA DESC WEIGHTS AGGREGATE MIN MAX"
                            + " WITHSCORES WITHVALUES WITHSCORE REV BYSCORE BYLEX MATCH COUNT TYPE LEFT RIGHT BEFORE"
                            + " AFTER RANK MAXLEN LEN IDX MINMATCHLEN WITHMATCHLEN AND OR XOR NOT BIT BYTE ASYNC SYNC"
                            + " ENCODING FILTERBY PATTERN ACLCAT MODULE default fast as ack=all n=0 n=99999999999"
                            + " eventual linearizable at withreceipt on off id type normal")
                    .split(" "));

    private static final List<String> BYTES = List.of(
            "",
            "\0",
            "\r\n",
            "\u00ff\u00fe\u00fd",
            "\0\3abc\13\0\1\2\3\4\5\6\7\10",
            "%d%s%n",
            "{}",
            "x".repeat(70_000));

    private static RunningNode node;
    private static List<String> commands;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException {
        node = RunningNode.start(folder, "durability=buffered");
        try (var jedis = new Jedis("127.0.0.1", node.port())) {
            commands = jedis.commandList();
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void everyCommandTakesAnyArguments() throws IOException {
        for (String command : commands) assertTakesAnything(command, REQUESTS_PER_COMMAND, node.port());
    }

    @Test
    void everyCommandTakesAnyArgumentsByWayOfAnotherNode(@TempDir Path folder) throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            for (String command : commands) {
                if (command.startsWith("node|") || command.startsWith("table|"))
                    continue; // each needs a round of all nodes
                assertTakesAnything(command, 40, cluster.port(0));
            }
            for (int i = 0; i < 3; i++) {
                assertThat(RunningNode.talk(cluster.port(i), "PING\r\nQUIT\r\n"))
                        .isEqualTo("+PONG\r\n+OK\r\n");
            }
        }
    }

    private static void assertTakesAnything(String command, int count, int port) throws IOException {
        if (NOT_SENT.contains(command)) return;
        var random = new SplittableRandom(command.hashCode());
        List<List<String>> requests = keys();
        for (int i = 0; i < count; i++) {
            if (i % 40 == 20) requests.add(List.of("MULTI"));
            if (i % 40 == 30) requests.add(List.of("EXEC"));
            requests.add(request(List.of(), command, random));
        }
        assertLives(command, requests, port);
    }

    @Test
    void everyCommandIsAnArgumentOfCommand() throws IOException {
        for (String sub : List.of("GETKEYS", "GETKEYSANDFLAGS", "INFO", "DOCS", "LIST", "COUNT", "HELP")) {
            var random = new SplittableRandom(sub.hashCode());
            List<List<String>> requests = new ArrayList<>();
            for (String command : commands) {
                for (int i = 0; i < 12; i++) requests.add(request(List.of("COMMAND", sub), command, random));
            }
            assertLives(sub, requests, node.port());
        }
    }

    private static void assertLives(String what, List<List<String>> requests, int port) throws IOException {
        requests.add(List.of("RESET"));
        requests.add(List.of("ECHO", "the node lives"));
        requests.add(List.of("QUIT"));
        var bytes = new StringBuilder();
        for (List<String> request : requests) {
            bytes.append('*').append(request.size()).append("\r\n");
            for (String word : request) {
                bytes.append('$')
                        .append(word.length())
                        .append("\r\n")
                        .append(word)
                        .append("\r\n");
            }
        }
        String answer = RunningNode.talk(port, bytes.toString());
        assertThat(answer).as(what).endsWith("$14\r\nthe node lives\r\n+OK\r\n");
        assertThat(answer.lines().filter(line -> line.contains("internal error")))
                .as(what)
                .isEmpty();
    }

    private static List<String> request(List<String> before, String command, SplittableRandom random) {
        List<String> words = new ArrayList<>(before);
        words.addAll(List.of(command.split("\\|", -1)));
        for (int count = random.nextInt(ARGUMENTS_MAX + 1); count > 0; count--) {
            boolean isText = random.nextInt(8) > 0;
            words.add(isText ? WORDS.get(random.nextInt(WORDS.size())) : BYTES.get(random.nextInt(BYTES.size())));
        }
        return words;
    }

    /// Fills each key, with few elements and with many.
    private static List<List<String>> keys() {
        List<List<String>> requests = new ArrayList<>(List.of(
                List.of("FLUSHALL"),
                List.of("SET", "string", "hello"),
                List.of("SET", "number", "10"),
                List.of("SETBIT", "long-string", "80000", "1")));
        for (String size : List.of("", "long-")) {
            int count = size.isEmpty() ? 3 : 300;
            List<String> members = new ArrayList<>();
            for (int i = 0; i < count; i++) members.add(Integer.toString(i));
            List<String> pairs = new ArrayList<>();
            for (String member : members) pairs.addAll(List.of(member, member));
            requests.add(join("RPUSH", size + "list", members));
            requests.add(join("SADD", size + "set", members));
            requests.add(join("HSET", size + "hash", pairs));
            requests.add(join("ZADD", size + "sorted", pairs));
        }
        return requests;
    }

    private static List<String> join(String command, String key, List<String> rest) {
        List<String> words = new ArrayList<>(List.of(command, key));
        words.addAll(rest);
        return words;
    }
}
