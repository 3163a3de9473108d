package io.quorate.server.net;

import io.quorate.core.identity.User;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.guard.Guard;
import io.quorate.server.stats.Traffic;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The `AUTH` or `HELLO` of a client that has to wait after failed logins. The requests behind it are not read.
final class HeldLogin {
    private final Clients clients;
    private final ClientConnection client;
    private final Connection connection;

    private byte @Nullable [][] held;
    private boolean isTimed;
    /// Sum of the delays of the current login.
    private long waitedNanos;

    HeldLogin(Clients clients, ClientConnection client, Connection connection) {
        this.clients = clients;
        this.client = client;
        this.connection = connection;
    }

    /// Keeps a request if it is a login that has to wait.
    ///
    /// @return whether it is kept
    boolean keeps(byte[][] request) {
        waitedNanos = 0;
        if (!mustWait(request)) return false;
        held = request;
        if (isTimed) clients.traffic().limited(Traffic.Limited.LOGIN_DELAYED);
        return true;
    }

    boolean isThere() {
        return held != null;
    }

    /// Size of the request.
    long bytes() {
        long bytes = 0;
        if (held != null) for (byte[] argument : held) bytes += argument.length;
        return bytes;
    }

    /// Removes and returns the request; null if there is none, or if it still has to wait.
    byte @Nullable [][] release() {
        byte[][] kept = held;
        if (kept == null || mustWait(kept)) return null;
        held = null;
        return kept;
    }

    private boolean mustWait(byte[][] request) {
        String user = userOf(request);
        if (user == null) return false;
        // Logins that queue up in the shard would be checked one right after the other. The next reply resumes.
        if (connection.isBehind()) return true;
        long nanos = clients.guard().waitNanos(client.state().origin(), user);
        if (nanos > 0 && !isTimed) {
            waitedNanos += nanos;
            // The guard refuses such a login unchecked.
            if (waitedNanos > Guard.WAIT_NANOS_MAX) return false;
            isTimed = true;
            clients.afterMillis(TimeUnit.NANOSECONDS.toMillis(nanos) + 1, () -> {
                isTimed = false;
                client.resume();
            });
        }
        return nanos > 0;
    }

    /// The user whose password a request gives; null if it is no login.
    private static @Nullable String userOf(byte[][] request) {
        if (is(request[0], "auth")) return request.length == 3 ? text(request[1]) : User.DEFAULT.name();
        if (!is(request[0], "hello")) return null;
        for (int i = 2; i + 2 < request.length; i += 2) {
            if (is(request[i], "auth")) return text(request[i + 1]);
        }
        return null;
    }

    /// @param name small letters
    private static boolean is(byte[] word, String name) {
        if (word.length != name.length()) return false;
        for (int i = 0; i < word.length; i++) {
            if ((word[i] | ' ') != name.charAt(i)) return false;
        }
        return true;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
