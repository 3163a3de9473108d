/// Workloads of the profile `all` that aim a fault at one promise, because random faults seldom meet it.
///
/// Begin at [Probes]. A probe runs in the storm, and again in the calm, where no other fault hides its outcome. A fault
/// whose outcome can only be judged without others is an *aftershock*: it strikes the cluster that the storm has left.
///
/// May use `cluster.check`, `cluster.fault`, `cluster.harness`, `cluster.node`, `core`, `fault`, `machine`, `run`,
/// `workload`.
@NullMarked
package io.quorate.sim.cluster.aimed;

import org.jspecify.annotations.NullMarked;
