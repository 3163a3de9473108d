/// The encodings that messages and records share: numbers, flags, rows, lists, maps and optional values.
///
/// Begin at [Fields]. May use `store` and `wire`.
@NullMarked
package io.quorate.core.codec;

import org.jspecify.annotations.NullMarked;
