/// The comparison of the wall clocks of all nodes: for a node's own time, and for `CLOCKS`.
///
/// Each node measures the others with its heartbeats: see `membership`. Begin at [SteadyClock], which keeps the time by
/// these measurements. [ClockSurvey] collects those of all nodes; [ClockTable] says which clock is probably wrong. May
/// use `codec`, `identity`, `membership`, `rpc`, `rule`, `wire`. Used by `server` and `sim`.
///
/// Holds: at some moment of a survey, the true offset of two clocks lay within the bound that the survey names.
/// After Mills 2010, RFC 5905, section 8.
@NullMarked
package io.quorate.core.clocks;

import org.jspecify.annotations.NullMarked;
