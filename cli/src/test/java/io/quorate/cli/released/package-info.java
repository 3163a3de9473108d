/// Tests with earlier releases: their data is opened, and their programs run in one cluster with the current one.
///
/// Begin at [RollingUpgradeTest]. [Released] finds the programs and data in the resources, [Lister] reads a server's
/// content, and [Listing] compares it.
@NullMarked
package io.quorate.cli.released;

import org.jspecify.annotations.NullMarked;
