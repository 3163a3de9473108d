package io.quorate.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A connection to the first of several addresses that answers, and to the next one when it breaks. Thread-safe.
final class Failover implements AutoCloseable {
    /// Pauses between the attempts of a read. The last one is repeated until the time is over.
    private static final List<Integer> PAUSES_MILLIS = List.of(0, 50, 200, 500, 1_000);

    private final Connector connector;
    private final List<String> addresses;
    private final @Nullable Session session;
    private @Nullable Connection current;

    /// Index of the address that is tried first for the next connection.
    private int next;

    /// Connections without a session.
    Failover(Connector connector, List<String> addresses) {
        this(connector, addresses, null);
    }

    /// @param session null for none
    Failover(Connector connector, List<String> addresses, @Nullable Session session) {
        this.session = session;
        this.connector = connector;
        this.addresses = addresses;
        next = IntStream.range(0, addresses.size())
                .filter(i -> !connector.hasFailed(addresses.get(i)))
                .findFirst()
                .orElse(0);
    }

    /// An open connection.
    ///
    /// @throws QuorateException if no address answers
    synchronized Connection connection() {
        if (current != null && current.isOpen()) return current;
        close();
        List<String> reasons = new ArrayList<>();
        boolean isTransient = false;
        for (int i = 0; i < addresses.size(); i++) {
            String address = addresses.get(next);
            next = (next + 1) % addresses.size();
            try {
                current = connector.open(address);
                return current;
            } catch (QuorateException failed) {
                reasons.add(failed.getMessage());
                isTransient |= failed.isTransient();
            }
        }
        throw new QuorateException("cannot connect to " + String.join("; ", reasons), isTransient);
    }

    /// Other connections to the same addresses, in the same session.
    Failover another() {
        return new Failover(connector, addresses, session);
    }

    /// Brings the session to a connection, ahead of some requests.
    ///
    /// @throws QuorateException if the requests must not be sent
    void prepare(Connection connection, List<Request> requests, Duration patience) {
        if (session == null) return;
        try {
            session.bringTo(connection, patience);
        } catch (QuorateException failed) {
            if (failed.isTransient()) leave(connection);
            throw failed;
        }
        session.admit(requests);
    }

    /// The connection, if it is open.
    synchronized Optional<Connection> current() {
        return Optional.ofNullable(current).filter(Connection::isOpen);
    }

    Reply read(Request request) {
        return read(List.of(request)).get(0);
    }

    /// Sends requests that write nothing, and repeats them at the next address after a failure that may pass.
    ///
    /// @return no errors
    /// @throws QuorateException if a request is refused, or the time is used up
    List<Reply> read(List<Request> requests) {
        var deadline = Deadline.after(connector.settings().timeout());
        for (int attempt = 0; ; attempt++) {
            try {
                return readOnce(requests, Connection::await);
            } catch (QuorateException failed) {
                // Each address gets its attempt, even if the first one has used up the time.
                boolean isLate = attempt + 1 >= addresses.size() && deadline.isOver();
                if (!failed.isTransient() || isLate) throw failed;
                pauseAfter(attempt);
            }
        }
    }

    /// One attempt of a read.
    ///
    /// @param wait waits for one reply
    List<Reply> readOnce(List<Request> requests, BiFunction<Connection, CompletableFuture<Reply>, Reply> wait) {
        Connection connection = connection();
        prepare(connection, requests, connector.settings().timeout());
        List<Reply> replies = connection.send(requests).stream()
                .map(sent -> wait.apply(connection, sent))
                .toList();
        for (Reply reply : replies) {
            if (reply.error().isEmpty()) continue;
            String error = reply.error().get();
            boolean isTransient = Outcomes.isTransient(error) || Outcomes.isUncertain(error);
            // The address of a copy may lead to another cluster, for example behind a tunnel.
            isTransient |= error.startsWith("WRONGCLUSTER") && !connector.isGiven(connection.address());
            if (isTransient) leave(connection);
            throw new QuorateException(error, isTransient);
        }
        return replies;
    }

    /// Gives up a node that cannot serve, for example because it is cut off from the majority. The connection closes
    /// behind the requests that other threads have under way.
    synchronized void leave(Connection connection) {
        if (addresses.size() > 1 || connection.hasOtherAddresses()) abandon(connection);
    }

    /// Gives up a connection that is silent, even if no other address is known. It closes after the time-out at the
    /// latest.
    synchronized void abandon(Connection connection) {
        if (!connection.equals(current)) return;
        current = null;
        connection.avoid();
        var unused = connection
                .send(List.of(Request.of("PING")))
                .get(0)
                .copy()
                .orTimeout(connector.settings().timeout().toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((reply, failure) -> connection.close());
    }

    /// Pauses after a failed attempt of a read; the first one has the number 0.
    static void pauseAfter(int attempt) {
        pause(Duration.ofMillis(PAUSES_MILLIS.get(Math.min(attempt, PAUSES_MILLIS.size() - 1))));
    }

    static void pause(Duration time) {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new QuorateException("interrupted", false);
        }
    }

    @Override
    public synchronized void close() {
        if (current != null) current.close();
        current = null;
    }
}
