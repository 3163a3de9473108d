/// The routing and the pace of bulk reads: [BulkRequests].
///
/// May use `bulk`, `command`, `control`, `partition`, `rule`, `shard.env`, `shard.multi`, `shard.partition`,
/// `shard.request`, `store`, `table`.
@NullMarked
package io.quorate.core.shard.bulk;

import org.jspecify.annotations.NullMarked;
