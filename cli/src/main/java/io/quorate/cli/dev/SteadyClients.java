package io.quorate.cli.dev;

import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.Connection;
import io.quorate.server.client.RespClient.Refused;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Clients like those of an application: each writes its own keys and reads them back. If a node closes the
/// connection, the request is sent again to the next node, which is safe because no other client writes the key.
final class SteadyClients implements AutoCloseable {
    private static final int KEYS = 100;
    /// A request to a stopping node is answered by another node long before this.
    private static final long OPERATION_SECONDS_MAX = 30;

    private static final int ANSWER_MILLIS = 10_000;
    private static final long AGAIN_MILLIS = 5;

    private final List<ClientPort> ports;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread::new);
    /// Keys of this run only, so that values of an earlier run are never read.
    private final String prefix = "roll:" + ProcessHandle.current().pid() + ":";

    private long done;
    private long sentAgain;
    private long longestNanos;
    private final List<String> failures = new ArrayList<>();
    private volatile boolean isStopping;

    private SteadyClients(List<ClientPort> ports) {
        this.ports = ports;
    }

    static SteadyClients start(List<ClientPort> ports, int count) {
        var clients = new SteadyClients(ports);
        for (int client = 0; client < count; client++) {
            int number = client;
            clients.threads.execute(() -> clients.run(number));
        }
        return clients;
    }

    synchronized long failed() {
        return failures.size();
    }

    @Override
    public void close() {
        isStopping = true;
        threads.close();
    }

    /// The clients' statistics.
    @Override
    public synchronized String toString() {
        String text = String.format(
                Locale.ROOT,
                "operations: %,d; failed: %,d; longest wait: %d ms; sent again because a node closed: %,d",
                done,
                failures.size(),
                TimeUnit.NANOSECONDS.toMillis(longestNanos),
                sentAgain);
        return failures.isEmpty() ? text : text + "\nthe first that failed: " + failures.getFirst();
    }

    private void run(int number) {
        var client = new Client(number);
        try (client.connection) {
            for (int i = 0; !isStopping; i++) {
                String key = prefix + number + ":" + i % KEYS;
                String value = Integer.toString(i);
                client.expect("OK", "SET", key, value);
                client.expect(value, "GET", key);
            }
            for (int i = 0; i < KEYS; i++) client.ask("DEL", prefix + number + ":" + i);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void ended(long beganNanos, int attempts, @Nullable String failure) {
        done++;
        sentAgain += attempts - 1;
        longestNanos = Math.max(longestNanos, System.nanoTime() - beganNanos);
        if (failure != null) failures.add(failure);
    }

    private final class Client {
        private int node;
        private int attempts;
        private final Connection connection =
                new Connection(() -> ports.get(node).connect(ANSWER_MILLIS));

        Client(int number) {
            node = number % ports.size();
        }

        void expect(String expected, String... request) throws InterruptedException {
            long began = System.nanoTime();
            Object answer = ask(request);
            boolean isRight = expected.equals(answer);
            ended(began, attempts, isRight ? null : String.join(" ", request) + " was answered by " + answer);
        }

        /// The reply of the first node that gives one.
        Object ask(String... request) throws InterruptedException {
            long began = System.nanoTime();
            attempts = 0;
            while (true) {
                attempts++;
                try {
                    return Objects.requireNonNullElse(connection.client().ask(request), "nothing");
                } catch (IOException closed) {
                    connection.close();
                    node = (node + 1) % ports.size();
                    if (System.nanoTime() - began > TimeUnit.SECONDS.toNanos(OPERATION_SECONDS_MAX)) {
                        return new Refused(closed.toString());
                    }
                    TimeUnit.MILLISECONDS.sleep(AGAIN_MILLIS);
                }
            }
        }
    }
}
