package io.quorate.server.net;

import io.quorate.core.shard.Shard;
import io.quorate.core.store.Key;
import io.quorate.server.resp.Input;

/// Announces the keys of a pipeline's next requests to the shard, which then waits for memory once for all of them.
/// All connections of a thread share one instance.
final class PipelineKeys implements Input.Words {
    /// Requests that are announced together. Their rows must stay in the processor's cache until they are used.
    static final int REQUESTS_MAX = 32;

    /// A longer argument is hardly a key, and hashing it would take longer than a wait for memory.
    private static final int KEY_BYTES_MAX = 1_024;

    private final int[] hashes = new int[REQUESTS_MAX];
    private int count;
    private int database;

    /// Announces a request that was just read, and those from the input's position on.
    void announce(byte[][] first, Input input, int itsDatabase, Shard shard) {
        count = 0;
        database = itsDatabase;
        if (first.length > 1) show(first[1], 0, first[1].length);
        // A pipeline that begins with one key twice is usually about that key alone.
        input.peek(1, this);
        if (count == 2 && hashes[0] == hashes[1]) return;
        count = Math.min(count, first.length > 1 ? 1 : 0);
        input.peek(REQUESTS_MAX - 1, this);
        if (count > 1) shard.expect(hashes, count);
    }

    @Override
    public void show(byte[] bytes, int from, int to) {
        if (to - from <= KEY_BYTES_MAX) hashes[count++] = Key.hashOfHead(database, bytes, from, to);
    }
}
