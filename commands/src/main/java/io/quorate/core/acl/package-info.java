/// Users and their rights, as in the ACL of Redis 7.4, and rights on tables.
///
/// Begin at [Account]: one user, changed by rules, and asked whether a request is allowed. [Accounts] has all users. An
/// account has one [Selector] or several, each with rights on commands ([CommandRights]), keys ([KeyRights]) and
/// channels ([ChannelRights]). A request is allowed if one selector allows all of it. May use `command`,
/// `command.catalog`, `identity`, `table` and `wire`.
///
/// Holds: every value is immutable, and any thread may use it. Passwords are kept as hashes only, and appear in no
/// message. Inside the package a rule is text with one character for each byte.
@NullMarked
package io.quorate.core.acl;

import org.jspecify.annotations.NullMarked;
