package io.quorate.server.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Reply;
import io.quorate.core.command.RespConnection;
import io.quorate.server.BesideRedis;
import io.quorate.server.RunningNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A real Redis and a node must reply with the same bytes to the same scripts.
@Tag("slow")
class ScriptComparisonTest extends BesideRedis {
    /// The entries of a file, with a line of three hyphens between them.
    static List<String> entries(String name) throws IOException {
        try (InputStream file = ScriptComparisonTest.class.getResourceAsStream(name)) {
            String all = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
            return List.of(all.strip().split("\n---\n"));
        }
    }

    private static String request(String... words) {
        StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            int length = word.getBytes(StandardCharsets.ISO_8859_1).length;
            request.append("$").append(length).append("\r\n").append(word).append("\r\n");
        }
        return request.toString();
    }

    /// The answers to one request in a connection of its own.
    private static List<String> answers(String... requests) throws IOException {
        String all = String.join("", requests) + "QUIT\r\n";
        List<String> answers = new ArrayList<>();
        // Redis 7.4 leaves a script's line break in an error, which RESP forbids.
        answers.add(reworded(RunningNode.talk(redis.port(), all)).replace("user_script:1: a\nb", "user_script:1: a b"));
        answers.add(node.talk(all));
        return answers;
    }

    @Test
    void scriptsReplyAsInRedis() throws IOException {
        String border = "-- border --";
        List<String> scripts = entries("scripts.txt");
        var softly = new SoftAssertions();
        for (String protocol : List.of("2", "3")) {
            List<String> requests = new ArrayList<>(List.of(request("HELLO", protocol), request("ECHO", border)));
            for (String script : scripts) {
                requests.add(request("EVAL", script, "2", "k1", "k2", "a1", "a2"));
                requests.add(request("ECHO", border));
            }
            List<String> answers = answers(requests.toArray(String[]::new));
            String[] theirs = answers.get(0).split(border, -1);
            String[] ours = answers.get(1).split(border, -1);
            for (int i = 0; i < scripts.size(); i++) {
                softly.assertThat(ours[i + 1])
                        .as(scripts.get(i) + " in protocol " + protocol)
                        .isEqualTo(theirs[i + 1]);
            }
        }
        softly.assertAll();
    }

    @Test
    void commandsForScriptsReplyAsInRedis() throws IOException {
        String one = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db"; // of `return 1`
        String[][] requests = {
            {"EVALSHA", one, "0"},
            {"EVALSHA", "x", "0"},
            {"SCRIPT", "EXISTS", one, "x"},
            {"SCRIPT", "LOAD", "return 1"},
            {"SCRIPT", "EXISTS", one, "x"},
            {"EVALSHA", one, "0"},
            {"EVALSHA", one.toUpperCase(Locale.ROOT), "0"},
            {"EVALSHA_RO", one, "0"},
            {"EVAL", "return 1", "x"},
            {"EVAL", "return 1", "1"},
            {"EVAL", "return 1", "-1"},
            {"EVAL", "return 1"},
            {"EVAL_RO", "return redis.call('set', 'a', 'b')", "0"},
            {"EVAL_RO", "return redis.call('get', 'a')", "0"},
            {"EVAL_RO", "return redis.call('publish', 'c', 'm')", "0"},
            {"EVAL_RO", "return redis.call('pfcount', 'h')", "0"},
            {"SCRIPT", "LOAD", "return ("},
            {"SCRIPT", "FLUSH", "now"},
            {"SCRIPT", "FLUSH", "ASYNC"},
            {"EVALSHA", one, "0"},
            {"SCRIPT", "KILL"},
            {"SCRIPT", "NOSUCH"},
            {"SCRIPT", "HELP"},
            {"MULTI"},
            {"SET", "a", "1"},
            {"EVAL", "redis.call('incr', KEYS[1]) return redis.call('get', KEYS[1])", "1", "a"},
            {"EXEC"},
        };
        for (String[] words : requests) {
            // Errors of Redis 7.0 name the script's file with another sign.
            List<String> answers = answers(request(words));
            if (words[0].equals("EXEC") || words[0].equals("MULTI")) continue;
            assertThat(answers.get(1)).as(String.join(" ", words)).isEqualTo(answers.get(0));
        }
        String[] transaction = new String[4];
        for (int i = 0; i < 4; i++) transaction[i] = request(requests[requests.length - 4 + i]);
        List<String> answers = answers(transaction);
        assertThat(answers.get(1)).isEqualTo(answers.get(0));
    }

    @Test
    void commandsAreDeclaredAsInRedis() throws IOException {
        for (String name : List.of("eval", "evalsha", "eval_ro", "evalsha_ro")) {
            Reply theirs = redis.run("COMMAND", "INFO", name);
            assertThat(theirs).isNotNull();
            List<String> answers = answers(request("COMMAND", "GETKEYS", name, "x", "2", "a", "b", "c"));
            assertThat(answers.get(1)).isEqualTo(answers.get(0));
        }
    }

    @Test
    void nothingThatAScriptChangesOutlivesIt() throws IOException {
        String leave = "table.insert(KEYS, 'x') cjson.encode_max_depth(1) math.randomseed(1) return 1";
        String look = "return #KEYS .. cjson.encode({{1}})";
        assertThat(node.talk(request("EVAL", leave, "0") + request("EVAL", look, "0") + "QUIT\r\n"))
                .isEqualTo(":1\r\n$6\r\n0[[1]]\r\n+OK\r\n");
    }

    @Test
    void aScriptThatFillsTheMemoryIsEnded() throws IOException {
        String fill = "local t = {} while true do t[#t + 1] = {1} end";
        String caught = "while true do pcall(function() " + fill + " end) end";
        String answer = node.talk(request("EVAL", caught, "0") + request("EVAL", "return 1", "0") + "QUIT\r\n");
        assertThat(answer)
                .containsPattern("^-ERR 'eval' may hold at most \\d+ MiB: split it up")
                .endsWith(":1\r\n+OK\r\n");
    }

    @Test
    void aLongScriptIsCompiledAfterAnotherHasFilledTheMemory() throws IOException {
        String fill = "local t = {} while true do t[#t + 1] = {1} end";
        String caught = "while true do pcall(function() " + fill + " end) end";
        String text = "x".repeat(5_000_000);
        String answer =
                node.talk(request("EVAL", caught, "0") + request("EVAL", "return #'" + text + "'", "0") + "QUIT\r\n");
        assertThat(answer).contains("-ERR 'eval' may hold at most ").endsWith(":5000000\r\n+OK\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void functionsReplyAsInRedis(String protocol) throws IOException {
        answers(request("FUNCTION", "FLUSH"));
        List<String> requests = new ArrayList<>(List.of(request("HELLO", protocol)));
        for (String words : entries("functions.txt")) requests.add(request(words.split("\n~ ", -1)));
        String border = request("ECHO", "-- border --");
        List<String> answers = answers(String.join(border, requests));
        String[] theirs = answers.get(0).split("-- border --", -1);
        String[] ours = answers.get(1).split("-- border --", -1);
        for (int i = 1; i < requests.size(); i++) {
            boolean isNewerDump =
                    redis.version().isFollowed() && requests.get(i).equals(request("FUNCTION", "DUMP"));
            if (isNewerDump) assertThat(withoutFooter(ours[i])).isEqualTo(withoutFooter(theirs[i]));
            else assertThat(ours[i]).as(requests.get(i)).isEqualTo(theirs[i]);
        }
    }

    /// A dump ends with a version and a checksum. The version here is that of Redis 7.0.
    private static String withoutFooter(String reply) {
        return reply.replaceFirst("(?s).{10}(\r\n\\$12\r\n)$", "$1");
    }

    @Test
    void dumpsOfFunctionsGoThereAndBack() throws IOException {
        try (var theirs = new RespConnection(redis.port());
                var ours = new RespConnection(node.port())) {
            theirs.run("FUNCTION", "FLUSH");
            theirs.run(
                    "FUNCTION", "LOAD", "#!lua name=passed\nredis.register_function('one', function() return 1 end)");
            pass(theirs, ours);
            pass(ours, theirs);
        }
    }

    private static void pass(RespConnection from, RespConnection to) throws IOException {
        var dump = new String(((Reply.Bulk) from.run("FUNCTION", "DUMP")).bytes(), StandardCharsets.ISO_8859_1);
        assertThat(to.run("FUNCTION", "RESTORE", dump, "FLUSH")).isEqualTo(Reply.OK);
        assertThat(to.run("FCALL", "one", "0")).isEqualTo(Reply.ONE);
    }
}
