/// `quorate changes`: prints a change feed as JSON lines.
///
/// Begin at [ChangesCommand]. [EventLines] makes the JSON. May use `status`, `server.authority` and `server.client`.
/// Used by the command line.
@NullMarked
package io.quorate.cli.changes;

import org.jspecify.annotations.NullMarked;
