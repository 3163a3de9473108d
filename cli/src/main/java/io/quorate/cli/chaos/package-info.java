/// `quorate chaos`: tests a cluster of real processes with all available faults, for any length of time.
///
/// Begin at [ChaosRun], or at [RealSizeRun] for five nodes with more data than memory.
/// [Surroundings] are the nodes' disks and network, a [Fault] is applied to nodes, [Resources]
/// are the resource usage of a node's process. The clients and checkers are those of `cluster`. May use `cluster`,
/// `core.partition`, `core.report`, `server.client`, `status` and `verify.feed`. Used by the command line.
@NullMarked
package io.quorate.cli.chaos;

import org.jspecify.annotations.NullMarked;
