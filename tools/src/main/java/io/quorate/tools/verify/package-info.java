/// Checked workloads against a user's own servers.
///
/// Begin at [Verification]. It runs the workloads of `cli.workload`, and [Transactions] and [Sets]. [Servers]
/// hides the differences between Quorate and others. May use `cli`, `report`, `server` and `verify`.
@NullMarked
package io.quorate.tools.verify;

import org.jspecify.annotations.NullMarked;
