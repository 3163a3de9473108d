package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The format of the data folder rises with the first row that needs it, and with no request that writes none.
class FormatTest {
    @TempDir
    private Path folder;

    private void assertFormat(int version, String after) {
        assertThat(folder.resolve("FORMAT")).as(after).hasContent("quorate data " + version);
    }

    @Test
    void requestsThatWriteNothingLeaveTheFormat() throws Exception {
        try (var node = RunningNode.start(folder);
                var client = new RespClient(node.port())) {
            client.call("MSET", "text", "a", "taken:key", "a");
            for (String refused : List.of(
                    "XADD text * a b",
                    "XADD s 0-0 a b",
                    "XGROUP CREATE s g $",
                    "XSETID s 1-1",
                    "ONCE token INCR text",
                    "ONCE token XADD text * a b",
                    "ONCE token FENCED lock 1 SET k v",
                    "LOCK lock never",
                    "LATENESS nothing",
                    "TABLE CREATE taken once=1h")) {
                assertThat(client.ask(refused.split(" ", -1))).as(refused).isInstanceOf(RespClient.Refused.class);
                assertFormat(3, refused);
            }
            for (String idle : List.of("XADD s NOMKSTREAM * a b", "XTRIM s MAXLEN 0", "XDEL s 1-1", "UNLOCK lock 1")) {
                client.call(idle.split(" ", -1));
                assertFormat(3, idle);
            }
        }
    }

    @Test
    void eachFormOfRowRaisesTheFormatHoweverItIsWritten() throws Exception {
        try (var node = RunningNode.start(folder);
                var client = new RespClient(node.port())) {
            client.call("MULTI");
            client.call("XADD", "s", "*", "a", "b");
            client.call("EXEC");
            assertFormat(4, "a stream in a transaction");
            client.call("TABLE", "CREATE", "t");
            client.call("HSET", "t:row", "a", "b");
            assertFormat(5, "a hash in a table");
            client.call("ONCE", "token", "INCR", "n");
            assertFormat(6, "a token");
        }
    }
}
