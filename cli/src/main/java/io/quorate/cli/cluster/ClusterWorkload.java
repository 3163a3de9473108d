package io.quorate.cli.cluster;

import io.quorate.cli.cluster.Episode.Sent;
import io.quorate.server.client.RespClient;
import io.quorate.server.client.RespClient.Refused;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Clients that read and write keys through any node that answers, and record the replies. No request is sent twice.
/// After a broken connection or a refusal a client continues with another node.
///
/// All clients share some keys, to reveal wrong orders; other keys are written once, to reveal losses.
public final class ClusterWorkload implements AutoCloseable {
    private static final int CLIENTS = 6;
    private static final int REGISTERS = 8;
    private static final int COUNTERS = 3;
    /// Time after which a client leaves a node that does not answer.
    private static final int ANSWER_MILLIS = 1_000;
    /// Longer for the client that reads everything back, because it needs an answer from this node.
    private static final int READ_BACK_MILLIS = 10_000;
    /// A cluster with a live majority that answers no client for this long hangs.
    private static final long SILENCE_SECONDS_MAX = 60;
    /// Pause before the next node is tried, if none listens at this one.
    private static final long AGAIN_MILLIS = 5;
    /// Time for which sparing clients keep their full speed after a wait for answers, which a fault usually follows.
    private static final long BUSY_NANOS = 300_000_000;

    private static final long SPARING_MILLIS = 50;

    /// Errors that guarantee that the request had no effect.
    private static final List<String> REFUSALS =
            List.of("TRYAGAIN ", "NOQUORUM ", "CLUSTERDOWN ", "OVERLOADED ", "LOADING ", "MISCONF ");

    /// True for an error that guarantees that the request had no effect.
    public static boolean isRefusal(String error) {
        return REFUSALS.stream().anyMatch(error::startsWith);
    }

    /// Number of requests by outcome.
    ///
    /// @param answered executed as requested
    /// @param refused certainly without effect
    /// @param uncertain with an error reply that says so
    /// @param unanswered with a broken connection, or a client that moved to another node
    public record Outcomes(long answered, long refused, long uncertain, long unanswered) {}

    private final ClusterProcesses cluster;
    /// Padding for the values of keys that are written once.
    private final String ballast;

    private final List<String> surprises = new ArrayList<>();
    /// The codes of all error replies.
    private final Set<String> errors = new TreeSet<>();

    private final List<Thread> threads = new ArrayList<>();
    /// Finished episodes that are not checked yet.
    private final Deque<Episode> over = new ArrayDeque<>();

    private final List<String> tables;
    private Episode current;
    private long answered;
    private long refused;
    private long uncertain;
    private long unanswered;
    private long written;
    private long lastAnswerNanos = System.nanoTime();
    private long silenceNanosMax;

    private volatile boolean isStopping;

    /// True if the clients pause between their requests, but for the time before `busyUntilNanos`.
    private volatile boolean isSparing;

    private volatile long busyUntilNanos = System.nanoTime();

    private ClusterWorkload(ClusterProcesses cluster, int ballastBytes, List<String> tables) {
        this.cluster = cluster;
        this.tables = tables;
        current = new Episode("0", tables);
        ballast = "-".repeat(ballastBytes);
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
            workload.threads.add(Thread.ofPlatform().start(() -> workload.run(number, own)));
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
        current = new Episode(prefix, tables);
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

    /// True if a client received an error with this code.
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
        try {
            for (Thread thread : threads) thread.join();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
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
        for (Episode episode : takeOver()) {
            readBack(episode, slow);
            wrong.addAll(episode.violations());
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
        for (Episode episode : taken) while (episode.isUnderWay()) TimeUnit.SECONDS.timedWait(this, 1);
        return taken;
    }

    private void readBack(Episode episode, Consumer<String> slow) throws InterruptedException {
        long progressNanos = System.nanoTime();
        for (int attempt = 0; ; attempt++) {
            int before = episode.progress();
            int node = attempt % cluster.size();
            try (var client = new RespClient(cluster.address(node), READ_BACK_MILLIS)) {
                episode.readAndDelete(CLIENTS, client);
                return;
            } catch (IOException elsewhere) {
                if (elsewhere instanceof SocketTimeoutException) slow.accept(stall(node, episode));
                if (episode.progress() > before) progressNanos = System.nanoTime();
                if (System.nanoTime() - progressNanos > TimeUnit.SECONDS.toNanos(SILENCE_SECONDS_MAX)) {
                    throw new IllegalStateException(
                            "written data cannot be read back: " + elsewhere + "; " + cluster.output(), elsewhere);
                }
                TimeUnit.MILLISECONDS.sleep(AGAIN_MILLIS);
            }
        }
    }

    private static String stall(int node, Episode episode) {
        return ClusterProcesses.name(node) + " was silent for " + READ_BACK_MILLIS / 1_000 + " s until " + Instant.now()
                + "; the read-back is at " + episode.nextRequest();
    }

    // ---- A client ----

    private void run(int client, SplittableRandom random) {
        while (!isStopping) {
            try (var connection = new RespClient(cluster.address(random.nextInt(cluster.size())), ANSWER_MILLIS)) {
                while (!isStopping && ask(client, connection, random)) spare();
                spare();
            } catch (IOException broken) {
                pause(AGAIN_MILLIS);
            }
        }
    }

    private void spare() {
        if (isSparing && System.nanoTime() - busyUntilNanos > 0) pause(SPARING_MILLIS);
    }

    private static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException nobodyInterrupts) {
            Thread.currentThread().interrupt();
        }
    }

    private record Request(Episode episode, Sent sent, String[] words) {}

    /// @return whether the node has executed the request
    private boolean ask(int client, RespClient connection, SplittableRandom random) throws IOException {
        Request request = next(client, random);
        Object reply;
        try {
            reply = connection.ask(request.words());
        } catch (IOException broken) {
            ended(request, () -> {
                request.episode().unknown(request.sent());
                unanswered++;
            });
            throw broken;
        }
        var isDone = new boolean[1];
        ended(request, () -> isDone[0] = answered(request, reply));
        return isDone[0];
    }

    private synchronized void ended(Request request, Runnable how) {
        how.run();
        if (!request.episode().isUnderWay()) notifyAll();
    }

    private synchronized Request next(int client, SplittableRandom random) {
        Episode now = current;
        String register = now.key("register", random.nextInt(REGISTERS));
        return switch (random.nextInt(5)) {
            case 0 -> {
                String key = now.key("counter", random.nextInt(COUNTERS));
                yield new Request(now, now.add(client, key), new String[] {"INCR", key});
            }
            case 1 -> write(now, client, register, "");
            case 2 -> write(now, client, now.key("entry", written), ballast);
            default -> new Request(now, now.read(client, register), new String[] {"GET", register});
        };
    }

    private Request write(Episode now, int client, String key, String more) {
        String value = "v" + ++written + more;
        return new Request(now, now.write(client, key, value), new String[] {"SET", key, value});
    }

    private boolean answered(Request request, @Nullable Object reply) {
        if (request.episode().answered(request.sent(), reply)) {
            long now = System.nanoTime();
            silenceNanosMax = Math.max(silenceNanosMax, now - lastAnswerNanos);
            lastAnswerNanos = now;
            answered++;
            notifyAll();
            return true;
        }
        if (reply instanceof Refused(String why)) errors.add(why.split(" ", 2)[0]);
        if (reply instanceof Refused(String why) && isRefusal(why)) {
            request.episode().refused(request.sent());
            refused++;
            return false;
        }
        request.episode().unknown(request.sent());
        if (reply instanceof Refused(String why) && why.startsWith("UNCERTAIN ")) uncertain++;
        else surprises.add(String.join(" ", request.words()) + " was answered by " + reply);
        return false;
    }
}
