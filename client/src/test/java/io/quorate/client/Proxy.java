package io.quorate.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// A proxy on the loopback address in front of one node. It loses replies, or answers in the node's place.
@NullMarked
final class Proxy implements AutoCloseable {
    /// The fate of the requests that arrive together.
    sealed interface Fate {
        /// The node gets the requests, and the client their replies.
        record Pass() implements Fate {}

        /// The node gets the requests. The connection is cut when a reply comes.
        record Cut() implements Fate {}

        /// The node gets the requests. The connection stays open, and is silent for ever.
        record Mute() implements Fate {}

        /// The node gets nothing, and the client these bytes.
        record Answer(String resp) implements Fate {}
    }

    static final Fate PASS = new Fate.Pass();
    static final Fate CUT = new Fate.Cut();
    static final Fate MUTE = new Fate.Mute();

    private final ServerSocket listener;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger cutCount = new AtomicInteger();
    private final int port;
    private final Function<String, Fate> fates;

    /// @param fates gets the requests as they are sent
    Proxy(int port, Function<String, Fate> fates) {
        this.port = port;
        this.fates = fates;
        try {
            listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        Thread.ofPlatform().daemon().start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /// Number of connections that were cut in place of a reply.
    int cutCount() {
        return cutCount.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket near = listener.accept();
                sockets.add(near);
                Thread.ofPlatform().daemon().start(() -> relay(near));
            }
        } catch (IOException _) {
            // The proxy is closed.
        }
    }

    private void relay(Socket near) {
        try (near;
                var far = new Socket(InetAddress.getLoopbackAddress(), port)) {
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            var ofReplies = new AtomicReference<>(PASS);
            Thread.ofPlatform().daemon().start(() -> relayReplies(far, near, ofReplies));
            byte[] bytes = new byte[64 * 1024];
            for (int count; (count = near.getInputStream().read(bytes)) > 0; ) {
                Fate fate = fates.apply(new String(bytes, 0, count, ISO_8859_1));
                if (fate instanceof Fate.Answer(String resp)) {
                    near.getOutputStream().write(resp.getBytes(ISO_8859_1));
                } else {
                    ofReplies.compareAndSet(PASS, fate);
                    far.getOutputStream().write(bytes, 0, count);
                }
            }
        } catch (IOException _) {
            // One side has closed its connection.
        }
    }

    private void relayReplies(Socket far, Socket near, AtomicReference<Fate> fate) {
        byte[] bytes = new byte[64 * 1024];
        try (near) {
            for (int count; (count = far.getInputStream().read(bytes)) > 0; ) {
                if (CUT.equals(fate.get())) {
                    cutCount.incrementAndGet();
                    return;
                }
                if (PASS.equals(fate.get())) near.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException _) {
            // One side has closed its connection.
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket socket : sockets) socket.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
