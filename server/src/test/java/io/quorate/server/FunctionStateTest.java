package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The variables of a library change once for each call that is answered, however often the call has run.
class FunctionStateTest {
    private static final String BUSY =
            "-BUSY Redis is busy running a script. You can only call FUNCTION KILL or SHUTDOWN NOSAVE.";

    /// Takes more processor time than a turn has.
    private static final String SLOW = "local began = os.clock() while os.clock() - began < 0.05 do end";

    private static final String LIBRARY = """
        #!lua name=lib
        local n, seen, steps = 0, {}, nil
        local function count(keys, args)
            n = n + 1
            seen[#seen + 1] = n
            if args[1] then loadstring(args[1])() end
            return n == #seen and n
        end
        redis.register_function('count', count)
        redis.register_function('step', function(keys, args)
            steps = steps or coroutine.wrap(function() for i = 1, 99 do coroutine.yield(i) end end)
            local step = steps()
            count(keys, args)
            return step
        end)
        """;

    private RunningNode node;
    private LineClient client;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = RunningNode.start(folder, "busy-reply-threshold=1ms");
        client = new LineClient(node.port());
        load(client, LIBRARY);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    private static void load(LineClient client, String library) throws IOException {
        assertThat(client.ask("FUNCTION LOAD REPLACE \"" + library.replace("\n", "\\n") + "\"", 2))
                .startsWith("$");
    }

    private static String count(String code) {
        return "FCALL count 0 \"" + code + "\"";
    }

    @ParameterizedTest
    @ValueSource(strings = {"count", "step"})
    void shortAndLongCallsShareTheVariables(String function) throws IOException {
        for (int i = 1; i <= 6; i++) {
            String request = "FCALL " + function + " 0" + (i % 2 == 0 ? " \"" + SLOW + "\"" : "");
            assertThat(client.ask(request, 1)).isEqualTo(":" + i);
        }
    }

    @Test
    void aTransactionThatRunsAgainCountsOnce() throws IOException {
        client.ask("MULTI", "+OK");
        client.ask(count(""), "+QUEUED");
        client.ask(count(""), "+QUEUED");
        client.ask("EVAL \"" + SLOW + " return 0\" 0", "+QUEUED");
        client.ask(count(""), "+QUEUED");
        assertThat(client.ask("EXEC", 5)).isEqualTo("*4 :1 :2 :0 :3");
        assertThat(client.ask(count(""), 1)).isEqualTo(":4");
    }

    @Test
    void aTransactionThatRunsAgainChangesTheFunctionsOnce() throws IOException {
        client.ask("MULTI", "+OK");
        client.ask("FUNCTION DELETE lib", "+QUEUED");
        client.ask("KEYS a*", "+QUEUED"); // always fetched, so the first run is dropped
        client.ask("FUNCTION LIST", "+QUEUED");
        assertThat(client.ask("EXEC", 4)).isEqualTo("*3 +OK *0 *0");
        assertThat(client.ask("FUNCTION LIST", 1)).isEqualTo("*0");
    }

    @Test
    void aLibraryThatATransactionLoadsKeepsItsVariables() throws IOException {
        assertThat(client.ask(count(""), 1)).isEqualTo(":1");
        client.ask("MULTI", "+OK");
        client.ask("FUNCTION LOAD REPLACE \"" + LIBRARY.replace("\n", "\\n") + "\"", "+QUEUED");
        client.ask(count(""), "+QUEUED");
        client.ask(count(SLOW), "+QUEUED");
        assertThat(client.ask("EXEC", 5)).isEqualTo("*3 $3 lib :1 :2");
        assertThat(client.ask(count(""), 1)).isEqualTo(":3");
    }

    /// Keys and libraries are in different files, so a crash could keep one change and lose the other.
    @ParameterizedTest
    @ValueSource(strings = {"SET k new", "FLUSHALL", "EVAL \"redis.call('del', 'k')\" 0"})
    void aTransactionCannotChangeBothFunctionsAndKeys(String write) throws IOException {
        client.ask("SET k old", "+OK");
        client.ask("MULTI", "+OK");
        client.ask("FUNCTION FLUSH", "+QUEUED");
        client.ask(write, "+QUEUED");
        assertThat(client.ask("EXEC", 1)).startsWith("-EXECABORT").contains("before MULTI");
        assertThat(client.ask("GET k", 2)).isEqualTo("$3 old");
        assertThat(client.ask(count(""), 1)).isEqualTo(":1");
    }

    @Test
    void aTokenDoesNotCoverAChangeOfFunctions() throws IOException {
        client.ask("MULTI", "+OK");
        client.ask("FUNCTION FLUSH", "+QUEUED");
        assertThat(client.ask("ONCE t EXEC", 1)).startsWith("-ERR ONCE cannot cover this request");
        assertThat(client.ask(count(""), 1)).isEqualTo(":1");
    }

    /// A listing of keys is always fetched, so its first run is dropped like one with a cold read.
    @Test
    void aCallThatWaitsForRowsCountsOnce() throws IOException {
        String list = "redis.call('keys', 'a*') ";
        assertThat(client.ask(count(list), 1)).isEqualTo(":1");
        assertThat(client.ask(count(list + SLOW + " redis.call('keys', 'b*')"), 1))
                .isEqualTo(":2");
        assertThat(client.ask(count(""), 1)).isEqualTo(":3");
    }

    /// Calls wait for room in memory, and for the long calls of other partitions.
    @Test
    void callsOfManyClientsAndPartitionsCountOnceEach(@TempDir Path folder) throws Exception {
        List<String> settings = List.of("rows.backlog-bytes=1mb", "busy-reply-threshold=10m");
        List<String> replies = new ArrayList<>();
        try (var cluster = QuorateCluster.start(1, folder, _ -> settings);
                var one = new LineClient(cluster.port(0));
                var other = new LineClient(cluster.port(0))) {
            load(one, LIBRARY);
            for (int i = 0; i < 20; i++) {
                for (LineClient each : List.of(one, other)) {
                    String key = (each.equals(one) ? "a" : "b") + i;
                    String write = "redis.call('set', '" + key + "', ('x'):rep(400000)) ";
                    each.send("FCALL count 1 " + key + " \"" + write + (i % 5 == 0 ? SLOW : "") + "\"");
                }
            }
            for (int i = 0; i < 20; i++) replies.addAll(List.of(one.read(1), other.read(1)));
        }
        assertThat(replies)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, 40).mapToObj(n -> ":" + n).toList());
    }

    @Test
    void aCallThatFailsCountsAsInRedis() throws IOException {
        assertThat(client.ask(count("error('x')"), 1)).startsWith("-ERR");
        assertThat(client.ask(count(""), 1)).isEqualTo(":2");
    }

    @Test
    void aCallThatIsKilledOrTooLargeLeavesNothing() throws IOException {
        assertThat(client.ask(count(""), 1)).isEqualTo(":1");
        try (var other = new LineClient(node.port())) {
            client.send(count("while true do end"));
            other.askUntil("PING", 1, BUSY);
            other.ask("FUNCTION KILL", "+OK");
            assertThat(client.read(1)).startsWith("-ERR Script killed");
        }
        assertThat(client.ask(count(""), 1)).isEqualTo(":2");
        assertThat(client.ask(count("local s = ('x'):rep(1e6) while true do s = s .. s .. s .. s end"), 1))
                .contains("may hold at most");
        assertThat(client.ask(count(""), 1)).isEqualTo(":3");
    }

    @Test
    void aDroppedRunLeavesNoSettingsAndDrawsNoNumbers() throws IOException {
        String code = "assert(cjson.encode_max_depth() == 1000) cjson.encode_max_depth(5)"
                + " math.randomseed(7) local first = math.random(1e9) " + SLOW
                + " math.randomseed(7) assert(math.random(1e9) == first)";
        assertThat(client.ask(count(code), 1)).isEqualTo(":1");
        assertThat(client.ask(count(code), 1)).isEqualTo(":2");
    }

    @Test
    void onlyALibraryThatIsReplacedBeginsAnew() throws IOException {
        assertThat(client.ask(count(""), 1)).isEqualTo(":1");
        load(
                client,
                "#!lua name=other\nlocal n = 10 redis.register_function('other', function() n = n + 1 return n end)");
        assertThat(client.ask("FCALL other 0", 1)).isEqualTo(":11");
        assertThat(client.ask(count(""), 1)).isEqualTo(":2");
        load(client, LIBRARY);
        assertThat(client.ask(count(""), 1)).isEqualTo(":1");
        assertThat(client.ask("FCALL other 0", 1)).isEqualTo(":12");
    }
}
