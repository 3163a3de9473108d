package io.quorate.core.shard.request;

import io.quorate.core.shard.partition.Target;

/// The way from a request's keys to their partition: one for a single node, one for a cluster.
@FunctionalInterface
public interface TargetResolver {
    /// Finds the partition that carries a request out.
    ///
    /// @throws Refusal if its keys lie in different partitions, or their tables are not served now or cannot
    ///     give the level
    Target targetOf(Request request);
}
