package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EpisodeTest {
    private static final int READER = 1;

    private final Episode episode = new Episode("0", List.of(""));

    @BeforeEach
    void writeKeys() {
        assertThat(episode.answered(episode.write(0, "a", "x"), "OK")).isTrue();
        assertThat(episode.answered(episode.write(0, "b", "y"), "OK")).isTrue();
        assertThat(episode.answered(episode.add(0, "c"), 1L)).isTrue();
    }

    @Test
    void keysAreNotTakenForLostIfTheConnectionBreaksWhileTheyAreDeleted() throws IOException {
        assertThatIOException().isThrownBy(() -> requestsFor("+x", "+y", "+1", "+OK", ":1"));
        assertThat(episode.nextRequest()).isEqualTo("DEL b");

        assertThat(requestsFor("+OK", ":1", ":1")).isEqualTo("CLIENT CAPA key-order DEL b DEL c");
        assertThat(episode.violations()).isEmpty();
    }

    @Test
    void readingGoesOnAtTheKeyThatWasRefused() throws IOException {
        assertThatIOException().isThrownBy(() -> requestsFor("+x", "-TRYAGAIN no leader"));
        assertThat(episode.progress()).isOne();
        assertThat(episode.nextRequest()).isEqualTo("GET b");

        assertThat(requestsFor("+y", "+1", "+OK", ":1", ":1", ":1"))
                .isEqualTo("GET b GET c CLIENT CAPA key-order DEL a DEL b DEL c");
        assertThat(episode.violations()).isEmpty();
    }

    @Test
    void aLossThatAnEarlierAttemptHasSeenIsReported() throws IOException {
        assertThatIOException().isThrownBy(() -> requestsFor("$-1"));

        assertThat(requestsFor("+y", "+1", "+OK", ":0", ":1", ":1")).doesNotContain("GET a");
        assertThat(episode.violations()).isNotEmpty();
    }

    /// Reads back from a server that gives these replies, and then disconnects.
    ///
    /// @return the words that the server has received
    private String requestsFor(String... replies) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var client = new RespClient(server.getLocalPort());
                Socket socket = server.accept()) {
            socket.getOutputStream().write((String.join("\r\n", replies) + "\r\n").getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            try (client) {
                episode.readAndDelete(READER, client);
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("*") && !line.startsWith("$"))
                    .collect(Collectors.joining(" "));
        }
    }
}
