/// Commands on lists. Begin at [Lists].
///
/// May use `collection`, `command`, `command.element`, `rdb`, `store`, `wire`.
@NullMarked
package io.quorate.core.command.list;

import org.jspecify.annotations.NullMarked;
