/// Commands on named keys of any type: delete, rename, copy, dump, restore, sort. Begin at [Keys].
///
/// May use `collection`, `command`, `command.element`, `command.expiry`, `command.number`,
/// `command.scatter`, `command.set`, `rdb`, `store`, `wire`.
@NullMarked
package io.quorate.core.command.key;

import org.jspecify.annotations.NullMarked;
