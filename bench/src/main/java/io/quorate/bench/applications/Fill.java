package io.quorate.bench.applications;

import io.quorate.bench.cluster.LocalCluster;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// Follows the rate of an application while other keys make its table split.
final class Fill {
    private static final int KEYS_A_REQUEST = 2_000;
    private static final int ANSWER_MILLIS = 120_000;
    /// Moves that last longer after the last key are stuck.
    private static final Duration MOVES_MAX = Duration.ofMinutes(15);

    private Fill() {}

    /// Writes the keys, and goes on until nothing has moved for a quarter of the time to settle.
    /// Each phase becomes a row.
    static void measure(Application application, Deployment store, ApplicationsOptions options, Runner runner)
            throws IOException, InterruptedException {
        LocalCluster cluster = store.cluster().orElseThrow();
        var writer = new FutureTask<>(() -> write(store.entry().address(), options));
        Thread.ofPlatform().daemon().name("fill").start(writer);
        Map<String, Application.Work> phases = new LinkedHashMap<>();
        double calmSeconds = 0;
        boolean wasMoving = false;
        try {
            while (calmSeconds < Sample.seconds(options.settle()) / 4) {
                boolean isFilling = !writer.isDone();
                if (!isFilling && System.nanoTime() - writer.get() > MOVES_MAX.toNanos() && wasMoving)
                    throw new IOException("the moves did not end within " + MOVES_MAX.toMinutes() + " minutes");
                Application.Work work = application.run(options.plan().window());
                boolean isMoving = cluster.isMoving();
                List<LocalCluster.Part> parts = cluster.parts(Deployment.TABLE);
                String phase = (isFilling ? "filling, " : "filled, ")
                        + (isMoving || wasMoving ? "during moves" : "partitions: " + parts.size());
                phases.merge(phase, work, Application.Work::plus);
                long keyCount =
                        parts.stream().mapToLong(LocalCluster.Part::keyCount).sum();
                runner.progress(phase + ", " + keyCount + " keys: " + Figures.rate(work.rate()) + "/s");
                calmSeconds = isFilling || isMoving ? 0 : calmSeconds + work.seconds();
                wasMoving = isMoving;
            }
        } catch (ExecutionException failure) {
            throw new IOException("the other keys were not written: " + failure.getMessage(), failure);
        } finally {
            writer.cancel(true);
            phases.forEach((phase, work) ->
                    runner.add(phase + Figures.figure(" (%.0f s)", work.seconds()), work.rate(), Reading.RATE));
        }
    }

    /// Writes the keys, and returns the time of the last reply, by [System#nanoTime].
    private static long write(InetSocketAddress node, ApplicationsOptions options) throws IOException {
        String value = "v".repeat(options.plan().valueBytes());
        try (var client = new RespClient(node, ANSWER_MILLIS)) {
            for (long first = 0; first < options.fillKeys() && !Thread.interrupted(); first += KEYS_A_REQUEST) {
                List<String> words = new ArrayList<>(List.of("MSET"));
                for (long number = first; number < Math.min(first + KEYS_A_REQUEST, options.fillKeys()); number++)
                    words.addAll(List.of("other:" + number, value));
                client.send(List.<String[]>of(words.toArray(String[]::new)));
                Object reply = client.receive();
                if (!"OK".equals(reply)) throw new IOException("MSET " + words.get(1) + ": " + reply);
            }
        }
        return System.nanoTime();
    }
}
