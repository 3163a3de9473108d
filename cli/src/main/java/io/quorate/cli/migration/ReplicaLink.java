package io.quorate.cli.migration;

import io.quorate.server.client.RespClient;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A connection to a master as its replica. All that arrives goes to a [Spool].
///
/// @see <a href="https://redis.io/docs/latest/operate/oss_and_stack/management/replication/">Redis replication</a>
final class ReplicaLink implements Closeable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final long ACK_MILLIS = 500;

    private final RespClient client;
    private final Spool spool;
    private volatile long offset;
    private volatile String trouble = "it has closed the connection";

    /// Asks for the stream behind a position.
    ///
    /// @param history the master's replication id; `?` for a new copy
    ReplicaLink(Server master, String history, long offset, Path scratch) throws IOException {
        this.offset = Math.max(0, offset);
        client = master.connect(0);
        spool = new Spool(scratch);
        try {
            client.ask("REPLCONF", "capa", "eof", "capa", "psync2");
            client.ask(
                    "REPLCONF",
                    "version",
                    "9.0.0"); // without it Valkey sends no fields with deadlines; Redis refuses it
            client.send(
                    List.<String[]>of(new String[] {"PSYNC", history, Long.toString(offset < 0 ? -1 : offset + 1)}));
        } catch (IOException failure) {
            client.close();
            throw failure;
        }
        Thread.ofPlatform().daemon().name("replica-link").start(this::receive);
    }

    Spool spool() {
        return spool;
    }

    /// The reason why the spool has ended.
    String trouble() {
        return trouble;
    }

    private void receive() {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            for (int count; (count = client.input().read(buffer)) > 0; ) spool.write(buffer, count);
        } catch (IOException broken) {
            trouble = String.valueOf(broken.getMessage());
        }
        spool.end();
    }

    /// Tells the master from now on that this replica lives, also while the target stands still.
    void keepAlive() {
        Thread.ofPlatform().daemon().name("replica-acks").start(() -> {
            try {
                while (acknowledge()) Thread.sleep(ACK_MILLIS);
            } catch (InterruptedException _) {
                // Nobody interrupts this thread.
            }
        });
    }

    /// Tells the master how far the target has got.
    void applied(long reached) {
        offset = reached;
        acknowledge();
    }

    /// @return false if the connection is over
    private synchronized boolean acknowledge() {
        try {
            client.send(List.<String[]>of(new String[] {"REPLCONF", "ACK", Long.toString(offset)}));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        try (spool) {
            client.close();
        }
    }
}
