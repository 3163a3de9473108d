/// JSON as text, for the console, `/cluster`, the audit log and the reports of tools.
///
/// Begin at [JsonText]. May use nothing.
@NullMarked
package io.quorate.server.json;

import org.jspecify.annotations.NullMarked;
