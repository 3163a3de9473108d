/// How the work of a node for one request changes with the number of nodes, and the capacity that follows.
///
/// Begin at [ScaleBenchmark]. Run it with `./quorate bench scale`. May use `cluster`, `figures`, `load` and `peer`.
/// Used by `cli` and `tools`.
@NullMarked
package io.quorate.bench.scale;

import org.jspecify.annotations.NullMarked;
