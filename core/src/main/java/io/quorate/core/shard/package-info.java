/// A shard: one thread that owns a commit log, its rows and its clients' connections.
///
/// Begin at [Shard]: every request, timer and completion arrives there. [Requests] takes the requests of clients in
/// order, [Attempts] finds out whether this node may carry them out now, [Runs] runs them, and [Waiting] knows those
/// that wait. Each request is for one [Partition], over a [PartitionLog]. A single node has one partition, over its own
/// commit log ([OwnHome]); a cluster's node has many, above replicas ([ClusterShard], [ReplicatedPartition],
/// [ReplicatedLog]), or without leaders ([LeaderlessPartition], [LeaderlessRequests]). Requests for other nodes take a
/// [Route], or are redirected ([Connection.Kind]). A shard acts only through small ports: [ShardEnv], the commit log's
/// disk, the store and the clients. [Rights] holds each request to its user's rights. May use `acl`, `bulk`,
/// `collection`, `command`, `command.table`, `commitlog`, `control`, `identity`, `leaderless`, `lock`, `log`, `merge`,
/// `node.diagnostics`, `node.host`, `once`, `partition`, `quorum`, `rpc`, `rule`, `store`, `table`, `time`, `wire`.
/// Used by `server` and `sim`.
///
/// Holds: a reply leaves only when everything that its request has written and seen is as durable as asked;
/// replies leave in the order of their requests; a write has one of three outcomes (applied, not applied,
/// uncertain) and is never reported as another (docs/guides/guarantees.md).
@NullMarked
package io.quorate.core.shard;

import org.jspecify.annotations.NullMarked;
