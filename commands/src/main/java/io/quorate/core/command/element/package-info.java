/// Work on elements that the commands of several collection types share: building a result in pieces, blocking, cursors
/// and random picks. Begin at [Building].
///
/// May use `collection`, `command`, `command.number`, `rule`, `store`.
@NullMarked
package io.quorate.core.command.element;

import org.jspecify.annotations.NullMarked;
