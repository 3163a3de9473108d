/// The figures of the README and of `docs/reference/performance.md`: one run measures them, and writes them there.
///
/// Begin at [HeadlineBenchmark]. [Section] lists the published rows.
///
/// May use `applications`, `cluster`, `core.report`, `figures`, `peer` and `single`. Used by `cli`.
@NullMarked
package io.quorate.bench.headline;

import org.jspecify.annotations.NullMarked;
