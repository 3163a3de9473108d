/// The one script that runs for longer than a turn, beside the shard's thread: [LongScript].
///
/// May use `command`, `rule`, `shard.blocking`, `shard.env`, `shard.partition`, `shard.request`, `store`.
@NullMarked
package io.quorate.core.shard.script;

import org.jspecify.annotations.NullMarked;
