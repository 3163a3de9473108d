package io.quorate.cli.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.clients.Packages;
import io.quorate.cli.node.Launched;
import io.quorate.core.command.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// Client A takes a lock and is stopped with SIGSTOP past its lease. B takes the lock and writes. A wakes and writes.
@Tag("slow")
class PausedClientTest {
    private static final String FOLDER = "applications";
    private static final int LEASE_MILLIS = 1_000;

    /// Far longer than a client takes, even on a busy machine.
    private static final int MINUTES_MAX = 3;

    @TempDir
    private Path folder;

    /// @param replyToA the reply to A's late write
    /// @param owner the value that stays
    private record Outcome(String replyToA, String owner) {}

    @BeforeAll
    static void install() throws IOException {
        Packages.install(FOLDER);
    }

    @Test
    void quorateRefusesTheLateWrite() throws Exception {
        String data = folder.resolve("node").toString();
        try (var node = Launched.run(List.of(), "start", "--port", "0", "--admin-port", "-1", "--data", data)) {
            Outcome outcome = play(node.port(), "fenced");
            assertThat(outcome.replyToA()).startsWith("FENCED nothing was done");
            assertThat(outcome.owner()).isEqualTo("B");
        }
    }

    @Test
    void redisWithRedlockAcceptsIt() throws Exception {
        try (var redis = RedisServer.startFromPath(folder)) {
            assertThat(play(redis.port(), "redlock")).isEqualTo(new Outcome("OK", "A"));
        }
    }

    private static Outcome play(int port, String kind) throws IOException, InterruptedException {
        try (var a = new Holder(port, kind, "A")) {
            a.awaitLock();
            a.signal("STOP");
            try (var b = new Holder(port, kind, "B")) {
                b.awaitLock();
                assertThat(b.write()).isEqualTo("OK");
            }
            a.signal("CONT");
            String reply = a.write();
            try (var reader = new Jedis("127.0.0.1", port, (int) TimeUnit.MINUTES.toMillis(MINUTES_MAX))) {
                return new Outcome(reply, reader.get("{job}owner"));
            }
        }
    }

    /// The script `paused.mjs` in a process of its own.
    private static final class Holder implements AutoCloseable {
        private final Process process;

        Holder(int port, String kind, String name) throws IOException {
            process = new ProcessBuilder("node", "paused.mjs", "" + port, kind, name, "" + LEASE_MILLIS)
                    .directory(Packages.installed(FOLDER).toFile())
                    .redirectErrorStream(true)
                    .start();
            // Killing the process ends its output.
            CompletableFuture.delayedExecutor(MINUTES_MAX, TimeUnit.MINUTES).execute(this::close);
        }

        void awaitLock() throws IOException {
            assertThat(process.inputReader().readLine()).isEqualTo("locked");
        }

        void signal(String name) throws IOException, InterruptedException {
            Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
            assertThat(kill.waitFor()).isZero();
        }

        /// Lets the client write, and returns the reply that it got.
        String write() throws IOException {
            process.getOutputStream().close();
            return process.inputReader().readLine();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }
}
