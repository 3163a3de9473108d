/// A stand-in for the control plane.
///
/// Begin at [SimAuthority], which decides as badly as the rules allow.
///
/// May use `cluster.harness`, `core`, `fault`, `machine`, `run`.
@NullMarked
package io.quorate.sim.cluster.control;

import org.jspecify.annotations.NullMarked;
