package io.quorate.cli.status;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A connection that is opened by its first use, and again by the first use after [#close]. Not thread-safe.
public final class Connection implements AutoCloseable {
    /// Connects to a server.
    public interface Opener {
        RespClient open() throws IOException;
    }

    private final Opener opener;
    private @Nullable RespClient client;

    public Connection(Opener opener) {
        this.opener = opener;
    }

    /// Sends the first request of a new client, which may be refused. The client is closed if no reply comes.
    public static RespClient greeted(RespClient client, String... request) throws IOException {
        try {
            client.ask(request);
            return client;
        } catch (IOException silent) {
            client.close();
            throw silent;
        }
    }

    public RespClient client() throws IOException {
        if (client == null) client = opener.open();
        return client;
    }

    @Override
    public void close() {
        try {
            if (client != null) client.close();
        } catch (IOException _) {
            // The socket is closed despite the error.
        }
        client = null;
    }
}
