/// The defences that all ports of a node share: the delay after failed logins, and the audit log.
///
/// Begin at [Guard], through which every login passes. [LoginDelays] says how long a login must wait; [Audit] makes the
/// lines that [AuditWriter] puts into an [AuditFile].
/// Used by `net`, `tls`, `peer`, `command`, `admin` and the node.
/// May use `config`, `core`, `json` and `log`.
/// Holds: any thread may call, and no call waits for a disk or a delay; memory and files are bounded.
@NullMarked
package io.quorate.server.guard;

import org.jspecify.annotations.NullMarked;
