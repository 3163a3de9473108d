/// The routing and the pace of bulk reads: [BulkRequests].
///
/// May use `bulk`, `command`, `control.metadata`, `partition`, `rule`, `shard.env`, `shard.multi`,
/// `shard.partition`, `shard.request`, `store` and `table`.
@NullMarked
package io.quorate.core.shard.bulk;

import org.jspecify.annotations.NullMarked;
