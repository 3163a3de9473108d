/// Daily active users: a report that stays right although logins are late.
///
/// Begin at [ActiveUsers]; [LateLogins] shows both ways of being late on a cluster of its own. May use `client`,
/// `query` and `run`.
@NullMarked
package io.quorate.jobs.logins;

import org.jspecify.annotations.NullMarked;
