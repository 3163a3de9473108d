package io.quorate.cli.migration;

import io.quorate.cli.status.Connection;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The server that keys are copied to. Requests are repeated while it cannot answer, for example during a failover.
final class Target implements AutoCloseable {
    /// Errors that may be temporary. The request may have been executed, so only idempotent requests are repeated.
    private static final Set<String> PASSING =
            Set.of("TRYAGAIN", "CLUSTERDOWN", "UNCERTAIN", "NOQUORUM", "OVERLOADED", "LOADING", "MISCONF", "OOM");

    private static final Set<String> FORBIDDEN = Set.of("NOAUTH", "WRONGPASS", "NOPERM");

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_MILLIS = 200;

    /// Connections for one batch. A node reads the former values of one connection's keys one after the other.
    private static final int LANES = 8;

    private static final int LANE_REQUESTS_MIN = 64;

    private final List<Target> lanes = new ArrayList<>();
    private final Server server;
    private final int database;
    private final SizeLimits limits;
    private final Predicate<String> waitsOn;
    private final Connection connection;

    /// @param database number of the database
    Target(Server server, int database) throws IOException {
        this(server, database, _ -> false);
        connection.client();
    }

    /// A target that connects with its first request.
    ///
    /// @param waitsOn takes the reason of each failed attempt, and tells whether to wait for longer than a
    ///     minute
    Target(Server server, int database, Predicate<String> waitsOn) {
        this.server = server;
        this.database = database;
        this.waitsOn = waitsOn;
        limits = new SizeLimits(server);
        // Keys are independent of each other, so a cluster need not order them. A server that refuses that is only
        // slower.
        connection = new Connection(() -> Connection.greeted(server.connect(database), "CLIENT", "CAPA", "key-order"));
    }

    int database() {
        return database;
    }

    /// A further connection to a database of the same server, which the caller closes.
    Target another(int number) {
        return new Target(server, number, waitsOn);
    }

    /// The reason why a request is too large for this server; null if it is not.
    @Nullable
    String refusalBySize(String[] request) throws IOException {
        RespClient.Refused refusal = limits.refusal(request);
        return refusal == null ? null : refusal.message();
    }

    /// Sends an idempotent request.
    ///
    /// @return the reply, as from [RespClient#ask]
    /// @throws MigrationException if the server cannot answer for a minute
    @Nullable
    Object ask(String... request) throws IOException {
        return askAll(List.<String[]>of(request)).getFirst();
    }

    /// Sends idempotent requests in one batch.
    ///
    /// @return a reply to each, as from [RespClient#ask]
    /// @throws MigrationException if the server cannot answer one of them for a minute
    List<@Nullable Object> askAll(List<String[]> requests) throws IOException {
        List<@Nullable Object> answers = new ArrayList<>(Arrays.asList(new Object[requests.size()]));
        SortedSet<Integer> open = new TreeSet<>();
        for (int i = 0; i < requests.size(); i++) open.add(i);
        long began = System.nanoTime();
        while (!open.isEmpty()) {
            String trouble = askOpen(requests, answers, open);
            if (!open.isEmpty()) await(began, trouble);
        }
        for (int i = 0; i < requests.size(); i++)
            answers.set(i, SaltedKeys.replyTo(requests.get(i), answers.get(i), this));
        return answers;
    }

    /// As [#askAll], with a request for each key.
    ///
    /// @param words those before the key
    List<@Nullable Object> askEach(List<String> keys, String... words) throws IOException {
        return askAll(requests(keys, words));
    }

    /// The requests of [#askEach].
    static List<String[]> requests(List<String> keys, String... words) {
        return keys.stream()
                .map(key -> Stream.concat(Stream.of(words), Stream.of(key)).toArray(String[]::new))
                .toList();
    }

    /// Replies that are on their way.
    interface Pending {
        List<@Nullable Object> await() throws IOException;
    }

    /// Sends some of the items of a batch.
    interface Sender<T> {
        /// @return a reply for each item
        List<@Nullable Object> send(Target lane, List<T> items) throws IOException;
    }

    /// Sends a batch on further connections. The caller may do other work until it awaits the replies.
    ///
    /// @param isDivisible whether parts of the batch may be sent at the same time
    <T> Pending begin(List<T> items, boolean isDivisible, Sender<T> sender) {
        List<FutureTask<List<@Nullable Object>>> tasks = new ArrayList<>();
        int each = isDivisible ? Math.max(LANE_REQUESTS_MIN, Math.ceilDiv(items.size(), LANES)) : items.size();
        for (int from = 0; from < items.size(); from += each) {
            if (lanes.size() == tasks.size()) lanes.add(another(database));
            Target lane = lanes.get(tasks.size());
            List<T> part = items.subList(from, Math.min(items.size(), from + each));
            tasks.add(new FutureTask<>(() -> sender.send(lane, part)));
            Thread.startVirtualThread(tasks.getLast());
        }
        return () -> {
            List<@Nullable Object> replies = new ArrayList<>(items.size());
            try {
                for (var task : tasks) replies.addAll(task.get());
                return replies;
            } catch (ExecutionException failure) {
                if (failure.getCause() instanceof IOException cause) throw cause;
                throw new IllegalStateException(failure);
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
                throw new MigrationException("interrupted");
            }
        };
    }

    /// Pauses before another attempt.
    ///
    /// @throws MigrationException if the attempts have taken too long
    void await(long beganNanos, String trouble) throws MigrationException {
        if (!waitsOn.test(trouble) && System.nanoTime() - beganNanos > PATIENCE_NANOS) {
            throw new MigrationException(server + " has refused for a minute: " + trouble
                    + "; run the same command again to continue once it answers");
        }
        pause();
    }

    /// @param open indexes of the requests without a reply; answered ones are removed
    /// @return the reason if some are left
    private String askOpen(List<String[]> requests, List<@Nullable Object> answers, SortedSet<Integer> open)
            throws MigrationException {
        String trouble = "";
        List<Integer> asked = List.copyOf(open);
        try {
            Replies replies = send(asked.stream().map(requests::get).toList());
            for (Integer place : asked) {
                Object answer = replies.next();
                if (answer instanceof RespClient.Refused(String message) && isPassing(message)) {
                    trouble = message;
                    continue;
                }
                answers.set(place, answer);
                open.remove(place);
            }
        } catch (MigrationException refused) {
            if (!(refused.getCause() instanceof IOException)) throw refused;
            trouble = "" + refused.getMessage();
        } catch (IOException broken) {
            trouble = "" + broken.getMessage();
            close();
        }
        return trouble;
    }

    private interface Replies {
        @Nullable
        Object next() throws IOException;
    }

    /// Sends the requests that are not too large. The others get refusals in their places.
    private Replies send(List<String[]> requests) throws IOException {
        RespClient open = connection.client();
        List<String[]> fitting = new ArrayList<>(requests.size());
        List<Replies> replies = new ArrayList<>(requests.size());
        for (String[] request : requests) {
            RespClient.Refused refusal = limits.refusal(request);
            if (refusal == null) fitting.add(request);
            replies.add(() -> refusal == null ? open.receive() : refusal);
        }
        open.send(fitting);
        Iterator<Replies> inOrder = replies.iterator();
        return () -> inOrder.next().next();
    }

    private boolean isPassing(String message) throws MigrationException {
        String code = message.split(" ", 2)[0];
        if (code.equals("MOVED")) {
            throw new MigrationException(
                    server + " is a node's port for cluster clients: use its port for plain clients");
        }
        if (FORBIDDEN.contains(code)) throw new MigrationException(server + ": " + message);
        return PASSING.contains(code);
    }

    /// The outcome of a request is unknown.
    static final class BrokenOffException extends IOException {
        private static final long serialVersionUID = 1;

        private BrokenOffException(String why) {
            super(why);
        }
    }

    /// Sends a request that must not be repeated.
    ///
    /// @return the reply, as from [RespClient#ask]
    /// @throws BrokenOffException if the request was not executed, or its outcome is unknown
    @Nullable
    Object askOnce(String... request) throws IOException {
        return askAllOnce(List.<String[]>of(request)).getFirst();
    }

    /// As [#askOnce], in one batch. After a failure the next request has a new connection.
    List<@Nullable Object> askAllOnce(List<String[]> requests) throws IOException {
        try {
            Replies replies = send(requests);
            List<@Nullable Object> answers = new ArrayList<>(requests.size());
            for (int i = 0; i < requests.size(); i++) {
                answers.add(replies.next());
                if (answers.getLast() instanceof RespClient.Refused(String message) && isPassing(message))
                    throw new BrokenOffException(message);
            }
            return answers;
        } catch (IOException broken) {
            if (broken instanceof MigrationException && broken.getCause() == null) throw broken;
            close();
            throw new BrokenOffException("" + broken.getMessage());
        }
    }

    /// Runs requests as one transaction.
    ///
    /// @return the reply to `EXEC`, or the first refusal of a request
    /// @throws BrokenOffException as [#askOnce] does
    @Nullable
    Object transact(List<String[]> requests) throws IOException {
        // Each stage is checked before the next one is sent: no command must run outside the transaction.
        if (askOnce("MULTI") instanceof RespClient.Refused refusal) return refusal;
        return execute(requests);
    }

    /// As [#transact], after `MULTI`.
    @Nullable
    Object execute(List<String[]> requests) throws IOException {
        for (Object queued : askAllOnce(requests)) {
            if (!(queued instanceof RespClient.Refused)) continue;
            askOnce("DISCARD");
            return queued;
        }
        return askOnce("EXEC");
    }

    static void pause() throws MigrationException {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new MigrationException("interrupted");
        }
    }

    @Override
    public void close() {
        lanes.forEach(Target::close);
        connection.close();
    }

    @Override
    public String toString() {
        return server.toString();
    }
}
