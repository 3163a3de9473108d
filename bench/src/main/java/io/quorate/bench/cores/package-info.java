/// How the speed of a node grows with its shards, without sockets.
///
/// Begin at [CoresBenchmark]. Run it with `./quorate bench cores`. May use `figures`, `peer`, `core` and `server`. Used
/// by `cli`.
@NullMarked
package io.quorate.bench.cores;

import org.jspecify.annotations.NullMarked;
