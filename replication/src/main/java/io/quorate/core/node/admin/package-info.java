/// Clients' changes of tables, members, users and libraries. A proposal has no answer: it is repeated until the
/// metadata shows its outcome. Begin at [MemberRequests], the simplest.
///
/// May use `control.metadata`, `control.placement`, `identity`, `node.diagnostics`, `node.transport`, `rpc`,
/// `rule`, `table` and `wire`.
@NullMarked
package io.quorate.core.node.admin;

import org.jspecify.annotations.NullMarked;
