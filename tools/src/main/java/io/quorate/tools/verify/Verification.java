package io.quorate.tools.verify;

import io.quorate.cli.workload.Changes;
import io.quorate.cli.workload.Entries;
import io.quorate.cli.workload.Finding;
import io.quorate.cli.workload.Registers;
import io.quorate.cli.workload.Session;
import io.quorate.cli.workload.Workload;
import io.quorate.verify.linearizability.Linearizability;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A run of `verify`: set-up, work at a bounded rate, checks, and clean-up.
final class Verification {
    /// Fewer successful operations of a workload prove nothing.
    static final int OPERATIONS_MIN = 100;

    private static final int CLIENTS = 3;
    private static final long SECOND = 1_000_000;
    private static final long RETRY_MICROS = 200_000;
    private static final long GAP_MICROS_MIN = 500_000;

    /// Clients change their servers, so that they meet all of them.
    private static final long CONNECTION_MICROS = 5 * SECOND;

    /// The result of one workload.
    record Checked(String name, Finding finding, Service service, List<Service.Gap> gaps) {}

    /// @param micros the time for which the clients have worked
    /// @param gapMicros the least length of a gap
    record Result(Instant began, long micros, long gapMicros, List<Checked> checks, List<String> notes) {
        Finding.Verdict verdict() {
            return checks.stream()
                    .map(each -> each.finding().verdict())
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private final Servers servers;
    private final int rate;
    private final Duration patience;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Map<Workload, Service> services = new LinkedHashMap<>();
    private final CountDownLatch begun = new CountDownLatch(1);
    private long beganNanos;

    /// @param rate operations a second, of all workloads
    /// @param patience the longest wait for the servers, for the checks and again for cleaning up
    Verification(Servers servers, int rate, Duration patience) {
        this.servers = servers;
        this.rate = rate;
        this.patience = patience;
    }

    /// Ends the work of the clients early. For any thread.
    void stop() {
        stopped.countDown();
    }

    /// The least number of successful operations of a workload so far. For any thread.
    int progress() {
        return begun.getCount() > 0
                ? 0
                : services.values().stream()
                        .mapToInt(Service::successCount)
                        .min()
                        .orElse(0);
    }

    private long now() {
        return (System.nanoTime() - beganNanos) / 1_000;
    }

    /// @param say takes a sentence about each step
    Result run(Duration length, Consumer<String> say) throws IOException, InterruptedException {
        try {
            List<String> notes = new ArrayList<>(servers.setUp());
            notes.forEach(say);
            for (Workload each : List.of(
                    new Registers(servers.prefix() + "register", Linearizability.STATES_MAX),
                    new Transactions(servers.prefix()),
                    new Entries(servers.prefix() + "entry", 0),
                    new Sets(servers))) services.put(each, new Service());
            servers.feedTable().ifPresent(table -> services.put(new Changes(table), new Service()));
            say.accept(
                    "The clients work for " + length.toSeconds() + " s; Ctrl-C ends that early. Break what you like.");
            Instant began = Instant.now();
            long micros = work(length);
            say.accept("Checking.");
            long gapMicros = Math.max(GAP_MICROS_MIN, 2 * pauseMicros());
            return new Result(began, micros, gapMicros, check(micros, gapMicros), notes);
        } finally {
            cleanUp(say);
        }
    }

    /// The time from one operation of a client to its next.
    private long pauseMicros() {
        return SECOND * CLIENTS * services.size() / rate;
    }

    private long work(Duration length) throws InterruptedException {
        beganNanos = System.nanoTime();
        begun.countDown();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> clients = new ArrayList<>();
            services.forEach((workload, service) -> {
                for (int i = 0; i < CLIENTS; i++) {
                    var session = new Session(servers, clients.size() + 1, this::now);
                    clients.add(threads.submit(() -> serve(workload, service, session)));
                }
            });
            var _ = stopped.await(length.toNanos(), TimeUnit.NANOSECONDS);
            long micros = now();
            stop();
            for (Future<?> client : clients) client.get();
            return micros;
        } catch (ExecutionException bug) {
            throw new IllegalStateException(bug);
        } finally {
            stop();
        }
    }

    /// The clients of a workload keep the same beat, so that their operations overlap.
    private boolean serve(Workload workload, Service service, Session session) throws InterruptedException {
        try (session) {
            long changed = 0;
            do {
                if (now() - changed > CONNECTION_MICROS) {
                    session.close();
                    changed = now();
                }
                try {
                    workload.step(session);
                    service.succeeded(this::now);
                } catch (IOException failure) {
                    service.failed(now(), failure);
                }
            } while (!stopped.await(pauseMicros() - now() % pauseMicros(), TimeUnit.MICROSECONDS));
            return true;
        }
    }

    private List<Checked> check(long micros, long gapMicros) throws InterruptedException {
        List<Checked> checks = new ArrayList<>();
        long until = now() + patience.toNanos() / 1_000;
        try (var session = new Session(servers, 0, this::now)) {
            for (var each : services.entrySet()) {
                Finding finding = judge(each.getKey(), session, until);
                int count = each.getValue().successCount();
                if (finding.verdict() == Finding.Verdict.HOLDS && count < OPERATIONS_MIN)
                    finding = Finding.undecided(
                            "only " + count + " operations have succeeded, and a verdict needs " + OPERATIONS_MIN);
                checks.add(new Checked(
                        each.getKey().name(),
                        finding,
                        each.getValue(),
                        each.getValue().gaps(gapMicros, micros)));
            }
        }
        return checks;
    }

    private Finding judge(Workload workload, Session session, long until) throws InterruptedException {
        while (true) {
            try {
                return workload.check(session);
            } catch (IOException failure) {
                if (now() > until)
                    return Finding.undecided(
                            "after " + patience.toSeconds() + " s of waiting: " + failure.getMessage());
                TimeUnit.MICROSECONDS.sleep(RETRY_MICROS);
            }
        }
    }

    private void cleanUp(Consumer<String> say) throws InterruptedException {
        long began = System.nanoTime();
        while (true) {
            try {
                servers.cleanUp(() -> services.keySet().stream().flatMap(Workload::keys))
                        .forEach(say);
                return;
            } catch (IOException failure) {
                if (System.nanoTime() - began > patience.toNanos()) {
                    say.accept("Not cleaned up: " + failure.getMessage() + ". Later, " + servers.leftovers() + ".");
                    return;
                }
                TimeUnit.MICROSECONDS.sleep(RETRY_MICROS);
            }
        }
    }
}
