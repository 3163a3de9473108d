/// The profile `programs`: a cluster must answer generated programs as one Redis does. Begin at [ProgramSimulation].
///
/// May use `cluster.harness`, `cluster.moves`, `cluster.node`, `cluster.transactions`, `core`, `fault`, `machine`,
/// `program`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.programs;

import org.jspecify.annotations.NullMarked;
