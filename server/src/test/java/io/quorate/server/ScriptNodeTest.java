package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Scripts at the bounds of their node.
class ScriptNodeTest {
    @TempDir
    private Path folder;

    @Test
    void theMemoryOfScriptsIsASetting() throws Exception {
        try (var node = RunningNode.start(folder, "scripts.memory-bytes=16mb");
                var client = new LineClient(node.port())) {
            String fill = "EVAL \"local t = {} for i = 1, ARGV[1] do t[i] = ('x'):rep(1e6 + i) end return #t\" 0 ";
            assertThat(client.ask(fill + 10, 1)).isEqualTo(":10");
            assertThat(client.ask(fill + 20, 1)).startsWith("-ERR 'eval' may hold at most 16 MiB");
        }
    }

    @Test
    void keysFindsAFewAmongManyThatAreOnDisk() throws Exception {
        try (var node = RunningNode.start(folder);
                var client = new LineClient(node.port())) {
            client.ask("EVAL \"for i = 1, 100500 do redis.call('set', 'other:' .. i, 1) end\" 0", "$-1");
            client.ask("MSET page:1 a page:2 b", "+OK");
        }
        try (var node = RunningNode.start(folder);
                var client = new LineClient(node.port())) {
            String count = "EVAL \"redis.call('set', 'page:3', 'c') return #redis.call('keys', 'page:*')\" 0";
            assertThat(client.ask(count, 1)).isEqualTo(":3");
            client.ask("MULTI", "+OK");
            client.ask("DEL page:1 page:3", "+QUEUED");
            client.ask("KEYS page:*", "+QUEUED");
            assertThat(client.ask("EXEC", 5)).isEqualTo("*2 :2 *1 $6 page:2");
        }
    }
}
