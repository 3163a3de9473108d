/// The locks that transactions over several partitions take in one of them: [LockTable].
///
/// May use `store`.
@NullMarked
package io.quorate.core.shard.hold;

import org.jspecify.annotations.NullMarked;
