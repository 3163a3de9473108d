package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which changes a client is told about under the options of `CLIENT TRACKING`.
@Tag("slow")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TrackingModesTest {
    private static final String TOLD = ">2 $10 invalidate *1 $1 ";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"OPTIN, YES, a", "OPTOUT, NO, b"})
    void cachingCountsForTheNextCommandOnly(String mode, String caching, String told) throws Exception {
        try (var node = RunningNode.start(folder);
                var reader = new LineClient(node.port());
                var writer = new LineClient(node.port())) {
            writer.ask("MSET a 1 b 1", "+OK");
            reader.ask("HELLO 3", "modules");
            reader.ask("CLIENT TRACKING ON " + mode, "+OK");
            reader.ask("CLIENT CACHING " + caching, "+OK");
            reader.ask("EXISTS a", ":1");
            reader.ask("EXISTS b", ":1");
            writer.ask("MSET a 2 b 2", "+OK");
            assertThat(reader.ask("PING", 7)).isEqualTo(TOLD + told + " +PONG");
        }
    }

    @Test
    void whatWasReadStaysRememberedWhenTheOptionsChange() throws Exception {
        try (var node = RunningNode.start(folder);
                var reader = new LineClient(node.port());
                var writer = new LineClient(node.port())) {
            reader.ask("HELLO 3", "modules");
            reader.ask("CLIENT TRACKING ON", "+OK");
            reader.ask("EXISTS a", ":0");
            reader.ask("CLIENT TRACKING ON NOLOOP", "+OK");
            writer.ask("SET a 2", "+OK");
            assertThat(reader.ask("PING", 7)).isEqualTo(TOLD + "a +PONG");
        }
    }

    /// The first request waits for its time-out, while the others arrive.
    @ParameterizedTest
    @CsvSource({"CLIENT TRACKING OFF, CLIENT TRACKING ON", "CLIENT TRACKING ON OPTIN, CLIENT CACHING YES"})
    void aReadBehindARequestThatWaitsIsTracked(String before, String behind) throws Exception {
        try (var node = RunningNode.start(folder);
                var reader = new LineClient(node.port());
                var writer = new LineClient(node.port())) {
            reader.ask("HELLO 3", "modules");
            reader.ask(before, "+OK");
            reader.ask("BLPOP none 0.01\r\n" + behind + "\r\nEXISTS a", ":0");
            writer.ask("SET a 2", "+OK");
            assertThat(reader.ask("PING", 1)).isEqualTo(">2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"NOLOOP", "BCAST NOLOOP"})
    void withNoLoopAClientIsToldOfTheWritesOfOthersOnly(String mode) throws Exception {
        try (var node = RunningNode.start(folder);
                var reader = new LineClient(node.port());
                var writer = new LineClient(node.port())) {
            writer.ask("MSET a 1 b 1", "+OK");
            reader.ask("HELLO 3", "modules");
            reader.ask("CLIENT TRACKING ON " + mode, "+OK");
            reader.ask("EXISTS a b", ":2");
            assertThat(reader.ask("SET a 2", 1)).isEqualTo("+OK");
            writer.ask("SET b 2", "+OK");
            // With BCAST the message may come before the reply or behind it.
            assertThat(reader.ask("PING", 7)).isIn(TOLD + "b +PONG", "+PONG " + TOLD + "b");
        }
    }
}
