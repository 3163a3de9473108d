/// A nightly job: sales by day and product. It stays right although orders are late, and although it is killed.
///
/// Begin at [DailyReport]. May use `client`.
@NullMarked
package io.quorate.examples.dailyreport;

import org.jspecify.annotations.NullMarked;
