/// Forecasts for a described or a running cluster: growth, losses, a year of faults, and size.
///
/// Begin at [PlanCommand]. A [Cluster] is real metadata, so the product's own ring places all replicas.
/// May use `cli`, `core`, `report`, `scenario` and `server`.
@NullMarked
package io.quorate.tools.plan;

import org.jspecify.annotations.NullMarked;
