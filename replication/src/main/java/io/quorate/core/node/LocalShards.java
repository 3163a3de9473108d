package io.quorate.core.node;

import io.quorate.core.identity.ShardId;
import java.util.function.Consumer;

/// The shards of one process, as one of them reaches the others.
public interface LocalShards {
    /// The only shard of a process.
    LocalShards NONE = new LocalShards() {
        @Override
        public int own() {
            return ShardId.FIRST;
        }

        @Override
        public int count() {
            return 1;
        }

        @Override
        public void post(int shard, Consumer<Node> task) {
            throw new IllegalArgumentException("no shard " + shard);
        }
    };

    /// The number of this shard.
    int own();

    /// The number of shards that the process runs. The cluster may use fewer of them: see [Node#isInUse].
    int count();

    /// Runs a task on another shard's thread, once that shard has started, and behind all tasks posted to it before.
    /// Never blocks. The task must share nothing with its sender that either of them changes.
    void post(int shard, Consumer<Node> task);
}
