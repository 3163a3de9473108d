package io.quorate.server.net;

import io.quorate.core.shard.Shard;
import io.quorate.core.shard.request.Connection;
import org.jspecify.annotations.Nullable;

/// The request of a client that `CLIENT PAUSE` holds back. The requests behind it are not read.
final class PausedRequest {
    private final Pause pause;
    private final Shard shard;
    private final Connection connection;
    private byte @Nullable [][] held;

    PausedRequest(Pause pause, Shard shard, Connection connection) {
        this.pause = pause;
        this.shard = shard;
        this.connection = connection;
    }

    /// Keeps a request if a pause holds it back.
    ///
    /// @return whether it is kept
    boolean keeps(byte[][] request) {
        if (!isHeld(request)) return false;
        held = request;
        return true;
    }

    private boolean isHeld(byte[][] request) {
        return pause.isActive() && pause.holds(shard, connection, request);
    }

    /// True if a request is kept.
    boolean isThere() {
        return held != null;
    }

    /// Removes and returns the request; null if there is none, or if it is still held back.
    byte @Nullable [][] release() {
        byte[][] kept = held;
        if (kept == null || isHeld(kept)) return null;
        held = null;
        return kept;
    }
}
