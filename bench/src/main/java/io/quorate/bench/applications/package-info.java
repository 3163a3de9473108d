/// Measures unchanged applications on clusters of Quorate and on Redis, in alternating windows.
///
/// Begin at [ApplicationsBenchmark]. An [Application] is a script of `bench/applications` that runs the load of one
/// [ApplicationRow] on a [Deployment]. [Fill] and [FirstMinute] follow a rate over time.
///
/// May use `cluster`, `figures`, `peer` and `server.client`. Used by `cli`.
@NullMarked
package io.quorate.bench.applications;

import org.jspecify.annotations.NullMarked;
