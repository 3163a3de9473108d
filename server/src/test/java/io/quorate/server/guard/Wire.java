package io.quorate.server.guard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// A connection to a node from one of the addresses of loopback.
final class Wire implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader lines;

    /// @param from the last number of the own address, `127.0.0.<from>`
    Wire(int port, int from) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName("127.0.0." + from), 0);
        socket.setSoTimeout(60_000);
        lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    }

    void send(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    }

    /// Sends bytes to a node that may hang up meanwhile.
    void offer(String bytes) throws IOException {
        try {
            send(bytes);
        } catch (SocketException _) {
            socket.close();
        }
    }

    String line() throws IOException {
        return Objects.requireNonNull(lines.readLine(), "the connection has ended");
    }

    /// Sends a request, and reads one line.
    String ask(String request) throws IOException {
        send(request + "\r\n");
        return line();
    }

    /// The lines until the node closes the connection.
    List<String> rest() throws IOException {
        List<String> rest = new ArrayList<>();
        for (String line; (line = lines.readLine()) != null; ) rest.add(line);
        return rest;
    }

    /// A number from `INFO`.
    long figure(String name) throws IOException {
        send("INFO\r\nECHO end\r\n");
        long figure = -1;
        for (String line = line(); !line.equals("end"); line = line()) {
            if (line.startsWith(name + ":")) figure = Long.parseLong(line.substring(name.length() + 1));
        }
        if (figure < 0) throw new AssertionError("INFO has no " + name);
        return figure;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
