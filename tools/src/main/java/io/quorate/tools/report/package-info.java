/// Figures with their units: read from options, and printed as tables or as JSON.
///
/// Begin at [Report]. May use `cli.terminal`, `core.report` and `server`.
@NullMarked
package io.quorate.tools.report;

import org.jspecify.annotations.NullMarked;
