/// Measurements of any server: windows, repeats, the machine, and tables for them.
///
/// May use `load` and `peer`. Used by `aging`, `single` and `cluster`.
@NullMarked
package io.quorate.bench.figures;

import org.jspecify.annotations.NullMarked;
