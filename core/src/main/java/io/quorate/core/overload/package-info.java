/// Keeps a node from taking on more requests than it can serve.
///
/// Begin at [AdmissionQueue]. May use `command`, `rpc`, `rule`. Used by `server` and `sim`.
@NullMarked
package io.quorate.core.overload;

import org.jspecify.annotations.NullMarked;
