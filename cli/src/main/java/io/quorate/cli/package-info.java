/// The `quorate` command.
///
/// Begin at [Main]. A [Subcommand] each, one class per command; `seeds` runs the simulator. May use `bench`, `certs`,
/// `core`, `dev`, `doctor`, `explore`, `migration`, `progress`, `rdb`, `seeds`, `server`, `sim`,
/// `status`, `storage` and `terminal`. Used by nobody.
@NullMarked
package io.quorate.cli;

import org.jspecify.annotations.NullMarked;
