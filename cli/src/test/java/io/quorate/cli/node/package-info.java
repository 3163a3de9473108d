/// A node as a real process: killed, without power, stopped, with an unusable folder, or with a full disk.
///
/// Begin at [KillTest] and [PowerCutTest]. [Launched] is the process, [Workload] its clients, [Ledger] their
/// requests and replies, which the checkers of `verify` compare with the data afterwards.
@NullMarked
package io.quorate.cli.node;

import org.jspecify.annotations.NullMarked;
