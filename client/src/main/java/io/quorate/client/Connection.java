package io.quorate.client;

import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A connection to a node. It never connects again, and sends nothing twice. Thread-safe.
final class Connection {
    /// The name of a command. Its text is none that Lettuce knows, so Lettuce keeps no state about transactions.
    private record Name(byte[] bytes) implements ProtocolKeyword {
        @Override
        public byte[] getBytes() {
            return bytes;
        }

        @Override
        public String toString() {
            return "request";
        }
    }

    /// Commands that Redis lacks.
    private static final List<String> NOT_IN_REDIS = List.of("once", "fenced", "session");

    private static final Request SESSION = Request.of("SESSION");

    private final String address;
    private final Runnable avoid;
    private final boolean hasOtherAddresses;
    private final StatefulRedisConnection<byte[], byte[]> lettuce;
    private final Duration timeout;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    /// The server's description of each of [#NOT_IN_REDIS], or nil; null until the server was asked.
    private volatile @Nullable List<Reply> newer;

    private @Nullable Session session;

    /// @param hasOtherAddresses whether the host name of `address` has further addresses
    /// @param avoid has later connections begin at one of these
    Connection(
            String address,
            boolean hasOtherAddresses,
            Runnable avoid,
            StatefulRedisConnection<byte[], byte[]> lettuce,
            Duration timeout) {
        this.hasOtherAddresses = hasOtherAddresses;
        this.avoid = avoid;
        this.address = address;
        this.lettuce = lettuce;
        this.timeout = timeout;
    }

    String address() {
        return address;
    }

    /// True if the host name has further addresses, at which other nodes may answer.
    boolean hasOtherAddresses() {
        return hasOtherAddresses;
    }

    /// Has later connections to the same name begin at another of its addresses.
    void avoid() {
        avoid.run();
    }

    boolean isOpen() {
        return !isClosed.get() && lettuce.isOpen();
    }

    /// Lets requests to different keys overtake each other: those of different threads have no order, and a bulk write
    /// promises none. This ends the greeting. A server that refuses is only slower.
    void orderByKey(Duration patience) {
        await(dispatch(List.of(Request.of("CLIENT", "CAPA", "key-order"))).get(0), patience);
    }

    /// From now on the session gets this connection's token before a caller gets a reply.
    synchronized void carry(Session carried) {
        session = carried;
    }

    /// Sends requests in one piece: no request of another thread comes between them.
    ///
    /// With a session, `SESSION` follows them, and their replies count only with its token.
    synchronized List<CompletableFuture<Reply>> send(List<Request> requests) {
        if (session == null) return dispatch(requests);
        List<Request> all = new ArrayList<>(requests);
        all.add(SESSION);
        List<CompletableFuture<Reply>> replies = dispatch(all);
        CompletableFuture<Reply> token = noted(replies.get(requests.size()));
        return replies.subList(0, requests.size()).stream()
                .map(reply -> reply.thenCombine(token, Connection::covered))
                .toList();
    }

    /// Passes a token on to the session. Called before the next request is sent, so tokens keep their order.
    private CompletableFuture<Reply> noted(CompletableFuture<Reply> answer) {
        Session carried = session;
        return answer.thenApply(token -> {
            if (carried != null && token.error().isEmpty()) carried.onToken(this, token.text());
            return token;
        });
    }

    private static Reply covered(Reply reply, Reply token) {
        // A node that has stopped gives no later token either.
        boolean isLost = reply.error().isEmpty()
                && token.error()
                        .filter(error -> error.startsWith("CLUSTERDOWN"))
                        .isPresent();
        if (isLost) throw new QuorateException(token.toString(), true);
        return reply;
    }

    /// Adds tokens to the session of this connection.
    ///
    /// @return an error if the node refuses one of them
    /// @throws QuorateException as [#ask] does
    Reply merge(List<String> tokens, Duration patience) {
        CompletableFuture<Reply> merged;
        synchronized (this) {
            merged = noted(dispatch(List.of(Request.of("SESSION", tokens))).get(0));
        }
        return served(await(merged, patience));
    }

    private synchronized List<CompletableFuture<Reply>> dispatch(List<Request> requests) {
        List<AsyncCommand<byte[], byte[], Reply>> commands = new ArrayList<>(requests.size());
        for (Request request : requests) {
            byte[][] words = request.words();
            var arguments = new CommandArgs<>(ByteArrayCodec.INSTANCE);
            for (int i = 1; i < words.length; i++) arguments.add(words[i]);
            commands.add(new AsyncCommand<>(new Command<>(new Name(words[0]), new ReplyOutput(), arguments)));
        }
        try {
            lettuce.dispatch(commands);
        } catch (RedisException failed) {
            commands.forEach(command -> command.completeExceptionally(failed));
        }
        return Collections.unmodifiableList(commands);
    }

    /// Waits for a reply, which may be an error.
    ///
    /// @throws QuorateException if none arrives; the connection is closed then, unless the thread was interrupted
    Reply await(CompletableFuture<Reply> reply) {
        return await(reply, timeout);
    }

    /// As [#await(CompletableFuture)], for another time than the client's time-out.
    Reply await(CompletableFuture<Reply> reply, Duration patience) {
        if (arrives(reply, patience)) return reply.join();
        avoid();
        close();
        throw new QuorateException(silence(patience), true);
    }

    /// Waits for a reply; false if the time is over. The connection stays open then.
    ///
    /// @throws QuorateException if the connection breaks, or the thread is interrupted
    boolean arrives(CompletableFuture<Reply> reply, Duration patience) {
        try {
            reply.get(TimeUnit.NANOSECONDS.convert(patience), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        } catch (ExecutionException | CancellationException broken) {
            close();
            throw new QuorateException(address + ": " + reasonOf(broken), true);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new QuorateException("interrupted while waiting for " + address, false);
        }
    }

    String silence(Duration patience) {
        return address + ": no reply within " + Math.max(0, patience.toMillis()) + " ms";
    }

    /// Sends one request that is about no key, and waits for its reply.
    ///
    /// @throws QuorateException if none arrives, or an error that may pass
    Reply ask(Request request, Duration patience) {
        return served(await(dispatch(List.of(request)).get(0), patience));
    }

    private static Reply served(Reply reply) {
        if (reply.error().filter(Outcomes::isTransient).isPresent()) throw new QuorateException(reply.toString(), true);
        return reply;
    }

    /// True if the server has one of the [#NOT_IN_REDIS] commands. The first call asks it.
    ///
    /// @throws QuorateException as [#ask] does
    boolean knows(String command, Duration patience) {
        List<Reply> known = newer;
        if (known == null) {
            List<String> arguments = new ArrayList<>(List.of("INFO"));
            arguments.addAll(NOT_IN_REDIS);
            Reply reply = ask(Request.of("COMMAND", arguments), patience);
            if (reply.error().isEmpty()) known = reply.list();
            else if (reply.error().get().startsWith("NOPERM")) known = probe(patience);
            else known = Collections.nCopies(NOT_IN_REDIS.size(), Reply.NIL);
            newer = known;
        }
        return !known.get(NOT_IN_REDIS.indexOf(command)).isNil();
    }

    /// Finds the [#NOT_IN_REDIS] commands for a user who may not ask `COMMAND`. Without arguments none of them does
    /// anything.
    private List<Reply> probe(Duration patience) {
        return dispatch(NOT_IN_REDIS.stream().map(name -> Request.of(name)).toList()).stream()
                .map(reply -> served(await(reply, patience)))
                .map(reply -> reply.error().orElse("").startsWith("ERR unknown command") ? Reply.NIL : reply)
                .toList();
    }

    void close() {
        if (!isClosed.getAndSet(true)) {
            var unused = lettuce.closeAsync().whenComplete((done, failure) -> closed.complete(true));
        }
    }

    /// Completes when [#close] has done its work.
    CompletableFuture<Boolean> closed() {
        return closed;
    }

    static Throwable rootOf(Throwable failure) {
        return failure.getCause() == null ? failure : rootOf(failure.getCause());
    }

    static String reasonOf(Throwable failure) {
        String message = rootOf(failure).getMessage();
        return message == null ? "the connection is closed" : message;
    }
}
