/// The runner of all benchmarks: rows and stores give readings, and readings one table.
///
/// Begin at [Runner]. A [Reading] has a [Sample] for each window, and an [Aim] is a target for it. [Rounds]
/// alternates the windows of a comparison, and [Estimate] gives their ratio with its interval.
///
/// May use `core.report`, `load` and `peer`. Used by each benchmark.
@NullMarked
package io.quorate.bench.figures;

import org.jspecify.annotations.NullMarked;
