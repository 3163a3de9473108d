/// Encoding of values as bytes, for the commit log and for messages between nodes.
///
/// Begin at [ByteSink] and [ByteSource]. Numbers are big-endian; a varint is seven bits a byte, lowest first (as in
/// Protocol Buffers). [Digests] has the checksums and hashes. May use nothing of Quorate.
@NullMarked
package io.quorate.core.wire;

import org.jspecify.annotations.NullMarked;
