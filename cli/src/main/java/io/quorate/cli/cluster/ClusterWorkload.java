package io.quorate.cli.cluster;

import io.quorate.cli.status.Connection;
import io.quorate.cli.workload.Endpoints;
import io.quorate.cli.workload.Session;
import io.quorate.cli.workload.UnexplainedException;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Clients that run the workloads of one [Episode] after another, as fast as any node answers. No request is
/// sent twice. After a broken connection or a refusal a client continues with another node.
public final class ClusterWorkload implements AutoCloseable {
    private static final int CLIENTS = 6;
    /// Time after which a client leaves a node that does not answer.
    private static final int ANSWER_MILLIS = 1_000;
    /// Longer for the client that reads everything back, because it needs an answer from this node.
    private static final int READ_BACK_MILLIS = 10_000;
    /// A cluster with a live majority that answers no client for this long hangs.
    private static final long SILENCE_SECONDS_MAX = 60;
    /// Pause before the next node is tried, if none listens at this one.
    private static final long AGAIN_NANOS = 5_000_000;
    /// Time for which sparing clients keep their full speed after a wait for answers, which a fault usually follows.
    private static final long BUSY_NANOS = 300_000_000;

    private static final long SPARING_NANOS = 50_000_000;

    /// Number of requests by outcome.
    ///
    /// @param answered executed as requested
    /// @param refused certainly without effect
    /// @param uncertain with an error reply that says so
    /// @param unanswered with a broken connection, or a client that moved to another node
    public record Outcomes(long answered, long refused, long uncertain, long unanswered) {}

    private final ClusterProcesses cluster;
    private final int ballastBytes;
    private final long beganNanos = System.nanoTime();

    private final List<String> surprises = new ArrayList<>();
    /// The codes of all refusals.
    private final Set<String> errors = new TreeSet<>();

    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread::new);
    /// Finished episodes that are not checked yet.
    private final Deque<Episode> over = new ArrayDeque<>();

    /// The episode of each step that a client is in.
    private final List<Episode> underWay = new ArrayList<>();

    private final List<String> tables;
    private Episode current;
    private long answered;
    private long refused;
    private long uncertain;
    private long unanswered;
    private long lastAnswerNanos = System.nanoTime();
    private long silenceNanosMax;

    private volatile boolean isStopping;

    /// True if the clients pause between their requests, but for the time before `busyUntilNanos`.
    private volatile boolean isSparing;

    private volatile long busyUntilNanos = System.nanoTime();

    private ClusterWorkload(ClusterProcesses cluster, int ballastBytes, List<String> tables) {
        this.cluster = cluster;
        this.tables = tables;
        this.ballastBytes = ballastBytes;
        current = new Episode("0", tables, ballastBytes);
    }

    /// Starts clients that run until [#close].
    public static ClusterWorkload start(ClusterProcesses cluster, SplittableRandom random) {
        return start(cluster, random, 0);
    }

    /// Like [#start(ClusterProcesses, SplittableRandom)], with long values.
    ///
    /// @param ballastBytes approximate length of the values, to fill a disk
    static ClusterWorkload start(ClusterProcesses cluster, SplittableRandom random, int ballastBytes) {
        return start(new ClusterWorkload(cluster, ballastBytes, List.of("")), random);
    }

    /// Like [#start(ClusterProcesses, SplittableRandom)], in several linearizable tables.
    ///
    /// @param tables the beginnings of their keys, such as `orders:`
    public static ClusterWorkload start(ClusterProcesses cluster, SplittableRandom random, List<String> tables) {
        return start(new ClusterWorkload(cluster, 0, tables), random);
    }

    private static ClusterWorkload start(ClusterWorkload workload, SplittableRandom random) {
        for (int client = 0; client < CLIENTS; client++) {
            int number = client;
            SplittableRandom own = random.split();
            workload.threads.execute(() -> workload.run(number, own));
        }
        return workload;
    }

    /// Has the clients slow down while nobody [waits for them][#awaitAnswers], so that nodes start and stop sooner.
    public ClusterWorkload sparing() {
        isSparing = true;
        return this;
    }

    /// Switches to new keys, so that uncertain outcomes do not accumulate.
    public synchronized void use(String prefix) {
        over.add(current);
        current = new Episode(prefix, tables, ballastBytes);
    }

    /// Waits until this many more requests are answered.
    ///
    /// @throws IllegalStateException if no request is answered for a minute
    public synchronized void awaitAnswers(long count) throws InterruptedException {
        long until = answered + count;
        long begun = System.nanoTime();
        while (answered < until) {
            busyUntilNanos = System.nanoTime() + BUSY_NANOS;
            long silentNanos = System.nanoTime() - Math.max(begun, lastAnswerNanos);
            if (silentNanos > TimeUnit.SECONDS.toNanos(SILENCE_SECONDS_MAX)) {
                throw new IllegalStateException(
                        "no client was answered for " + SILENCE_SECONDS_MAX + " s; " + cluster.output());
            }
            TimeUnit.SECONDS.timedWait(this, 1);
        }
    }

    public synchronized Outcomes outcomes() {
        return new Outcomes(answered, refused, uncertain, unanswered);
    }

    /// True if a client received a refusal with this code.
    synchronized boolean wasTold(String error) {
        return errors.contains(error);
    }

    /// The longest time without any reply to a client, since the last call.
    public synchronized Duration takeLongestSilence() {
        long longest = Math.max(silenceNanosMax, System.nanoTime() - lastAnswerNanos);
        silenceNanosMax = 0;
        return Duration.ofNanos(longest);
    }

    /// Stops the clients after their current requests.
    @Override
    public void close() {
        isStopping = true;
        threads.close();
    }

    // ---- What came of it ----

    /// Checks the replies that clients received, and the data, which is read back from a cluster that must answer,
    /// and then deleted. Covers keys that are no longer in use: after [#close], all keys.
    ///
    /// @return the violations; empty if every reply can be explained
    public List<String> violations() throws InterruptedException {
        return violations(_ -> {});
    }

    /// Like [#violations()].
    ///
    /// @param slow is told each time that the read-back has waited for a node in vain
    public List<String> violations(Consumer<String> slow) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        Duration patience = Duration.ofSeconds(SILENCE_SECONDS_MAX);
        try (var reader = new Session(new ReadBack(cluster, slow), CLIENTS, this::micros, patience)) {
            for (Episode episode : takeOver()) wrong.addAll(episode.checkAndDelete(reader));
        } catch (IOException failure) {
            throw new IllegalStateException(
                    "written data cannot be read back: " + failure.getMessage() + "; " + cluster.output(), failure);
        }
        synchronized (this) {
            wrong.addAll(surprises);
            surprises.clear();
        }
        return wrong;
    }

    private synchronized List<Episode> takeOver() throws InterruptedException {
        if (isStopping) use("none");
        List<Episode> taken = List.copyOf(over);
        over.clear();
        // The clients get a reply, move to another node, or find their connection broken.
        while (!Collections.disjoint(taken, underWay)) TimeUnit.SECONDS.timedWait(this, 1);
        return taken;
    }

    /// The nodes, for the client that reads everything back.
    private record ReadBack(ClusterProcesses cluster, Consumer<String> slow) implements Endpoints {
        @Override
        public RespClient connect(int turn) throws IOException {
            // In the order of a connection, deletions may run one at a time: slower than clients write new keys.
            return Connection.greeted(
                    new AnyNode(cluster, READ_BACK_MILLIS).connect(turn), "CLIENT", "CAPA", "key-order");
        }

        @Override
        public void silent(int turn, String request) {
            slow.accept(ClusterProcesses.name(turn % cluster.size()) + " was silent for " + READ_BACK_MILLIS / 1_000
                    + " s until " + Instant.now() + "; the read-back is at " + request);
        }
    }

    // ---- A client ----

    private void run(int client, SplittableRandom random) {
        try (var session = new Session(new AnyNode(cluster, ANSWER_MILLIS), client, this::micros)) {
            while (!isStopping) {
                Episode episode = beginStep();
                try {
                    episode.drawn(random).step(session);
                    countAnswer();
                } catch (IOException failure) {
                    if (!countFailure(failure)) LockSupport.parkNanos(AGAIN_NANOS);
                } finally {
                    endStep(episode);
                }
                spare();
            }
        }
    }

    private long micros() {
        return (System.nanoTime() - beganNanos) / 1_000;
    }

    private void spare() {
        if (isSparing && System.nanoTime() - busyUntilNanos > 0) LockSupport.parkNanos(SPARING_NANOS);
    }

    private synchronized Episode beginStep() {
        underWay.add(current);
        return current;
    }

    private synchronized void endStep(Episode episode) {
        underWay.remove(episode);
        notifyAll();
    }

    private synchronized void countAnswer() {
        long now = System.nanoTime();
        silenceNanosMax = Math.max(silenceNanosMax, now - lastAnswerNanos);
        lastAnswerNanos = now;
        answered++;
    }

    /// @return false if the client has had no connection, and so has sent no request
    private synchronized boolean countFailure(IOException failure) {
        String why = String.valueOf(failure.getMessage());
        if (failure instanceof UnexplainedException) {
            surprises.add(why);
        } else if (AnyNode.isRefusal(why)) {
            errors.add(why.split(" ", 2)[0]);
            refused++;
        } else if (failure instanceof Session.NotDone) {
            return false;
        } else if (AnyNode.isUncertain(why)) {
            uncertain++;
        } else {
            unanswered++;
        }
        return true;
    }
}
