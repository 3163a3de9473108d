/// Checked workloads for real servers: those of `quorate verify`, of `quorate chaos` and of the tests with
/// faults.
///
/// Begin at [Workload]. Its clients are [Session]s. It records what they saw, and the checkers of the module
/// `verify` judge that. May use `core.partition`, `server.client`, `status` and `verify`. Used by `cluster`
/// and `tools`.
/// Holds: an outcome that is not certain counts as unknown, so a violation is never the fault of a lost reply.
@NullMarked
package io.quorate.cli.workload;

import org.jspecify.annotations.NullMarked;
