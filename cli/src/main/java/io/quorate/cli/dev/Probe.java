package io.quorate.cli.dev;

import io.quorate.cli.status.ClientPort;
import io.quorate.cli.status.Connection;
import io.quorate.server.client.RespClient;
import io.quorate.server.console.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// A client of the lab that stays with one node: in each round it adds one to a table's counter, and then reads it.
final class Probe {
    static final long ROUND_MILLIS = 500;

    /// Rounds that are kept.
    static final int ROUNDS = 60;

    /// Longer than a node without a majority takes to refuse.
    private static final int ANSWER_MILLIS = 10_000;

    private static final char ACKNOWLEDGED = 'a';
    private static final char REFUSED = 'r';
    private static final char UNCERTAIN = 'u';
    private static final char WAITING = 'w';
    private static final char UNREACHABLE = 'x';
    private static final char NONE = '-';

    private final String node;
    private final String key;

    /// The outcome of the write in each round, and the value that was read, by the numbers of the rounds.
    private final NavigableMap<Long, Character> outcomes = new TreeMap<>();

    private final NavigableMap<Long, Long> values = new TreeMap<>();
    private long acknowledgedCount;
    private long uncertainCount;
    private double latencyMillis;
    private String error = "";
    private boolean isRunning;

    /// Belongs to the probe's thread.
    private final Connection connection;

    Probe(String node, ClientPort port, String key) {
        this.node = node;
        this.key = key;
        connection = new Connection(() -> port.connect(ANSWER_MILLIS));
    }

    /// The number of the present round.
    static long round() {
        return System.currentTimeMillis() / ROUND_MILLIS;
    }

    /// Has the probe run as long as it is wanted, unless it runs already.
    synchronized void run(BooleanSupplier isWanted) {
        if (isRunning) return;
        isRunning = true;
        Thread.ofVirtual().name("lab").start(() -> {
            try {
                while (isWanted.getAsBoolean()) step();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                connection.close();
                synchronized (this) {
                    isRunning = false;
                    outcomes.put(round() + 1, NONE);
                }
            }
        });
    }

    /// All probes write at the same time and read later, so that they read the same unless their nodes differ.
    private void step() throws InterruptedException {
        long round = round() + 1;
        sleepUntil(round * ROUND_MILLIS);
        if (!write(round)) return;
        long answered = round();
        sleepUntil(answered * ROUND_MILLIS + ROUND_MILLIS * 7 / 10);
        try {
            if (connection.client().ask("GET", key) instanceof String value && value.matches("-?\\d{1,18}"))
                read(answered, Long.parseLong(value));
        } catch (IOException _) {
            connection.close();
        }
    }

    /// @return true if the write was acknowledged
    private boolean write(long round) {
        waits(round);
        long began = System.nanoTime();
        boolean isSent = false;
        try {
            RespClient its = connection.client();
            isSent = true;
            if (its.ask("INCR", key) instanceof RespClient.Refused(String message)) {
                note(message.startsWith("UNCERTAIN") ? UNCERTAIN : REFUSED, message);
                return false;
            }
            acknowledged(System.nanoTime() - began);
            return true;
        } catch (IOException _) {
            connection.close();
            note(isSent ? UNCERTAIN : UNREACHABLE, isSent ? "no reply" : "no connection");
            return false;
        }
    }

    private synchronized void acknowledged(long nanos) {
        acknowledgedCount++;
        latencyMillis = Math.rint(nanos / 1e4) / 100;
        note(ACKNOWLEDGED, "");
    }

    /// Notes that a write has begun. After a failure that one stands instead.
    private synchronized void waits(long round) {
        if (error.isEmpty()) outcomes.put(round, WAITING);
    }

    private synchronized void note(char outcome, String why) {
        long now = round();
        outcomes.put(now, outcome);
        outcomes.headMap(now - 2 * ROUNDS).clear();
        if (outcome == UNCERTAIN) uncertainCount++;
        error = why;
    }

    private synchronized void read(long round, long value) {
        values.put(round, value);
        values.headMap(round - 2 * ROUNDS).clear();
    }

    /// The rounds up to one, for the API.
    synchronized Json describe(long last) {
        var marks = new StringBuilder();
        List<Optional<Long>> read = new ArrayList<>();
        for (long round = last - ROUNDS + 1; round <= last; round++) {
            Map.Entry<Long, Character> known = outcomes.floorEntry(round);
            // An outcome stands while the probe waits for the next.
            marks.append(known == null ? NONE : known.getValue());
            read.add(Optional.ofNullable(values.get(round)));
        }
        return new Json()
                .put("node", node)
                .put("outcomes", marks.toString())
                .put("values", read)
                .put("acknowledged", acknowledgedCount)
                .put("uncertain", uncertainCount)
                .put("latency-ms", latencyMillis)
                .put("error", error);
    }

    private static void sleepUntil(long millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(Math.min(ROUND_MILLIS, millis - System.currentTimeMillis()));
    }
}
