/// Statistics of a shard's thread: traffic, commands, slow commands.
///
/// [Traffic] counts connections and bytes, [CommandStats] counts and times commands, [SlowLog] keeps the slowest,
/// [LatencyMonitor] samples long events. All
/// of it is read and written on the shard's thread only, so that counting costs no more than an addition; other
/// threads ask that thread. May use `core`, `memory` and `storage`. Used by `net`, `command`, `admin`.
@NullMarked
package io.quorate.server.stats;

import org.jspecify.annotations.NullMarked;
