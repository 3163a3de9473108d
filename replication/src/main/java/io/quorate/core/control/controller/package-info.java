/// The decisions that keep partitions led and replicated.
///
/// Begin at [Controller], which takes and returns plain values: the leader of `system` calls it with the time and its
/// [Observations], and appends the resulting changes to the log.
///
/// May use `codec`, `commitlog`, `control.metadata`, `control.placement`, `identity`, `partition`, `rule`, `table` and
/// `wire`.
@NullMarked
package io.quorate.core.control.controller;

import org.jspecify.annotations.NullMarked;
