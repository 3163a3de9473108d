/// One node with more data than memory, beside Apache Kvrocks.
///
/// Begin at [LargeBenchmark]. Run it with `./quorate bench large`. May use `figures`, `load` and `peer`. Used by `cli`.
@NullMarked
package io.quorate.bench.large;

import org.jspecify.annotations.NullMarked;
