/// Scripts: `EVAL` and its family, and functions.
///
/// Begin at [ScriptCommands], which declares the commands. [FunctionCommands] those for
/// [Libraries] of functions. [ScriptCache] knows the scripts that were sent before. An
/// [Interpreter] runs them; the commands that a script calls come back through [Calls], and run in the transaction of
/// the script. So all that a script writes is one write set, and a script that misses rows in memory runs again from
/// the start. [ScriptSpread] brings loaded scripts to all nodes of a cluster, and [ClusterLibraries] commits libraries
/// to its log. [SentScripts] has requests bring the scripts of their connections.
///
/// May use `acl`, `command`, `command.keyspace`, `control.metadata`, `identity`, `node.admin`, `rdb`, `rpc`,
/// `shard.auth`, `shard.env`, `shard.multi`, `shard.request`, `shard.script`, `store` and `wire`. Used by `server`
/// and `sim`. Semantics and error texts are those of Redis 7.4.
@NullMarked
package io.quorate.core.script;

import org.jspecify.annotations.NullMarked;
