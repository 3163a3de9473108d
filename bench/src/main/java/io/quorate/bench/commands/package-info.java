/// Times every command that has keys, from the examples in its declaration, beside Redis and Kvrocks.
///
/// Begin at [CommandsBenchmark]. [Rows] turns the examples into rows, and knows the commands that need special care. A
/// [Row] gives the requests, [Originals] writes the data, and a [Trial] runs one row on one store.
///
/// May use `cluster`, `figures`, `load`, `peer`, `core.command`, `core.rdb`, `core.script`, `core.wire` and `server`.
/// Used by `cli`.
///
/// Holds: no row changes the originals, so the order of the rows does not change the data that they meet.
@NullMarked
package io.quorate.bench.commands;

import org.jspecify.annotations.NullMarked;
