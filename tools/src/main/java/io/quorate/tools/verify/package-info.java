/// Checked workloads against a user's own servers.
///
/// Begin at [Verification]. Each [Workload] records what its clients saw, and the checkers of the module `verify` judge
/// that. An outcome that is not certain counts as unknown, so a violation is never the fault of a lost reply.
/// May use `cli`, `core.partition`, `report`, `server` and `verify`.
@NullMarked
package io.quorate.tools.verify;

import org.jspecify.annotations.NullMarked;
