/// Log replication of one partition: promises, takeover, append, commit, confirmation of reads.
///
/// Begin at [Replica], one node's replica of a partition: a single-threaded state machine. Its inputs are messages,
/// assignments by the control plane, and completions of the commit log. It acts through four ports: [Journal] (records
/// in the shard's commit log), [Peers] (messages to other nodes), [Replica.Listener] (callbacks to the layer above),
/// and [Snapshots] (the state above, as replicas send it to each other). Each of its parts knows the rules for one
/// thing:
///
/// - [Promise]: which epochs are refused; [Orders]: the control plane's decisions;
/// - [Leadership]: who leads; if it is this process, a [Takeover], then a [Reign] with its [Follower]s;
/// - [Following]: making the log match the leader's;
/// - [ReplicaLog]: the entries, and how far they are written, synced and committed; [LossLedger]: the entries that were
///   cut;
/// - [SnapshotSource], [SnapshotReceipt], [Checkpoints], [Retirement]: keeping the log short, and removing it.
///
/// Above a replica, [HeldReplies] decides when a reply may leave, and [Application] applies committed entries to the
/// state. One [Confirmations] serves all partitions of a shard: it confirms the reads of those that lead, and reports
/// the promises of all. [CommitLogJournal] and [MessageCodec] define the formats on disk and on the wire.
///
/// The control plane assigns epochs. The log of its own metadata has no control plane above it: there [Election]
/// decides when a node tries to win an epoch, as a [Candidate], and the [Electorate] knows the voters: the newest of
/// the [ReplicaSets] that the log names.
///
/// The rules come from Raft (Ongaro 2014), and one from Viewstamped Replication Revisited (Liskov and Cowling 2012): a
/// new leader fetches the longest log, instead of being refused because its own is shorter.
/// May use `codec`, `commitlog`, `identity`, `partition`, `rule`, `table` and `wire`.
@NullMarked
package io.quorate.core.log;

import org.jspecify.annotations.NullMarked;
