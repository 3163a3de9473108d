/// Messages between the services of different nodes. Begin at [PeerService].
///
/// May use `identity`, `wire`.
@NullMarked
package io.quorate.core.rpc;

import org.jspecify.annotations.NullMarked;
