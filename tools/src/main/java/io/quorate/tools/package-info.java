/// The commands with which users check promises before they rely on them.
///
/// Begin at [Tools]. May use `chaos`, `cli`, `plan`, `scenario` and `verify`. Used by nobody: the launchers add
/// this jar to the class path of every command but `start`.
@NullMarked
package io.quorate.tools;

import org.jspecify.annotations.NullMarked;
