/// The cluster's metadata, and their changes: the replicated state machine behind the log of `system`.
///
/// Begin at [Metadata]: immutable, and changed only by a [Change], which it applies or refuses. The rules for replica
/// sets and epochs are in [PartitionState], and [Ring] decides where replicas should be.
///
/// May use `codec`, `identity`, `partition`, `rule`, `table`, `time` and `wire`.
///
/// Must hold: an epoch is given to one process, once; the replica sets that can be in force at one time differ by one
/// replica, so their majorities overlap; a removed identity never counts again. After Ongaro 2014, section 4.1 (one
/// server at a time), with an establishing record instead of his configuration entry; the ring after Karger 1997, with
/// balanced places instead of hashed ones.
@NullMarked
package io.quorate.core.control.metadata;

import org.jspecify.annotations.NullMarked;
