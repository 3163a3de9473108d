/// The identities of nodes, processes and users: a node lasts as long as its folder, a process for one run of the node.
///
/// Begin at [NodeId], [ProcessId] and [User]. May use `wire`. Used by `membership`, `control` and `log`, and by all
/// that is above them.
@NullMarked
package io.quorate.core.identity;

import org.jspecify.annotations.NullMarked;
