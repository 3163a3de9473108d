/// Bulk reads: the keys of a table with their content, partition by partition and a page at a time.
///
/// Begin at [Planning], which answers `BULK PLAN` with a [Token] for each partition, and [HeadPages], which answers
/// `BULK READ`. May use `collection`, `command`, `control.metadata`, `partition`, `rdb`, `rule`, `store`, `table`
/// and `wire`. Used by `leaderless`, `shard` and `server`.
///
/// Holds: a key that exists from the plan to the last page is returned once. A page shows every write that was
/// acknowledged before the plan. If a table is dropped or moved meanwhile, the read ends with an error. A node keeps
/// nothing between pages.
@NullMarked
package io.quorate.core.bulk;

import org.jspecify.annotations.NullMarked;
