package io.quorate.core.shard.readindex;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// What reads on followers need to know of their cluster.
///
/// @param isNear true for the nodes that give read indexes, and quickly: a refusal adds a round trip
/// @param metadataIndex the index of the metadata that this shard knows
public record ClusterFacts(ProcessId process, ShardId shard, Predicate<NodeId> isNear, LongSupplier metadataIndex) {}
