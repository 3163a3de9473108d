package io.quorate.cli.workload;

import io.quorate.cli.status.Connection;
import io.quorate.server.client.RespClient;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A client. After any failure it connects to the next server. It never sends a request twice, unless it is
/// patient. Not thread-safe.
public final class Session implements AutoCloseable {
    /// Errors after which a request has certainly had no effect.
    private static final Set<String> REFUSALS = Set.of(
            "TRYAGAIN",
            "NOQUORUM",
            "OVERLOADED",
            "CLUSTERDOWN",
            "LOADING",
            "MISCONF",
            "MOVED",
            "ASK",
            "CROSSSLOT",
            "READONLY",
            "MASTERDOWN",
            "NOREPLICAS",
            "OOM",
            "BUSY",
            "EXECABORT",
            "NOAUTH",
            "NOPERM");

    private static final Duration RETRY = Duration.ofMillis(100);
    private static final int SHOWN_LENGTH = 80;

    /// A request has had no effect.
    public static final class NotDone extends IOException {
        private static final long serialVersionUID = 1;

        NotDone(String reason, @Nullable IOException cause) {
            super(reason, cause);
        }
    }

    /// An exchange with a server.
    public interface Exchange<R> {
        R run() throws IOException;
    }

    /// Requests, and the checks of their replies.
    public interface Step {
        void run(Session session) throws IOException;
    }

    /// The outcome of a [Step].
    public enum Outcome {
        DONE,
        NOT_DONE,
        UNKNOWN
    }

    private final Endpoints servers;
    private final int number;
    private final LongSupplier clock;
    private final Duration patience;
    private final Connection connection;
    private int turn;

    /// @param clock microseconds since the start
    public Session(Endpoints servers, int number, LongSupplier clock) {
        this(servers, number, clock, Duration.ZERO);
    }

    /// A patient session repeats a pipeline from its first failed request on. So its requests must be safe to
    /// repeat, and must not be transactions.
    ///
    /// @param patience the longest time without progress; zero for no repetition
    public Session(Endpoints servers, int number, LongSupplier clock, Duration patience) {
        this.patience = patience;
        this.servers = servers;
        this.number = number;
        this.clock = clock;
        turn = number;
        connection = new Connection(() -> servers.connect(turn++));
    }

    public int number() {
        return number;
    }

    public long now() {
        return clock.getAsLong();
    }

    /// Runs an operation, and enters it into a history that other clients share.
    public <O, R> void record(History<O, R> history, String key, O operation, Exchange<R> exchange) throws IOException {
        if (patience.isZero()) connected(); // the time to connect is no part of the operation
        Invocation<O> invocation;
        synchronized (history) {
            invocation = history.invoke(number, key, operation, now());
        }
        try {
            R result = exchange.run();
            long returned = now();
            synchronized (history) {
                history.complete(invocation, result, returned);
            }
        } catch (IOException failure) {
            synchronized (history) {
                if (failure instanceof NotDone) history.fail(invocation);
                else history.unknown(invocation);
            }
            throw failure;
        }
    }

    /// Runs a step that a fault may interrupt.
    ///
    /// @throws UnexplainedException if a reply or a check of the step is wrong
    public Outcome attempt(Step step) throws UnexplainedException {
        try {
            step.run(this);
            return Outcome.DONE;
        } catch (UnexplainedException wrong) {
            throw wrong;
        } catch (IOException failure) {
            return failure instanceof NotDone ? Outcome.NOT_DONE : Outcome.UNKNOWN;
        }
    }

    public @Nullable Object ask(String... request) throws IOException {
        return askAll(List.<String[]>of(request)).getFirst();
    }

    /// Sends a request with blanks between its words.
    public @Nullable Object askLine(String line) throws IOException {
        return ask(line.split(" ", -1));
    }

    /// Sends `SET`.
    public void set(String key, String value) throws IOException {
        String[] request = {"SET", key, value};
        Object reply = ask(request);
        if (!"OK".equals(reply)) throw new UnexplainedException(request, reply);
    }

    /// Sends `GET`.
    public Optional<String> get(String key) throws IOException {
        String[] request = {"GET", key};
        Object reply = ask(request);
        if (reply != null && !(reply instanceof String)) throw new UnexplainedException(request, reply);
        return Optional.ofNullable((String) reply);
    }

    /// Sends a pipeline. If any reply is an error, the last one tells whether the last request had an effect.
    public List<@Nullable Object> askAll(List<String[]> requests) throws IOException {
        List<@Nullable Object> replies = new ArrayList<>();
        long progressNanos = System.nanoTime();
        while (true) {
            int before = replies.size();
            try {
                exchange(requests.subList(before, requests.size()), replies);
                return replies;
            } catch (IOException failure) {
                close();
                if (patience.isZero() || failure instanceof UnexplainedException) throw failure;
                String next = shortly(requests.get(replies.size()));
                if (failure instanceof SocketTimeoutException || failure.getCause() instanceof SocketTimeoutException)
                    servers.silent(turn - 1, next);
                if (replies.size() > before) progressNanos = System.nanoTime();
                if (System.nanoTime() - progressNanos > patience.toNanos())
                    throw new IOException(
                            next + " has failed for " + patience.toSeconds() + " s: " + failure.getMessage(), failure);
                LockSupport.parkNanos(RETRY.toNanos());
                if (Thread.currentThread().isInterrupted()) throw failure;
            }
        }
    }

    /// @param done receives the replies before the first failure
    private void exchange(List<String[]> requests, List<@Nullable Object> done) throws IOException {
        RespClient its = connected();
        its.send(requests);
        String firstError = null;
        Object reply = null;
        for (String[] request : requests) {
            reply = its.receive();
            if (reply instanceof RespClient.Refused(String error)) {
                // In a transaction, the first error causes the later ones.
                if (firstError == null || !requests.getLast()[0].equals("EXEC")) servers.refused(request, error);
                if (firstError == null) firstError = error;
            } else if (firstError == null) {
                done.add(reply);
            }
        }
        if (firstError == null) return;
        boolean isCertain =
                reply instanceof RespClient.Refused(String last) && REFUSALS.contains(last.split(" ", 2)[0]);
        throw isCertain ? new NotDone(firstError, null) : new IOException(firstError);
    }

    /// The beginning of a request, for messages.
    static String shortly(String[] request) {
        String line = String.join(" ", request);
        return line.substring(0, Math.min(SHOWN_LENGTH, line.length()));
    }

    private RespClient connected() throws NotDone {
        try {
            return connection.client();
        } catch (IOException failure) {
            throw new NotDone("no connection: " + failure.getMessage(), failure);
        }
    }

    /// Ends the connection. The next request goes to the next server.
    @Override
    public void close() {
        connection.close();
    }
}
