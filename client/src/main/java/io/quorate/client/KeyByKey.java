package io.quorate.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Notices a thread that asks key by key what one `MGET` would bring, and warns once.
final class KeyByKey {
    /// `GET`s in a row that make a run; the same number as in `TABLE EXPLAIN`.
    static final int RUN_LENGTH = 100;

    private long thread;
    private int length;
    private @Nullable String hint;

    /// Takes note of a request whose caller waits for the reply.
    synchronized void onRequest(Request request) {
        if (hint != null) return;
        long caller = Thread.currentThread().getId();
        if (caller != thread) length = 0;
        thread = caller;
        length = request.command().equals("GET") ? length + 1 : 0;
        if (length < RUN_LENGTH) return;
        hint = RUN_LENGTH + " GETs in a row have each waited for their reply. One MGET brings the same keys in one"
                + " round trip: use getAll().";
        System.getLogger(QuorateClient.class.getName()).log(System.Logger.Level.WARNING, hint);
    }

    synchronized Optional<String> hint() {
        return Optional.ofNullable(hint);
    }
}
