package io.quorate.spark;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// A proxy on the loopback address that cuts a connection once: behind the first request with a given text.
final class Tripwire implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isTripped = new AtomicBoolean();
    private final int port;
    private final String text;
    private final Consumer<Tripwire> then;
    private final boolean cuts;

    /// @param port of the node
    /// @param then runs before the connection is cut
    Tripwire(int port, String text, Consumer<Tripwire> then) throws IOException {
        this(port, text, then, true);
    }

    /// A proxy that cuts nothing, and runs an action before the request reaches the node.
    static Tripwire inFrontOf(int port, String text, Runnable action) throws IOException {
        return new Tripwire(port, text, _ -> action.run(), false);
    }

    private Tripwire(int port, String text, Consumer<Tripwire> then, boolean cuts) throws IOException {
        this.cuts = cuts;
        this.port = port;
        this.text = text;
        this.then = then;
        Thread.ofPlatform().daemon().start(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    boolean isTripped() {
        return isTripped.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                if (isClosedAfterTrip()) {
                    client.close();
                    return;
                }
                var node = new Socket(InetAddress.getLoopbackAddress(), port);
                client.setTcpNoDelay(true);
                node.setTcpNoDelay(true);
                sockets.addAll(List.of(client, node));
                Thread.ofPlatform().daemon().start(() -> copy(client, node, true));
                Thread.ofPlatform().daemon().start(() -> copy(node, client, false));
            }
        } catch (IOException _) {
            // The proxy is closed.
        }
    }

    private void copy(Socket from, Socket to, boolean areRequests) {
        byte[] buffer = new byte[4096];
        String seen = "";
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                seen = seen.substring(Math.max(0, seen.length() - text.length()))
                        + new String(buffer, 0, count, ISO_8859_1);
                boolean trips = areRequests && seen.contains(text) && !isTripped.getAndSet(true);
                if (trips && cuts) {
                    trip(from, to, buffer, count);
                    return;
                }
                if (trips) then.accept(this);
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // The other side has closed its connection.
        }
    }

    private synchronized void trip(Socket client, Socket node, byte[] request, int count) throws IOException {
        client.shutdownOutput(); // no reply may arrive
        node.getOutputStream().write(request, 0, count);
        then.accept(this);
    }

    /// Waits for a trip that is under way, which a retry on a new connection must not overtake.
    private synchronized boolean isClosedAfterTrip() {
        return listener.isClosed();
    }

    @Override
    public void close() {
        try {
            listener.close();
            for (Socket socket : sockets) socket.close();
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }
}
