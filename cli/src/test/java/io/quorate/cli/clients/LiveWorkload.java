package io.quorate.cli.clients;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.partition.HashSlot;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Applications that use client libraries continuously, and the times since which they are served.
///
/// Applications whose library never repeats a request share their keys and counters. A library that repeats requests
/// may apply a write a second time, after another application's write, so applications with such a library write to a
/// key of their own. Lettuce's client for clusters repeats a write even after it has reported a timeout, whenever the
/// node is back, and so after later writes of the same application. Therefore an application continues with another
/// key when the outcome of a write is unknown.
final class LiveWorkload implements AutoCloseable {
    private static final int SHARED_KEYS = 6;
    /// Successes in a row, each on a key that the dead node had led, that are no accident.
    private static final int SUCCESSES = 20;
    /// Long enough for a busy machine; a client that takes longer never recovers.
    private static final long WITHIN_NANOS = TimeUnit.MINUTES.toNanos(3);

    private static final long STOP_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(30);

    /// Pause between requests. Without it, applications whose requests are refused at once take the processors from
    /// the nodes that must recover.
    private static final long THINK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /// Errors that guarantee that the request had no effect.
    private static final List<String> REFUSALS =
            List.of("TRYAGAIN ", "NOQUORUM ", "CLUSTERDOWN ", "OVERLOADED ", "LOADING ");

    /// An application, and its results since the last [#awaitServed].
    private final class Application {
        private final int number;
        private final String name;
        private final LiveClient client;
        private final boolean isCluster;
        private final boolean isSharing;
        private final SplittableRandom random;
        private final TreeSet<String> complaints = new TreeSet<>();
        private int failures;
        private int successes;
        private long servedSinceNanos;
        /// True if the application reads before it writes again, so that unknown writes do not accumulate.
        private boolean isCautious;
        /// Number of writes to the application's own key with an unknown outcome.
        private final AtomicInteger abandoned = new AtomicInteger();

        private String asked = "nothing";
        private long askedNanos;

        Application(int number, Library library, LiveClient client, SplittableRandom random) {
            this.number = number;
            name = library.name();
            this.client = client;
            isCluster = library.isCluster();
            isSharing = !library.resends();
            this.random = random;
        }

        void run() {
            while (!isStopping) {
                List<String> now = keys;
                int choice = isCautious ? 3 : random.nextInt(4);
                if (choice == 0 && isSharing) {
                    String key = now.get(random.nextInt(SHARED_KEYS / 2));
                    ask(history.increment(number, key), "INCR", key);
                } else if (choice <= 1) {
                    String key = isSharing ? shared(now) : own(now);
                    String value = history.freshValue();
                    ask(history.write(number, key, value), "SET", key, value);
                } else {
                    int any = random.nextInt(SHARED_KEYS / 2 + applications.size());
                    String key = isSharing || any >= applications.size()
                            ? shared(now)
                            : applications.get(any).own(now);
                    ask(history.read(number, key), "GET", key);
                }
                LockSupport.parkNanos(THINK_NANOS);
            }
        }

        private String shared(List<String> now) {
            return now.get(SHARED_KEYS / 2 + random.nextInt(SHARED_KEYS / 2));
        }

        /// The application's own key, in the slot of its given key.
        private String own(List<String> now) {
            return '{' + now.get(SHARED_KEYS + number) + '}' + abandoned.get();
        }

        private void ask(LiveHistory.Pending pending, String call, String... words) {
            synchronized (LiveWorkload.this) {
                asked = call + ' ' + words[0];
                askedNanos = System.nanoTime();
            }
            try {
                pending.answered(client.ask(call, words));
                succeeded();
            } catch (Exception failure) {
                // A read has no effect.
                if (call.equals("GET") || isRefused(failure)) pending.refused();
                else abandoned.incrementAndGet();
                failed(failure);
            }
        }

        private boolean isRefused(Exception failure) {
            String text = failure.toString();
            return REFUSALS.stream().anyMatch(text::contains);
        }

        private void succeeded() {
            synchronized (LiveWorkload.this) {
                isCautious = false;
                if (successes++ == 0) servedSinceNanos = System.nanoTime();
                if (successes == SUCCESSES) LiveWorkload.this.notifyAll();
            }
        }

        private void failed(Exception failure) {
            synchronized (LiveWorkload.this) {
                isCautious = true;
                successes = 0;
                failures++;
                complaints.add(failure.toString().replaceAll("\\d{2,}", "N"));
            }
        }

        private String report(long sinceNanos) {
            String since = successes < SUCCESSES
                    ? "NOT SERVED, waits for " + asked + " for " + millis(askedNanos, System.nanoTime())
                    : millis(sinceNanos, servedSinceNanos);
            List<String> said = client.complaints();
            return String.format("%-28s %s, %d failures %s", name, since, failures, complaints)
                    + (said.isEmpty() ? "" : "\n  it said: " + String.join("\n  ", said));
        }

        /// True if the library's map has the leaders that a node reports.
        private boolean knows(SlotMap map) {
            try {
                for (String key : keys.subList(SHARED_KEYS / 2, SHARED_KEYS)) {
                    int slot = HashSlot.of(key.getBytes(StandardCharsets.UTF_8));
                    int leader = map.leaders().get(slot);
                    if (leader == 0 || client.leader(slot) != leader) return false;
                }
                return true;
            } catch (Exception stillLooking) {
                return false;
            }
        }
    }

    private final LiveHistory history = new LiveHistory();
    private final List<Application> applications = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final SplittableRandom random;
    /// Counters, shared registers, then one register for each application.
    private volatile List<String> keys = List.of();

    private volatile boolean isStopping;

    LiveWorkload(SplittableRandom random) {
        this.random = random;
    }

    private static String millis(long from, long to) {
        return TimeUnit.NANOSECONDS.toMillis(to - from) + " ms";
    }

    /// Adds an application, which begins with the first [#use].
    void add(Library library, LiveClient client) {
        applications.add(new Application(applications.size(), library, client, random.split()));
    }

    int keyCount() {
        return SHARED_KEYS + applications.size();
    }

    /// Makes all applications use other keys.
    void use(List<String> fresh) {
        keys = List.copyOf(fresh);
        if (!threads.isEmpty()) return;
        for (Application each : applications) {
            threads.add(Thread.ofPlatform().daemon().name(each.name).start(each::run));
        }
    }

    /// Waits until all applications are served reliably; earlier replies do not count.
    ///
    /// @param sinceNanos start of the measured times
    /// @return a line for each application: the time until it was served, and the errors before that
    synchronized List<String> awaitServed(long sinceNanos) throws InterruptedException {
        for (Application each : applications) {
            each.successes = 0;
            each.failures = 0;
            each.complaints.clear();
        }
        long deadline = System.nanoTime() + WITHIN_NANOS;
        while (applications.stream().anyMatch(each -> each.successes < SUCCESSES)) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                throw new AssertionError("not all are served again:\n" + String.join("\n", report(sinceNanos)));
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return report(sinceNanos);
    }

    private List<String> report(long sinceNanos) {
        return applications.stream().map(each -> each.report(sinceNanos)).toList();
    }

    /// Waits until the libraries' own maps have the leaders that a node reports.
    ///
    /// @param witness a connection to that node
    void awaitMaps(RespClient witness) throws IOException {
        await().untilAsserted(() -> {
            SlotMap map = SlotMap.of(witness);
            assertThat(applications.stream()
                            .filter(each -> each.isCluster && !each.knows(map))
                            .map(each -> each.name))
                    .as("clients that know other leaders")
                    .isEmpty();
        });
    }

    /// Stops the applications, each after its current reply.
    ///
    /// @return their requests and replies
    LiveHistory stop() throws InterruptedException {
        isStopping = true;
        long deadline = System.nanoTime() + STOP_WITHIN_NANOS;
        for (Thread thread : threads) {
            long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (!thread.join(Duration.ofMillis(Math.max(1, millis)))) {
                throw new AssertionError(thread.getName() + " still waits for an answer:\n"
                        + String.join("\n", report(deadline - STOP_WITHIN_NANOS)));
            }
        }
        return history;
    }

    @Override
    public void close() {
        isStopping = true;
        for (Application application : applications) application.client.close();
    }
}
