/// The web console: its files ([ConsoleFiles]) and the JSON API behind it ([ConsoleApi]; docs/reference/api.md).
///
/// A node asks the others only while somebody looks, and keeps their last answers, so that it can show how old they
/// are ([Latest], [Survey]). Each part of an answer needs the right to the command that tells the same ([Viewer]).
///
/// May use `cluster`, `command`, `config`, `core`, `guard`, `json`, `net`, `stats` and `storage`.
@NullMarked
package io.quorate.server.console;

import org.jspecify.annotations.NullMarked;
