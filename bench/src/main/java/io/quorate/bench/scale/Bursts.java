package io.quorate.bench.scale;

import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Share;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Writes random keys at their leaders, to all nodes at the same moment.
///
/// A few cores cannot keep many nodes busy. A burst gives each the batches that it would have if it were, and the pause
/// after it gives each the same load in a cluster of any size.
final class Bursts implements AutoCloseable {
    private static final String VALUE = "v".repeat(100);
    private static final int ANSWER_MILLIS = 30_000;

    private record Write(int node, String[] request) {}

    private final List<RespClient> clients = new ArrayList<>();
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
            writes.add(new Write(clients.size(), new String[] {"SET", key, VALUE}));
        }
        clients.add(new RespClient(share.server(), ANSWER_MILLIS));
    }

    /// Sends so many writes in all, and waits for their replies.
    ///
    /// @throws IOException if one is refused, as after a change of leaders
    void send(int count) throws IOException {
        List<List<String[]>> requests =
                clients.stream().<List<String[]>>map(_ -> new ArrayList<>()).toList();
        for (int i = 0; i < count; i++) {
            Write write = writes.get(random.nextInt(writes.size()));
            requests.get(write.node()).add(write.request());
        }
        for (int node = 0; node < clients.size(); node++) clients.get(node).send(requests.get(node));
        for (int node = 0; node < clients.size(); node++) {
            for (int left = requests.get(node).size(); left > 0; left--) {
                Object reply = clients.get(node).receive();
                if (!"OK".equals(reply)) throw new IOException("a write was answered with " + reply);
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (RespClient client : clients) client.close();
    }
}
