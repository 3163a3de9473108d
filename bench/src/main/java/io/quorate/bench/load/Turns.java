package io.quorate.bench.load;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Two loads that take short turns on connections that stay open. The speed of a machine drifts by several percent
/// within seconds, but little between two turns, so pairs of turns show a difference of one percent.
public final class Turns {
    /// About the length of a turn: long beside a round trip, and short beside the drift.
    private static final Duration TURN = Duration.ofMillis(20);

    /// A turn has at least so many round trips on each connection, so that its start and end weigh little.
    private static final int ROUND_TRIPS_MIN = 8;

    private Turns() {}

    /// The processor time of the server so far.
    public interface ServerClock {
        Duration cpuTime() throws IOException;
    }

    /// One turn of one load.
    public record Turn(long requests, Duration elapsed, Duration serverCpu) {}

    /// A turn of each load, one directly after the other, with the same number of requests.
    public record Pair(Turn base, Turn other) {}

    /// @param errors as [LoadResult#errors], of both loads; reads that found nothing are errors, too
    public record Result(List<Pair> pairs, SortedMap<String, Long> errors) {}

    /// Runs both loads in turns: for the warm-up without measuring, then for twice the window.
    ///
    /// @throws IOException if a connection fails or stalls
    public static Result run(LoadPlan base, LoadPlan other, Duration warmUp, Duration window, ServerClock server)
            throws IOException {
        try (var one = new ClosedLoop(base);
                var two = new ClosedLoop(other)) {
            long least = (long) ROUND_TRIPS_MIN * base.connections() * base.pipeline();
            long requests = least;
            long began = System.nanoTime();
            do {
                long nanos = turn(one, requests, server).elapsed().toNanos();
                nanos += turn(two, requests, server).elapsed().toNanos();
                long fitting = requests * 2 * TURN.toNanos() / nanos;
                requests = Math.max(least, (3 * requests + fitting) / 4);
            } while (System.nanoTime() - began < warmUp.toNanos());

            List<Pair> pairs = new ArrayList<>();
            began = System.nanoTime();
            do {
                // Each load goes first as often as the other.
                pairs.add(new Pair(turn(one, requests, server), turn(two, requests, server)));
                Turn early = turn(two, requests, server);
                pairs.add(new Pair(turn(one, requests, server), early));
            } while (System.nanoTime() - began < 2 * window.toNanos());
            return new Result(pairs, errors(one.tally(), two.tally()));
        }
    }

    private static Turn turn(ClosedLoop loop, long requests, ServerClock server) throws IOException {
        Duration cpu = server.cpuTime();
        long began = System.nanoTime();
        loop.start(requests);
        loop.runOut();
        Duration elapsed = Duration.ofNanos(System.nanoTime() - began);
        return new Turn(requests, elapsed, server.cpuTime().minus(cpu));
    }

    private static SortedMap<String, Long> errors(Tally one, Tally two) {
        SortedMap<String, Long> errors = new TreeMap<>(one.errors());
        two.errors().forEach((text, count) -> errors.merge(text, count, Long::sum));
        long absent = one.absent() + two.absent();
        if (absent > 0) errors.put("keys that were written and are missing", absent);
        return errors;
    }
}
