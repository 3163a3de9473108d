/// Chance, time and trace, which all parts of a run share.
///
/// Begin at [Chance]: one seed draws everything. [Run] combines time, trace and violations. A [Plan] describes
/// a profile. May use `core`. Used by all of `sim`.
@NullMarked
package io.quorate.sim.run;

import org.jspecify.annotations.NullMarked;
