/// The list of all data commands, and the reference page that is generated from declarations. Begin at [DataCommands]:
/// a new type of value is added there, and so is a family of commands that belongs to no type.
///
/// May use `command`, `command.expiry`, `command.geo`, `command.hash`, `command.key`, `command.keyspace`,
/// `command.list`, `command.set`, `command.stream`, `command.string`, `command.zset`.
@NullMarked
package io.quorate.core.command.catalog;

import org.jspecify.annotations.NullMarked;
