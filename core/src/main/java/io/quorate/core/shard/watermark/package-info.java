/// The time up to which a table is complete. Begin at [Watermarks].
///
/// May use `command`, `control.metadata`, `quorum`, `rule`, `shard.env`, `shard.partition`, `shard.slots`, `store`,
/// `table` and `time`.
@NullMarked
package io.quorate.core.shard.watermark;

import org.jspecify.annotations.NullMarked;
