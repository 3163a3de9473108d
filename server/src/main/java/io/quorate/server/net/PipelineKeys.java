package io.quorate.server.net;

import io.quorate.core.shard.Shard;
import io.quorate.core.store.Key;
import io.quorate.server.resp.Input;

/// Announces the keys of a pipeline's next requests to the shard, which then waits for memory once for all of them.
/// All connections of a thread share one instance.
final class PipelineKeys implements Input.Words {
    /// Requests that are announced together. Their rows must stay in the processor's cache until they are used.
    static final int REQUESTS_MAX = 32;

    private final int[] hashes = new int[REQUESTS_MAX];
    private int count;
    private int database;

    /// Announces the requests from the input's position on.
    void announce(Input input, int itsDatabase, Shard shard) {
        count = 0;
        database = itsDatabase;
        input.peek(REQUESTS_MAX, this);
        if (count > 1) shard.expect(hashes, count);
    }

    @Override
    public void show(byte[] bytes, int from, int to) {
        hashes[count++] = Key.hashOfHead(database, bytes, from, to);
    }
}
