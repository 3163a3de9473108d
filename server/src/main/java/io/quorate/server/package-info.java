/// A running node: network, Redis protocol, shards, configuration, metrics, security, administration.
///
/// May use `admin`, `backup`, `cluster`, `command`, `config`, `console`, `core`, `guard`, `log`, `memory`, `net`,
/// `peer`, `script`, `stats`, `storage`, `tls` and `users`. Used by `bench` and `cli`. Logs through
/// [java.lang.System.Logger], and so does Netty, by java.util.logging.
@NullMarked
package io.quorate.server;

import org.jspecify.annotations.NullMarked;
