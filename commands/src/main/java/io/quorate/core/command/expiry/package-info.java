/// Commands on the TTLs of keys, and the parsing of deadlines for all types. Begin at [Expiry].
///
/// May use `command`, `store`.
@NullMarked
package io.quorate.core.command.expiry;

import org.jspecify.annotations.NullMarked;
