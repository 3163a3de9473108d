package io.quorate.bench.single;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.LoadResult;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Share;
import io.quorate.bench.load.Subscribers;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// A load from our own generator.
///
/// @param requests are equally likely
/// @param before runs before the row, so that the row finds its data
record Generated(Plan plan, List<Request> requests, int connections, int pipeline, Preparation before)
        implements SingleNodeRow.Drive {
    private static final int FILL_CONNECTIONS = 16;
    private static final int FILL_PIPELINE = 16;
    private static final Duration WINDOW_WARM_UP = Duration.ofSeconds(1);

    /// Writes the data of a row.
    interface Preparation {
        void on(ServerProcess server) throws IOException;
    }

    /// Sends a request once for each key.
    static void fill(ServerProcess server, KeySpace keys, Request request) throws IOException {
        check(LoadGenerator.fill(server.address(), keys, request, FILL_CONNECTIONS, FILL_PIPELINE, 1));
    }

    static void check(LoadResult fill) throws IOException {
        if (!fill.errors().isEmpty()) throw new IOException("errors while the keys were written: " + fill.errors());
    }

    /// Every server has been warmed up with `GET` and `SET`.
    @Override
    public void prepare(ServerProcess server) throws IOException {
        before.on(server);
        if (!requests.stream().allMatch(request -> request.name().matches("[GS]ET"))) warmUp(server);
    }

    /// Sends the load for half of the plan's warm-up.
    void warmUp(ServerProcess server) throws IOException {
        Duration half = plan.warmUp().dividedBy(2);
        if (half.isPositive())
            LoadGenerator.run(on(share(server), 1), Duration.ZERO, half, LoadGenerator.WindowListener.NONE);
    }

    @Override
    public Sample window(ServerProcess server, Duration length, int round) throws IOException {
        var gauge = new Gauge(List.of(server));
        Duration warmUp = Collections.min(List.of(WINDOW_WARM_UP, length));
        return gauge.sample(LoadGenerator.run(on(share(server), round), warmUp, length, gauge));
    }

    Share share(ServerProcess server) {
        return Share.all(server.address(), KeySpace.of(plan.keys()));
    }

    LoadPlan on(Share share, long seed) {
        return new LoadPlan(List.of(share), KeySpace.of(plan.keys()), requests, connections, pipeline, seed);
    }

    /// The same load while so many clients subscribe to [Subscribers#CHANNEL]. They connect anew for each
    /// window, because a process may not have enough files for the subscribers of both servers.
    SingleNodeRow.Drive beside(int subscribers) {
        return new SingleNodeRow.Drive() {
            @Override
            public void prepare(ServerProcess server) throws IOException {
                try (Subscribers _ = Subscribers.connect(server.address(), subscribers)) {
                    warmUp(server);
                }
            }

            @Override
            public Sample window(ServerProcess server, Duration length, int round) throws IOException {
                try (Subscribers _ = Subscribers.connect(server.address(), subscribers)) {
                    return Generated.this.window(server, length, round);
                }
            }
        };
    }
}
