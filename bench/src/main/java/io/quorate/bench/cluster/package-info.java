/// Compares three nodes of Quorate with clusters of its peers, on one machine in one run.
///
/// Begin at [ClusterBenchmark]. [ClusterRows] lists the measurements with the stores to compare and the targets; a
/// [Contender] is a kind of store, a [Store] is a running one.
///
/// May use `core`, `figures`, `load`, `peer` and `server.client`. Used by `aging`, `applications`, `commands`, `scale`
/// and `cli`.
///
/// Three nodes and the load generator share the machine. On two cores, throughput therefore shows the work of all of
/// them for a request, as if each node had a fraction of a core. The processor time for a million requests shows the
/// same without the generator's share.
@NullMarked
package io.quorate.bench.cluster;

import org.jspecify.annotations.NullMarked;
