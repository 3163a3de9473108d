/// A private certificate authority, for clusters and tests that have none.
///
/// Begin at [Authority]. Bouncy Castle encodes the certificates, and the JDK makes the keys and the signatures.
///
/// May use nothing. Used by `quorate certs`. Holds: a key's file is never readable by others, not even for a moment; a
/// client's certificate is not valid for a server. After RFC 5280, section 4.
@NullMarked
package io.quorate.server.authority;

import org.jspecify.annotations.NullMarked;
