/// Commands on sorted sets. Begin at [SortedSets].
///
/// May use `collection`, `command`, `command.element`, `command.number`, `rdb`, `rule`, `store`, `wire`.
@NullMarked
package io.quorate.core.command.zset;

import org.jspecify.annotations.NullMarked;
