/// The vocabulary of the request path. A [Request] of a [Connection] gets a [Verdict] from each step. The [Scheduler]
/// keeps the order of requests, and the [ReplyGate] that of replies. This package knows no feature.
///
/// May use `codec`, `command`, `commitlog`, `identity`, `log`, `rule`, `shard.env`, `shard.partition`, `store`,
/// `table`, `wire`.
@NullMarked
package io.quorate.core.shard.request;

import org.jspecify.annotations.NullMarked;
