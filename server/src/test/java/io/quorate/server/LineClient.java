package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/// A client that sends requests in a line each, and reads replies and messages line by line.
final class LineClient implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader lines;

    LineClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    }

    void send(String request) throws IOException {
        socket.getOutputStream().write((request + "\r\n").getBytes(ISO_8859_1));
    }

    /// Reads some lines, and joins them with spaces.
    String read(int count) throws IOException {
        List<String> read = new ArrayList<>();
        for (int i = 0; i < count; i++) read.add(line());
        return String.join(" ", read);
    }

    private String line() throws IOException {
        String line = lines.readLine();
        if (line == null) throw new IOException("the connection has ended");
        return line;
    }

    /// Reads lines until one is as expected.
    void awaitLine(String expected) throws IOException {
        while (!line().equals(expected)) {}
    }

    /// True if a line has arrived, at least in part.
    boolean isReady() throws IOException {
        return lines.ready();
    }

    /// Sends a request, and reads lines until one is as expected.
    void ask(String request, String expected) throws IOException {
        send(request);
        awaitLine(expected);
    }

    /// Sends a request, and reads so many lines.
    String ask(String request, int count) throws IOException {
        send(request);
        return read(count);
    }

    /// The first line of the reply. The request is repeated while a cluster cannot carry it out for the moment.
    String served(String request) throws IOException {
        return await().until(() -> ask(request, 1), reply -> !reply.matches("-(TRYAGAIN|CLUSTERDOWN|NOQUORUM) .*"));
    }

    /// Asks until the reply is as expected: the nodes learn of each other's subscribers a moment later.
    void askUntil(String request, int count, String expected) throws IOException {
        await().until(() -> ask(request, count), expected::equals);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
