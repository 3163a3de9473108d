/// Scatter plans that several commands share, and the merging of the replies of partitions. Begin at [KeysApart].
///
/// May use `command`.
@NullMarked
package io.quorate.core.command.scatter;

import org.jspecify.annotations.NullMarked;
