package io.quorate.bench.single;

import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.ExpectedReply;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadResult;
import io.quorate.bench.load.Request;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Measures a script that deletes many keys without declaring them. An operation is one deleted key.
record Deletion(Plan plan) implements SingleNodeRow.Drive {
    private static final KeySpace KEYS = new KeySpace("doomed:", 50_000);

    /// Fails unless it finds all keys.
    private static final String SCRIPT = "local n = 0 for i = 0, " + (KEYS.count() - 1) + " do"
            + " n = n + redis.call('DEL', string.format('" + KEYS.prefix() + "%012d', i)) end"
            + " assert(n == " + KEYS.count() + ", 'keys were missing') return n";

    @Override
    public void prepare(ServerProcess server) throws IOException {
        if (plan.warmUp().isPositive()) window(server, plan.warmUp().dividedBy(2), 0);
    }

    /// Writes the keys and runs the script, again and again for the length of a window. Only the time between a
    /// script's request and its reply is measured. The processor time of one script would be too coarse.
    @Override
    public Sample window(ServerProcess server, Duration length, int round) throws IOException {
        Request script = Request.of(ExpectedReply.POSITIVE_INTEGER, "EVAL", SCRIPT, 0);
        long began = System.nanoTime();
        long keys = 0;
        Duration elapsed = Duration.ZERO;
        Duration cpu = Duration.ZERO;
        do {
            Generated.fill(server, KEYS, Request.set(plan.valueBytes()));
            Calm.await(List.of(server));
            Duration before = server.cpuTime();
            LoadResult run = LoadGenerator.fill(server.address(), KeySpace.of(1), script, 1, 1, 1);
            cpu = cpu.plus(server.cpuTime().minus(before));
            if (!run.errors().isEmpty()) return Sample.failed(run.errors().firstKey());
            elapsed = elapsed.plus(run.elapsed());
            keys += KEYS.count();
        } while (System.nanoTime() - began < length.toNanos());
        return Sample.of(keys / Sample.seconds(elapsed), Sample.seconds(cpu) * 1e6 / keys, Map.of());
    }
}
