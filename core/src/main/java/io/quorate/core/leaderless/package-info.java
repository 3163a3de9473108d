/// Redis commands on tables without leaders: requests become reads and writes of cells.
///
/// Begin at [LeaderlessCommands]. Each command declares the way in which it is carried out here, or the reason
/// for its refusal ([io.quorate.core.command.Leaderless]).
///
/// A node carries out a request through its [Coordinator], which is a replica of the partition. Argument parsing,
/// replies and error texts are those of `command`. May use `bulk`, `collection`, `command`, `command.catalog`,
/// `command.element`, `command.keyspace`, `command.number`, `command.table`, `command.zset`, `identity`,
/// `lateness`, `merge`, `partition`, `quorum`, `rule`, `store`, `table`, `time`, `wire`.
///
/// The outcome of each command where replicas disagree: docs/internals/leaderless.md, section "Commands".
@NullMarked
package io.quorate.core.leaderless;

import org.jspecify.annotations.NullMarked;
