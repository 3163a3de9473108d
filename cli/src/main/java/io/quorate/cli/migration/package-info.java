/// Copies the keys of a running Redis into a running Quorate.
///
/// Begin at [Migration]: one pass copies, another finds missing keys and compares samples. [KeyCopy] copies some
/// keys, [LargeCollection] copies a collection that is too large for one request, [LibraryCopy] the functions;
/// [Bookmark] keeps the progress. A [Ledger] remembers the copied keys, and [DroppedKeys] finds those that the source
/// has dropped since. May use `core`, `progress`, `server.client` and `server.tls`.
/// Used by `cli`. Holds: copying a key
/// twice has the same result as copying it once, so an interrupted step is simply repeated.
@NullMarked
package io.quorate.cli.migration;

import org.jspecify.annotations.NullMarked;
