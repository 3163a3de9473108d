package io.quorate.core.log;

import io.quorate.core.identity.ProcessId;

/// A replica's place on its node, and its ports to the shard below it.
///
/// @param self the process that the replica belongs to
/// @param partition the partition's number in the commit log and in frames
/// @param confirmations the shard's confirmations, shared by all its partitions
/// @param journal the partition's part of the commit log
/// @param peers the replicas of the same partition on other nodes
public record ReplicaPorts(ProcessId self, int partition, Confirmations confirmations, Journal journal, Peers peers) {}
