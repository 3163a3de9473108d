/// Commands on positions, which are members of sorted sets. Begin at [Geo].
///
/// May use `collection`, `command`, `command.element`, `command.number`, `command.zset`, `geo`, `store`.
@NullMarked
package io.quorate.core.command.geo;

import org.jspecify.annotations.NullMarked;
