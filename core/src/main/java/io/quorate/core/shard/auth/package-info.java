/// The checks of each request against its user's rights: [Authorizer].
///
/// May use `acl`, `command`, `identity`, `shard.multi`, `shard.partition`, `shard.request`, `table`.
@NullMarked
package io.quorate.core.shard.auth;

import org.jspecify.annotations.NullMarked;
