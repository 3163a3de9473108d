/// Checks a change feed: a mirror that follows it must equal the table.
///
/// Begin at [FeedCheck], which draws the writes and judges the replies of `CHANGES`. [Mirror] applies the events.
/// May use nothing but the JDK. Used by `sim`, `cli` and `tools`.
@NullMarked
package io.quorate.verify.feed;

import org.jspecify.annotations.NullMarked;
