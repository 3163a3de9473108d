/// TLS: certificates and keys from PEM files, the engines made of them, and the causes of failed handshakes.
///
/// Begin at [Credentials], a node's current key, certificates and authorities. [Handshakes] puts TLS in front of a
/// client's connection, [TlsFailure] says why a handshake failed, [ClientTls] serves tools.
/// May use `config`, `guard` and `log`.
/// Holds: files that cannot be used leave the former ones in force; no message shows a key or its password; a
/// connection gets an engine only after a whole first record that looks like a client's hello. The engine is the JDK's:
/// docs/internals/decisions/0011-tls-of-the-jdk.md.
@NullMarked
package io.quorate.server.tls;

import org.jspecify.annotations.NullMarked;
