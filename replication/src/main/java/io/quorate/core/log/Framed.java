package io.quorate.core.log;

/// A message in a frame between two nodes: for the replica of a partition, or for the shard.
public sealed interface Framed permits MessageCodec.Addressed, ShardMessage {}
