package io.quorate.spark.write;

import io.quorate.client.Outcome;
import io.quorate.client.QuorateClient;
import io.quorate.client.Reply;
import io.quorate.client.Request;
import io.quorate.spark.store.RowKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/// Writes the hashes or strings of a streaming batch. A fenced write is a transaction with the partition of its
/// lock, so many rows share one.
final class FencedRows implements Sink {
    /// Rows and bytes that complete a transaction. Other clients of their keys wait for it.
    private static final int ROWS_MAX = 500;

    private static final int BYTES_MAX = 256 * 1024;

    private final QuorateClient client;
    private final Fence fence;
    private final RowKind kind;
    private final boolean replaces;
    private final Consumer<byte[]> onUnmet;
    private final List<Request> requests = new ArrayList<>();

    /// The key of each request.
    private final List<byte[]> keys = new ArrayList<>();

    private int rowCount;
    private long byteCount;
    private boolean hasNotedBatch;

    /// @param replaces whether a hash loses the fields that its row has no column for
    /// @param onUnmet gets the key of each `SET` whose condition is not met
    FencedRows(QuorateClient client, Fence fence, RowKind kind, boolean replaces, Consumer<byte[]> onUnmet) {
        this.onUnmet = onUnmet;
        this.client = client;
        this.fence = fence;
        this.kind = kind;
        this.replaces = replaces;
    }

    @Override
    public void add(Change change) {
        add(change.key(), change.requests(kind, replaces), change.byteCount());
    }

    void delete(byte[] key) {
        add(key, List.of(Request.of("DEL", key)), key.length);
    }

    private void add(byte[] key, List<Request> its, long bytes) {
        requests.addAll(its);
        keys.addAll(Collections.nCopies(its.size(), key));
        byteCount += bytes;
        if (++rowCount >= ROWS_MAX || byteCount >= BYTES_MAX) finish();
    }

    @Override
    public void finish() {
        if (requests.isEmpty()) return;
        // Only once, because transactions that write the same key run one at a time.
        if (!hasNotedBatch) requests.addAll(fence.note());
        Outcome outcome = client.repeat(() -> client.transaction(fence.lock(), requests));
        if (!(outcome instanceof Outcome.Applied applied)) throw Writes.failure(keys.get(0), outcome);
        List<Reply> replies = applied.reply().list();
        for (int i = 0; i < replies.size(); i++) {
            String error = replies.get(i).error().orElse(null);
            if (error != null)
                throw Writes.failure(keys.get(Math.min(i, keys.size() - 1)), new Outcome.NotApplied(error, false));
            if (replies.get(i).isNil()) onUnmet.accept(keys.get(i));
        }
        hasNotedBatch = true;
        requests.clear();
        keys.clear();
        rowCount = 0;
        byteCount = 0;
    }

    @Override
    public void close() {}
}
