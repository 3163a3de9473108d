/// Classic problems of distributed systems, played by whole nodes in the simulator without and with their remedies.
///
/// Begin at [Scenario]; [Stage] is the cluster. May use `core`, `report`, `server` and `sim`.
@NullMarked
package io.quorate.tools.scenario;

import org.jspecify.annotations.NullMarked;
