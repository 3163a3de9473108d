/// The control plane of a simulated cluster.
///
/// [ControlPlaneView] shows the decisions of the real one. [SimAuthority] decides in its place, as badly as the rules
/// allow.
///
/// May use `cluster.harness`, `core`, `fault`, `machine`, `run`.
@NullMarked
package io.quorate.sim.cluster.control;

import org.jspecify.annotations.NullMarked;
