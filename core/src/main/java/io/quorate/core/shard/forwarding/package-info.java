/// Requests for partitions that another node leads ([Forwarding]), and the questions of `WAIT` to those leaders
/// ([ReplicaWait]). [RemoteLeaders] is the port to the other nodes.
///
/// May use `command`, `commitlog`, `control.metadata`, `identity`, `log`, `partition`, `rule`, `shard.bulk`,
/// `shard.env`, `shard.multi`, `shard.partition`, `shard.request`, `shard.session`, `shard.slots`, `table` and
/// `wire`.
@NullMarked
package io.quorate.core.shard.forwarding;

import org.jspecify.annotations.NullMarked;
