/// `quorate certs`: a folder with a private authority, certificates, secrets and settings for a cluster.
///
/// Begin at [CertsCommand]; [CertsFolder] knows the files. May use `core`, `server.authority`, `server.tls` and
/// `terminal`.
/// Used by the command line and by `dev`. Holds: no authority, key, secret or settings file is ever overwritten.
@NullMarked
package io.quorate.cli.certs;

import org.jspecify.annotations.NullMarked;
