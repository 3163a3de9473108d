package io.quorate.cli.workload;

import io.quorate.server.client.RespClient;
import io.quorate.verify.history.History;
import io.quorate.verify.history.Invocation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A client. After any failure it connects to the next server, and it never sends a write twice.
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

    /// A request has had no effect.
    public static final class NotDone extends IOException {
        private static final long serialVersionUID = 1;

        NotDone(String reason) {
            super(reason);
        }
    }

    /// An exchange with a server.
    public interface Exchange<R> {
        R run() throws IOException;
    }

    private final Endpoints servers;
    private final int number;
    private final LongSupplier clock;
    private int turn;
    private @Nullable RespClient client;

    /// @param clock microseconds since the start
    public Session(Endpoints servers, int number, LongSupplier clock) {
        this.servers = servers;
        this.number = number;
        this.clock = clock;
        turn = number;
    }

    public int number() {
        return number;
    }

    public long now() {
        return clock.getAsLong();
    }

    /// Runs an operation, and enters it into a history that other clients share.
    public <O, R> void record(History<O, R> history, String key, O operation, Exchange<R> exchange) throws IOException {
        connected();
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

    @Nullable
    public Object ask(String... request) throws IOException {
        return askAll(List.<String[]>of(request)).getFirst();
    }

    /// Sends a pipeline. If any reply is an error, the last one tells whether the last request had an effect.
    public List<@Nullable Object> askAll(List<String[]> requests) throws IOException {
        RespClient its = connected();
        List<@Nullable Object> replies = new ArrayList<>();
        try {
            its.send(requests);
            while (replies.size() < requests.size()) replies.add(its.receive());
            for (Object reply : replies) {
                if (!(reply instanceof RespClient.Refused(String error))) continue;
                servers.refused(error);
                boolean isCertain = replies.getLast() instanceof RespClient.Refused(String last)
                        && REFUSALS.contains(last.split(" ", 2)[0]);
                throw isCertain ? new NotDone(error) : new IOException(error);
            }
            return replies;
        } catch (IOException failure) {
            close();
            throw failure;
        }
    }

    private RespClient connected() throws NotDone {
        try {
            if (client == null) client = servers.connect(turn++);
            return client;
        } catch (IOException failure) {
            throw new NotDone("no connection: " + failure.getMessage());
        }
    }

    /// Ends the connection. The next request goes to the next server.
    @Override
    public void close() {
        try {
            if (client != null) client.close();
        } catch (IOException gone) {
            // The socket is closed despite the error.
        }
        client = null;
    }
}
