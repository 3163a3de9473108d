package io.quorate.server.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// A connection that sends inline requests, and reads each reply as one text.
final class Line implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader input;

    Line(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        input = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    /// The replies to some requests on a new connection.
    static List<String> ask(int port, String... requests) throws IOException {
        try (var line = new Line(port)) {
            List<String> replies = new ArrayList<>();
            for (String request : requests) replies.add(line.ask(request));
            return replies;
        }
    }

    String ask(String request) throws IOException {
        send(request);
        return read();
    }

    void send(String request) throws IOException {
        socket.getOutputStream().write((request + "\r\n").getBytes(UTF_8));
    }

    /// The next reply; the elements of an array are separated by commas.
    String read() throws IOException {
        String first = Objects.requireNonNull(input.readLine(), "the connection has ended");
        if (first.startsWith("$") && !first.equals("$-1")) {
            String text = input.readLine();
            if (text.length() < Integer.parseInt(first.substring(1))) input.readLine(); // the text has a line end
            return text;
        }
        if (!first.startsWith("*")) return first;
        List<String> elements = new ArrayList<>();
        for (int left = Integer.parseInt(first.substring(1)); left > 0; left--) elements.add(read());
        return String.join(",", elements);
    }

    /// Waits until the node ends the connection.
    void awaitEnd() throws IOException {
        while (input.read() >= 0) {}
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
