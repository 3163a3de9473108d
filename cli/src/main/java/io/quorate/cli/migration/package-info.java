/// Moves keys from Redis into a running Quorate, and out again.
///
/// Begin at [Migration], which reads a running server by a [Scan]. [FileImport] reads files, and [Following] a
/// replication stream. All three give values to a [Loader] and end with the same [Verdict]; the last two give
/// commands to a [Replay]. The [Ledger] tells the keys of imports from those of clients, and [Receipts]
/// complete it after an interruption. [Export] writes a file.
///
/// May use `cluster`, `core`, `progress`, `rdb`, `server.client`, `server.config`, `server.process`,
/// `server.tls` and `status`. Used by `cli`.
/// Holds: copying a key twice has the same result as copying it once, so an interrupted step is simply repeated. A
/// logged command is applied once. No write or deletion of a client is undone, unless the job overwrites. A
/// [Comparison] writes no key.
@NullMarked
package io.quorate.cli.migration;

import org.jspecify.annotations.NullMarked;
