/// `ONCE`: a write that is carried out once, however often it is sent.
///
/// Begin at [OnceToken], the row that keeps the first reply. May use `acl`, `command`, `identity`, `partition`,
/// `rule`, `store` and `wire`. Used by `shard`.
///
/// Holds: a write and its token are one record, so every leader that has the one has the other.
@NullMarked
package io.quorate.core.once;

import org.jspecify.annotations.NullMarked;
