/// A shard: one thread that owns a commit log, its rows and its clients' connections.
///
/// Begin at [Shard], where every request, timer and completion arrives. The [RequestDispatcher] takes a request through
/// the stages: parse ([RequestParser]), admit ([Admission]), route ([RequestRouter]), execute ([CommandExecutor]),
/// commit ([Committer]), reply ([Responder]). Routing chooses a [LocalRun] or a [DistributedRun], and a script
/// that takes long goes on as a [LongScriptRun]. Each feature has a package below this one, with its own state,
/// and is listed in [Features]. A cluster's node has a [ClusterShard].
///
/// May use `bulk`, `command`, `command.keyspace`, `commitlog`, `leaderless`, `node.host`, `rpc`,
/// `rule`, `shard.*`, `store`, `table`, `time`, `txn`.
///
/// Holds: a reply leaves only when everything that its request has written and seen is as durable as asked;
/// replies leave in the order of their requests; a write has one of three outcomes (applied, not applied,
/// uncertain) and is never reported as another (docs/guides/guarantees.md).
@NullMarked
package io.quorate.core.shard;

import org.jspecify.annotations.NullMarked;
