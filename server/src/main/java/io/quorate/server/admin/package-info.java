/// The HTTP port for operators and their tools: the console, `/metrics`, `/healthz`, `/readyz`, `/cluster`.
///
/// Begin at [AdminServer]. [AdminAccess] decides who may ask, [AdminPages] answers, and [Exposition] turns a node's
/// figures into Prometheus's text. Requests are answered on virtual threads; the shard's thread is asked for its own
/// state, and may take 2 s. Used by the node.
/// May use `backup`, `cluster`, `command`, `config`, `console`, `core`, `guard`, `log`, `net`, `stats`, `storage` and
/// `tls`.
@NullMarked
package io.quorate.server.admin;

import org.jspecify.annotations.NullMarked;
