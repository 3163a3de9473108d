/// Commands on hashes and on the TTLs of their fields. Begin at [Hashes].
///
/// May use `collection`, `command`, `command.element`, `command.expiry`, `command.number`, `rdb`, `store`,
/// `wire`.
@NullMarked
package io.quorate.core.command.hash;

import org.jspecify.annotations.NullMarked;
