/// The rules that the protocols rely on, each with a name to search for.
///
/// Begin at [Rule]. A rule is a value, so that the simulator can switch it off and prove that it would detect the
/// damage; production always runs with [Rules#ALL]. A [Fault] is a place where the simulator forces a rare path.
/// May use nothing of Quorate.
@NullMarked
package io.quorate.core.rule;

import org.jspecify.annotations.NullMarked;
