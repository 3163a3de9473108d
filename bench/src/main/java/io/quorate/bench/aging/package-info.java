/// Whether data of constant size get slower with age: each workload on fresh data beside aged data.
///
/// Begin at [AgingBenchmark]; [Churn] lists the workloads. Run it with `./quorate bench aging`.
///
/// May use `cluster`, `figures`, `peer` and `server.client`. Used by `cli`.
@NullMarked
package io.quorate.bench.aging;

import org.jspecify.annotations.NullMarked;
