/// Compares one node of Quorate with one Redis, on one machine in one run, and with the targets.
///
/// Begin at [SingleNodeBenchmark]. [SingleNodeRows] lists the loads and their targets, and [CostBenchmark]
/// measures the costs of TLS and of users.
///
/// May use `figures`, `load`, `peer`, `core.store`, `server.authority`, `server.client`, `server.process`,
/// `server.tls` and `storage`. Used by `cli`.
///
/// The generator takes one core. On a machine of two cores, the servers and their background work share the other one.
/// So each window also reports the share of its core that the generator used (near 100 % it was the bottleneck) and the
/// processor time of other processes: a row that they disturbed says little and should be measured again.
@NullMarked
package io.quorate.bench.single;

import org.jspecify.annotations.NullMarked;
