package io.quorate.server.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class KeyByKeyTest {
    private final AtomicLong nanos = new AtomicLong();
    private final KeyByKey keyByKey = new KeyByKey(nanos::get);
    private final KeyByKey.Watcher watcher = keyByKey.new Watcher(() -> "127.0.0.1:5");

    private void send(String command, String key, boolean isAlone) {
        watcher.onRequest(new byte[][] {command.getBytes(UTF_8), key.getBytes(UTF_8)}, isAlone);
    }

    private void loop(int count) {
        for (int i = 0; i < count; i++) send("get", "t:" + i, true);
    }

    @Test
    void aLoopOfGetsIsReportedForItsTableAlone() {
        loop(250);

        assertThat(keyByKey.hint("t"::equals).orElseThrow()).contains("200 GETs", "127.0.0.1:5", "MGET");
        assertThat(keyByKey.hint("u"::equals)).isEmpty();
    }

    @Test
    void pipelinesPollsSlowGetsAndGetsBetweenOtherCommandsAreNoRuns() {
        for (int i = 0; i < 200; i++) send("GET", "t:" + i, false);
        for (int i = 0; i < 200; i++) send("GET", "t:same", true);
        for (int i = 0; i < 3; i++) {
            send("DEL", "t:1", true);
            loop(99);
        }
        send("DEL", "t:1", true);
        for (int i = 0; i < 200; i++) {
            nanos.addAndGet(100_000_000);
            send("GET", "t:" + i, true);
        }

        assertThat(keyByKey.hint(_ -> true)).isEmpty();
    }
}
