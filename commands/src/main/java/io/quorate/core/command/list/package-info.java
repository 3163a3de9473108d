/// Commands on lists. Begin at [Lists].
///
/// May use `collection`, `command`, `command.element`, `store`.
@NullMarked
package io.quorate.core.command.list;

import org.jspecify.annotations.NullMarked;
