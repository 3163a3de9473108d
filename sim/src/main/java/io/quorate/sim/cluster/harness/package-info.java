/// The run of a cluster: its nodes, their machines, and the network.
///
/// Begin at [ClusterRun]. Its [Nemesis] injects the faults that every profile has. Clients and further faults are
/// [ClusterWorkload]s.
///
/// May use `cluster.check`, `core`, `fault`, `machine`, `run`.
@NullMarked
package io.quorate.sim.cluster.harness;

import org.jspecify.annotations.NullMarked;
