/// Floating point numbers, parsed and printed digit for digit as Redis does. Begin at [Scores] and [RealText].
///
/// May use `command`.
@NullMarked
package io.quorate.core.command.number;

import org.jspecify.annotations.NullMarked;
