/// `quorate chaos`: tests a cluster of real processes with all available faults, for any length of time.
///
/// Begin at [ChaosRun], or at [RealSizeRun] for five nodes with more data than memory.
/// [Surroundings] are the nodes' disks and network, a [Fault] is applied to nodes, [Resources] are the resource
/// usage of a node's process. The clients and their checks are those of `cli.cluster` and `cli.workload`. May
/// use `cli`, `core.report` and `server`.
@NullMarked
package io.quorate.tools.chaos;

import org.jspecify.annotations.NullMarked;
