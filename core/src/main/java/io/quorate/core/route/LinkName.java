package io.quorate.core.route;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;

/// Identifies a link between shards of two processes, or of one. The shard that sends requests numbers its links.
///
/// @param origin the process that sends requests
/// @param target the process that carries them out
/// @param number from 1; a higher one replaces the links before it
record LinkName(ProcessId origin, int originShard, ProcessId target, int targetShard, long number) {
    /// The shard that sends requests.
    ShardId from() {
        return new ShardId(origin.node(), originShard);
    }

    /// The shard that carries them out.
    ShardId to() {
        return new ShardId(target.node(), targetShard);
    }

    /// True if another link from the same shard to the same process is newer.
    boolean isBefore(LinkName other) {
        long start = origin.start();
        long otherStart = other.origin.start();
        return start < otherStart || start == otherStart && number < other.number;
    }
}
