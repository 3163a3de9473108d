/// Moves keys from Redis into a running Quorate, and out again.
///
/// Begin at [Migration]: one pass copies, another finds missing keys and compares samples. [KeyCopy] copies some
/// keys, [LargeCollection] copies a collection that is too large for one request, [LibraryCopy] the functions;
/// [Bookmark] keeps the progress. A [Ledger] remembers the copied keys, and [DroppedKeys] finds those that the source
/// has dropped since.
///
/// [FileImport] reads files and [Following] a replication stream: both give snapshots to a [Loader], and commands to a
/// [Replay]. [Export] writes a file.
///
/// May use `cluster`, `core`, `progress`, `rdb`, `server.client`, `server.config` and `server.tls`. Used by `cli`.
/// Holds: copying a key twice has the same result as copying it once, so an interrupted step is simply repeated. A
/// logged command is applied once.
@NullMarked
package io.quorate.cli.migration;

import org.jspecify.annotations.NullMarked;
