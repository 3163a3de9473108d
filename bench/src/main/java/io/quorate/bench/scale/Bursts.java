package io.quorate.bench.scale;

import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Share;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Writes random keys at their leaders, to all nodes at the same moment.
///
/// A few cores cannot keep many nodes busy. A burst gives each the batches that it would have if it were, and the pause
/// after it gives each the same load in a cluster of any size.
final class Bursts implements AutoCloseable {
    private static final String OK = "+OK\r\n";
    private static final String VALUE = "v".repeat(100);
    private static final int ANSWER_MILLIS = 30_000;

    private record Write(int node, byte[] request) {}

    private final List<Socket> sockets = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);

    /// @param shares the direct port of each node, with the keys that it leads
    Bursts(List<Share> shares, KeySpace keys) throws IOException {
        try {
            for (Share share : shares) add(share, keys);
        } catch (IOException failure) {
            close();
            throw failure;
        }
    }

    private void add(Share share, KeySpace keys) throws IOException {
        for (long place = 0; place < share.count(); place++) {
            String key = keys.key(share.keys().applyAsLong(place));
            String request = "*3\r\n$3\r\nSET\r\n$" + key.length() + "\r\n" + key + "\r\n$" + VALUE.length() + "\r\n"
                    + VALUE + "\r\n";
            writes.add(new Write(sockets.size(), request.getBytes(StandardCharsets.UTF_8)));
        }
        var socket = new Socket();
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(ANSWER_MILLIS);
        socket.connect(share.server());
    }

    /// Sends so many writes in all, and waits for their replies.
    ///
    /// @throws IOException if one is refused, as after a change of leaders
    void send(int count) throws IOException {
        List<ByteArrayOutputStream> requests =
                sockets.stream().map(_ -> new ByteArrayOutputStream()).toList();
        int[] counts = new int[sockets.size()];
        for (int i = 0; i < count; i++) {
            Write write = writes.get(random.nextInt(writes.size()));
            requests.get(write.node()).writeBytes(write.request());
            counts[write.node()]++;
        }
        for (int node = 0; node < counts.length; node++)
            requests.get(node).writeTo(sockets.get(node).getOutputStream());
        for (int node = 0; node < counts.length; node++) {
            byte[] bytes = sockets.get(node).getInputStream().readNBytes(counts[node] * OK.length());
            String replies = new String(bytes, StandardCharsets.UTF_8);
            if (!replies.equals(OK.repeat(counts[node])))
                throw new IOException(
                        "a write was answered with '" + replies.replace(OK, "").strip() + "'");
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) socket.close();
    }
}
