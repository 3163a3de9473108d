/// The files of Redis, read and written as streams: RDB files, and append-only files with their folders.
///
/// Begin at [RdbReader], [CommandReader] and [RdbWriter]. They know only where values begin and end; `core.rdb` knows
/// their content. Holds: memory does not depend on the size of a file or of a collection. May use `core`. Used by
/// `migration`.
@NullMarked
package io.quorate.cli.rdb;

import org.jspecify.annotations.NullMarked;
