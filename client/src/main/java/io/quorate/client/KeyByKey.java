package io.quorate.client;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Notices a thread that asks key by key what one `MGET` would bring, and warns once.
final class KeyByKey {
    /// `GET`s in a row that make a run; the same number as in `TABLE EXPLAIN`.
    private static final int RUN_LENGTH = 100;

    /// Longest time of a run. Slower `GET`s are not those of a loop.
    private static final long RUN_NANOS_MAX = 2_000_000_000;

    private long thread;
    private int length;
    private long beganNanos;
    private int lastKeyHash;
    private @Nullable String hint;

    /// Takes note of a request whose caller waits for the reply.
    synchronized void onRequest(Request request) {
        if (hint != null) return;
        long caller = Thread.currentThread().getId();
        if (!request.command().equals("GET")) {
            length = 0;
            return;
        }
        byte[][] words = request.words();
        int keyHash = Arrays.hashCode(words[words.length - 1]);
        // A thread that polls one key has no use for MGET.
        if (caller != thread || keyHash == lastKeyHash) length = 0;
        thread = caller;
        lastKeyHash = keyHash;
        if (length++ == 0) beganNanos = System.nanoTime();
        if (length < RUN_LENGTH) return;
        length = 0;
        if (System.nanoTime() - beganNanos > RUN_NANOS_MAX) return;
        hint = RUN_LENGTH + " GETs in a row have each waited for their reply. One MGET brings the same keys in one"
                + " round trip: use getAll().";
        System.getLogger(QuorateClient.class.getName()).log(System.Logger.Level.WARNING, hint);
    }

    synchronized Optional<String> hint() {
        return Optional.ofNullable(hint);
    }
}
