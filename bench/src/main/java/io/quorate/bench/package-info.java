/// Benchmarks: JMH for single parts, a load generator for clusters, and comparisons with other stores.
///
/// Rooms: `load` sends requests and measures, `peer` starts servers and reads their resource usage, `figures`
/// runs them and reports, `single` compares one node with Redis, `cluster` compares three nodes with other
/// clusters, `aging` compares old data with new, `cores` compares numbers of shards, `large` has more data than
/// memory, `commands` times every command.
///
/// May use nothing of Quorate. Used by `cli`.
@NullMarked
package io.quorate.bench;

import org.jspecify.annotations.NullMarked;
