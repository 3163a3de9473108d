/// Locks with fencing tokens: `LOCK`, `RENEW`, `UNLOCK`, `LOCKS` and the check behind `FENCED`.
///
/// Begin at [LockCommands]. A lock is one row of its partition ([LockRow]). [Leases] knows how long it is held, and
/// [Alarms] wakes those who wait for it. May use `command`, `control.metadata`, `rule`, `store`, `time` and `wire`.
/// Used by `shard`.
///
/// Holds: the tokens of a lock only grow; a fenced command runs only with the newest one; neither rests on a clock.
@NullMarked
package io.quorate.core.lock;

import org.jspecify.annotations.NullMarked;
