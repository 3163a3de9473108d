/// How the work of a node for one request changes with the number of nodes, and the capacity that follows.
///
/// Begin at [ScaleBenchmark]. Run it with `./quorate bench scale`. May use `cluster`, `core.report`, `figures`,
/// `load`, `peer` and `server.client`. Used by `cli`.
@NullMarked
package io.quorate.bench.scale;

import org.jspecify.annotations.NullMarked;
