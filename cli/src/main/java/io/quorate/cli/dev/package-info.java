/// A test cluster of real processes on this machine, and the process that starts, watches and stops them.
///
/// Begin at [DevCommand]. The running [DevCluster] has a [Place] and a `ChildProcess` for each node, and
/// receives commands from other terminals through [Control]; they find it by its [RunFolder]. May use `certs`,
/// `cluster`, `core`, `server.authority`, `server.client`, `server.cluster`, `server.console`,
/// `server.process`, `server.tls`, `status`, `storage` and `terminal`. Used by the command line.
@NullMarked
package io.quorate.cli.dev;

import org.jspecify.annotations.NullMarked;
