package io.quorate.server.net;

import io.netty.buffer.ByteBuf;
import io.quorate.core.command.Execution;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.resp.Input;
import io.quorate.server.resp.ParsedAhead;
import io.quorate.server.resp.ProtocolException;
import io.quorate.server.resp.RequestDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// A client's input: cuts requests out of the bytes from its socket, and passes them to the shard while there is room
/// for more.
final class Intake {

    private final Clients clients;
    private final Shard shard;
    private final NearCache nearCache;
    private final Connection connection;
    private final Outlet outlet;
    private final MemoryAccount memory;
    private final RequestDecoder decoder;
    private final RequestWindow window = new RequestWindow();
    private final PausedRequest paused;
    private final HeldLogin login;
    private final Throttle throttle;
    private final Stopwatch stopwatch;
    private final KeyByKey.Watcher keyByKey;
    /// Input that was read from the socket but not parsed, because too much was in progress.
    private final Deque<ByteBuf> unread = new ArrayDeque<>();

    private long unreadBytes;
    /// Total number of bytes received.
    private long receivedBytes;
    /// True if the client has asked to disconnect: later requests are not executed.
    private boolean hasQuit;
    /// True if no more input is read. Earlier requests may still be answered.
    private boolean isStopped;

    /// @param outlet the client's replies
    Intake(
            Clients clients,
            Shard shard,
            Connection connection,
            Outlet outlet,
            MemoryAccount memory,
            NearCache nearCache,
            HeldLogin login,
            Throttle throttle) {
        this.login = login;
        stopwatch = new Stopwatch(clients.traffic().history());
        this.throttle = throttle;
        this.clients = clients;
        this.shard = shard;
        this.nearCache = nearCache;
        this.connection = connection;
        this.outlet = outlet;
        this.memory = memory;
        keyByKey = clients.keyByKey()
        .new Watcher(() -> ClientConnection.of(connection).state().address());
        decoder = new RequestDecoder(clients.limits().requests(), clients.isOpen());
        paused = new PausedRequest(clients.pause(), shard, connection);
    }

    // ---- Requests ----

    /// Adds bytes from the socket, which are released once they are parsed.
    void add(ByteBuf bytes) {
        int count = bytes.readableBytes();
        if (unread.isEmpty()) throttle.received();
        receivedBytes += count;
        unreadBytes += count;
        unread.add(bytes);
    }

    /// Passes requests on until all input is used or too much is in progress.
    ///
    /// @param parsed of the first buffer that waits, if nothing is read from that yet
    void readOn(@Nullable ParsedAhead parsed) throws ProtocolException {
        ParsedAhead ahead = parsed;
        Input input = clients.input();
        while (mayGoOn()) {
            ByteBuf bytes = unread.peek();
            if (bytes == null || !throttle.lets()) return;
            input.load(bytes, ahead);
            ahead = null;
            byte[][] request;
            int counted = 0;
            int takenCount = 0;
            while ((request = decoder.next(input)) != null) {
                keyByKey.onRequest(request, counted == 0 && isAnswered());
                throttle.spend(1, input.consumed() - counted);
                counted = input.consumed();
                if (input.hasMore() && takenCount++ % PipelineKeys.REQUESTS_MAX == 0 && shard.gainsFromHints())
                    clients.pipelineKeys().announce(request, input, connection.database(), shard);
                take(request);
                throttle.took(connection.busyCount());
                if (!input.hasMore() || !mayGoOn() || !throttle.letsNext()) break;
            }
            throttle.spend(0, input.consumed() - counted);
            bytes.skipBytes(input.consumed());
            unreadBytes -= input.consumed();
            if (!bytes.isReadable()) unread.remove().release();
        }
    }

    private boolean mayGoOn() {
        return !isStopped
                && !hasQuit
                && !isHeld()
                && nearCache.mayGoOn()
                && window.hasRoom(connection.unansweredCount(), outlet.waitingBytes(), clients.limits())
                && memory.mayRead();
    }

    private void take(byte[][] request) {
        window.took(request);
        if (!paused.keeps(request) && !login.keeps(request)) carryOut(request);
        memory.took();
    }

    private void carryOut(byte[][] request) {
        if (isQuit(request[0])) hasQuit = true;
        stopwatch.began(connection.unansweredCount());
        try {
            nearCache.carryOut(request);
        } catch (RuntimeException bug) {
            clients.bug(bug);
        }
    }

    private static boolean isQuit(byte[] name) {
        return Execution.says(name, "QUIT");
    }

    /// Carries out the request that `CLIENT PAUSE` or failed logins have held back, if that is allowed now.
    ///
    /// @return whether more input may be there to read
    boolean resume() {
        boolean wasHeld = isHeld();
        if (wasHeld && !isStopped) {
            boolean wasLogin = !paused.isThere();
            byte[][] request = wasLogin ? login.release() : paused.release();
            if (request != null && (wasLogin || !login.keeps(request))) carryOut(request);
        }
        return wasHeld || !unread.isEmpty();
    }

    private boolean isHeld() {
        return paused.isThere() || login.isThere();
    }

    Stopwatch stopwatch() {
        return stopwatch;
    }

    /// The shard has answered a request.
    ///
    /// @param bytes size of the reply
    void answered(long bytes) {
        window.answered(bytes);
    }

    /// Counts the size of the requests in progress from 0 again, if there are none.
    void settle() {
        if (isAnswered()) window.allAnswered();
    }

    /// True if every request that was read is answered.
    boolean isAnswered() {
        return !isHeld() && connection.unansweredCount() == 0;
    }

    /// True if `CLIENT PAUSE` holds back a request.
    boolean isPaused() {
        return paused.isThere();
    }

    /// True if all input is parsed and no request is held back.
    boolean isEmpty() {
        return unread.isEmpty() && !isHeld();
    }

    /// Sets whether the client is authenticated: until then, it may send small requests only.
    void trust(boolean isAuthenticated) {
        decoder.trust(isAuthenticated);
    }

    // ---- The end ----

    /// Executes no requests after the current one.
    void quit() {
        hasQuit = true;
    }

    boolean hasQuit() {
        return hasQuit;
    }

    /// Executes no more requests. Those in progress are answered.
    void stop() {
        isStopped = true;
    }

    boolean isStopped() {
        return isStopped;
    }

    /// Drops the input that is not parsed.
    void drop() {
        while (!unread.isEmpty()) unread.remove().release();
        unreadBytes = 0;
    }

    /// Drops the unfinished request.
    void abandon() {
        decoder.abandon();
    }

    // ---- Sizes ----

    /// Size of the input that is not parsed.
    long unreadBytes() {
        return unreadBytes;
    }

    /// Memory of all input that is kept, with the unused parts of its buffers.
    long keptBytes() {
        long bytes = decoder.heldBytes() + login.bytes();
        for (ByteBuf each : unread) bytes += each.capacity();
        return bytes;
    }

    /// Size of the unfinished request.
    long unfinishedBytes() {
        return decoder.heldBytes();
    }

    /// Least size that the unfinished request will have.
    long announcedBytes() {
        return decoder.announcedBytes();
    }

    /// Size of the unfinished request and of those in progress.
    long requestBytes() {
        return decoder.heldBytes() + window.requestBytes();
    }

    long receivedBytes() {
        return receivedBytes;
    }
}
