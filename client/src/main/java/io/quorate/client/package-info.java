/// The Java client: tables, levels, outcomes of writes, locks, bulk reads and bulk writes. Java 17, on Lettuce.
///
/// Begin at [QuorateClient]. May use nothing. Used by `spark` and by applications.
///
/// Holds: a write is sent again only under the same token of `ONCE` ([Sender]), unless the caller asks for
/// [QuorateClient#repeat]. The memory of a bulk read or write does not grow with the number of keys.
@NullMarked
package io.quorate.client;

import org.jspecify.annotations.NullMarked;
