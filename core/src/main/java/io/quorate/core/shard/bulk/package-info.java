/// The routing and the pace of bulk reads: [BulkRequests].
///
/// May use `bulk`, `command`, `control`, `shard.partition`, `shard.request`, `table`.
@NullMarked
package io.quorate.core.shard.bulk;

import org.jspecify.annotations.NullMarked;
