/// Commands on sets. Begin at [Sets].
///
/// May use `collection`, `command`, `command.element`, `rdb`, `store`, `wire`.
@NullMarked
package io.quorate.core.command.set;

import org.jspecify.annotations.NullMarked;
