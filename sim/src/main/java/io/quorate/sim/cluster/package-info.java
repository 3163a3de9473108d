/// A simulated cluster: the real replicas of partitions, their logs and their messages between simulated nodes.
///
/// Begin at [ClusterSimulation]. A [ClusterRun] has the nodes, the time, and the [Nemesis] that injects faults.
/// Its scenario is one of four: leaders are named in one of two ways, and one of two kinds of state lies above the
/// logs.
///
/// | | registers | the real commands |
/// | --- | --- | --- |
/// | a [SimAuthority] names leaders, badly | [Cluster], [ReplicaProcess] | [CommandCluster], [NodeProcess] |
/// | the real control plane names leaders | [ControlledCluster], [ControlledProcess] | [TableWorkload], [NodeProcess] |
///
/// Each kind of state has clients of its own: [RegisterClients], [CommandClients], [TableClients]. A node is a
/// [SimNode], and its processes see the run as [Surroundings]. [Truth] knows all replicas of a partition, and checks
/// each of them. May use `core`, `fault`, `machine`, `run`, `verify`, `workload`. Used by `cli`.
@NullMarked
package io.quorate.sim.cluster;

import org.jspecify.annotations.NullMarked;
