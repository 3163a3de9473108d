/// Commands on streams and their consumer groups. Begin at [Streams].
///
/// May use `collection`, `command`, `command.element`, `command.string`, `partition`, `rdb`, `store`, `wire`.
@NullMarked
package io.quorate.core.command.stream;

import org.jspecify.annotations.NullMarked;
