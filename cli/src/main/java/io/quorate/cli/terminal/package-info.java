/// The user's terminal: [Consent] before actions that cannot be undone, the [CommandName] that works in the
/// user's folder, and the [StandardOutput]. Commands extend [BaseCommand].
///
/// May use nothing of Quorate. Used by the commands.
@NullMarked
package io.quorate.cli.terminal;

import org.jspecify.annotations.NullMarked;
