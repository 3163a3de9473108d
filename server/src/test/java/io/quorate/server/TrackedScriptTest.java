package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Which keys of a script a client with a near cache is told about.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TrackedScriptTest {
    @Test
    void theKeysOfAScriptCountOnlyIfItReads(@TempDir Path folder) throws Exception {
        try (var node = RunningNode.start(folder);
                var reader = new LineClient(node.port());
                var writer = new LineClient(node.port())) {
            writer.ask("MSET a 1 b 1 c 1", "+OK");
            reader.ask("HELLO 3", "modules");
            reader.ask("CLIENT TRACKING ON", "+OK");
            reader.ask("EXISTS b", ":1");
            reader.ask("EVAL \"return 7\" 2 a b", ":7");
            reader.ask("EVAL \"return redis.call('strlen', KEYS[1]) + 7\" 1 c", ":8");
            writer.ask("MSET a 2 b 2 c 2", "+OK");
            String told = ">2 $10 invalidate *1 $1 ";
            assertThat(reader.ask("PING", 13)).isEqualTo(told + "b " + told + "c +PONG");
        }
    }
}
