package io.quorate.cli.migration;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Gives a server an address that outlasts its restarts, and acts at a chosen point of its replies.
final class Relay implements Closeable {
    /// Runs while the replies are held back. An exception cuts the connection.
    interface Action {
        void run() throws IOException;
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private volatile int serverPort;
    private long bytesLeft;
    private @Nullable Action action;

    Relay(int serverPort) throws IOException {
        this.serverPort = serverPort;
        Thread.ofPlatform().daemon().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    void leadTo(int port) {
        serverPort = port;
    }

    /// @param bytes of the replies that are not those to `INFO`
    /// @param next null for none
    synchronized void after(long bytes, @Nullable Action next) {
        bytesLeft = bytes;
        action = next;
    }

    /// Acts before the first reply at which another connection gets a certain answer from the server.
    void once(String request, Predicate<String> isDue, Action next) {
        after(0, () -> {
            if (isDue.test(Redises.ask(serverPort, request))) next.run();
            else once(request, isDue, next);
        });
    }

    private synchronized void count(int bytes) throws IOException {
        bytesLeft -= bytes;
        Action due = action;
        if (bytesLeft >= 0 || due == null) return;
        action = null;
        due.run();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException _) {
                // The relay is closed, or the server is away.
            }
        }
    }

    private void connect(Socket client) throws IOException {
        try {
            var server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
            Thread.ofPlatform().daemon().start(() -> pass(client, server, false));
            Thread.ofPlatform().daemon().start(() -> pass(server, client, true));
        } catch (IOException away) {
            client.close();
            throw away;
        }
    }

    private void pass(Socket from, Socket to, boolean isReply) {
        byte[] buffer = new byte[1 << 16];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                if (isReply && !new String(buffer, 0, Math.min(count, 20), StandardCharsets.ISO_8859_1).contains("# "))
                    count(count);
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // Both sides notice the end.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
