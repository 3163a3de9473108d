/// Hashes, sets, lists, sorted sets, streams and long strings: values that take more than one row.
///
/// Begin at [Members], the form of hashes and sets; [Sequence] is a list, [Ranking] a sorted set, [StreamEntries] a
/// stream with its [ConsumerGroup]s. A small collection lies in the head row of its key, unless it is a stream. In a
/// larger one each element has a row of its own, under the generation that the head names: to find, change or delete an
/// element takes a few rows, whatever their number. A collection that is deleted or replaced leaves its key at once;
/// its rows are deleted later ([io.quorate.core.store.Transaction#put]). A long string that is changed in places is
/// stored in [Blocks], in the same way.
///
/// May use `partition`, `rule`, `store` and `wire`. Used by `command`, `leaderless`, `rdb` and `shard`.
///
/// Holds: the head counts the elements; no two collections of a partition ever share a generation.
@NullMarked
package io.quorate.core.collection;

import org.jspecify.annotations.NullMarked;
