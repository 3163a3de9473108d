/// The list of all data commands, and the reference page that is generated from declarations. Begin at [DataCommands]:
/// a new family of commands is added there.
///
/// May use `command`, `command.expiry`, `command.geo`, `command.hash`, `command.key`, `command.keyspace`,
/// `command.list`, `command.set`, `command.stream`, `command.string`, `command.zset`.
@NullMarked
package io.quorate.core.command.catalog;

import org.jspecify.annotations.NullMarked;
