/// The costs of commands on collections of different sizes, counted in rows: these are the same on every machine.
///
/// Begin at [CommandCosts]. Run it with `./quorate bench costs`. May use `core`, `server.process` and `storage`. Used
/// by
/// `cli`.
@NullMarked
package io.quorate.bench.costs;

import org.jspecify.annotations.NullMarked;
