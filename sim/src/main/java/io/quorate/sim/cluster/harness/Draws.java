package io.quorate.sim.cluster.harness;

import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.ElectionConfig;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.LogLimits;
import io.quorate.core.membership.MembershipConfig;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.route.RouteConfig;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Configurations of nodes, drawn so that a minute of a run has as many events as a year of a large cluster: small
/// segments, short logs, short timeouts.
public final class Draws {
    /// Largest drift of a clock, parts per million: the tolerance of cheap crystals.
    public static final int DRIFT_PPM_MAX = 200;
    /// Largest error of a wall clock: one hour, as from a wrong time zone or summer time.
    public static final long WALL_OFF_NANOS_MAX = 3_600_000_000_000L;

    /// Largest error of a wall clock that is right.
    public static final long WALL_RIGHT_NANOS = 10_000_000;

    /// Sizes for measurements, which no turn fills.
    public static final CommitLogConfig AMPLE_LOG = new CommitLogConfig(1 << 20, 256 << 10, 2);

    public static final ShardConfig AMPLE_SHARD =
            new ShardConfig(ShardConfig.Durability.FSYNC, 10_000_000, 10_000_000, 1 << 20, Duration.ofSeconds(1));

    private Draws() {}

    /// Number of nodes at the start of a run.
    public static int nodeCount(Chance chance) {
        return chance.oneOf(List.of(3, 3, 4, 5));
    }

    public static CommitLogConfig log(Chance chance) {
        int segmentBytes = chance.oneOf(List.of(16 << 10, 32 << 10, 64 << 10, 128 << 10));
        return new CommitLogConfig(segmentBytes, segmentBytes / 4, 2);
    }

    public static LogLimits limits(Chance chance) {
        int appendBytesMax = chance.oneOf(List.of(1, 200, 256 << 10));
        return new LogLimits(
                appendBytesMax,
                chance.oneIn(2) ? 4 * appendBytesMax : 4 << 20,
                chance.oneOf(List.of(200, 1_000, 1 << 20)),
                chance.oneIn(4) ? 500 : 2 << 20);
    }

    /// The configuration of a node under the real control plane.
    public static NodeConfig node(Chance chance, LeaseTerms leaseTerms) {
        long timeoutMillis = chance.between(300, 1_200);
        return new NodeConfig(
                MembershipConfig.DEFAULT,
                new ControllerConfig(
                        chance.between(0, 500_000_000),
                        chance.between(500_000_000, 1_500_000_000),
                        chance.between(1_000_000_000, 10_000_000_000L),
                        1 + chance.below(4),
                        1 + chance.below(3)),
                new ElectionConfig(Duration.ofMillis(timeoutMillis), Duration.ofMillis(timeoutMillis / 5)),
                Duration.ofMillis(chance.between(50, 200)),
                Duration.ofMillis(chance.between(500, 3_000)),
                leaseTerms,
                limits(chance),
                chance.oneOf(List.of(1_000L, 20_000L, 1L << 20)));
    }

    /// The change that forms a cluster of the nodes 1 to `nodeCount`.
    public static Change.Formed founding(Chance chance, int nodeCount, int partitionCount) {
        return founding(chance, nodeCount, partitionCount, Preset.STRONG.table("default"));
    }

    /// As above, with other options for the table `default`.
    public static Change.Formed founding(Chance chance, int nodeCount, int partitionCount, Table usual) {
        List<Newcomer> founders = new ArrayList<>();
        for (long id = 1; id <= nodeCount; id++) founders.add(newcomer(new NodeId(id), 1));
        return Founding.formed(chance.next(), new Partitioning(partitionCount), founders, usual);
    }

    /// The description with which a node joins a cluster.
    public static Newcomer newcomer(NodeId id, long start) {
        return newcomer(id, start, FeatureLevel.CURRENT);
    }

    /// As above, for a program of any feature level.
    public static Newcomer newcomer(NodeId id, long start, int level) {
        return newcomer(id, start, level, 0);
    }

    /// As above, after all nodes have been given new addresses so many times.
    public static Newcomer newcomer(NodeId id, long start, int level, int moveCount) {
        return newcomer(id, id, start, level, moveCount);
    }

    /// As above, under the name of another node.
    public static Newcomer newcomer(NodeId id, NodeId namesake, long start, int level, int moveCount) {
        var description =
                Description.ofThisProgram(namesake.toString(), addresses(id, moveCount), "zone" + id.value() % 3, 1);
        return new Newcomer(new ProcessId(id, start), description.at(level));
    }

    /// @param moveCount how often all nodes have been given new addresses
    private static Addresses addresses(NodeId node, int moveCount) {
        String host = "10.0.0." + node.value();
        return new Addresses(
                new Addresses.Endpoint(host, 7000 + moveCount),
                new Addresses.Endpoint(host, 6379),
                new Addresses.Endpoint(host, 6380));
    }

    /// The same node in a region; the empty name stands for none.
    public static Newcomer inRegion(Newcomer newcomer, String region) {
        return new Newcomer(newcomer.process(), newcomer.description().inRegion(region));
    }

    public static ShardConfig shard(Chance chance) {
        return new ShardConfig(
                ShardConfig.Durability.FSYNC,
                chance.oneOf(List.of(0L, 2_000L, 10_000_000L)),
                chance.oneOf(List.of(20_000L, 10_000_000L)),
                1 << 20,
                Duration.ofSeconds(1));
    }

    public static RouteConfig route(Chance chance) {
        return new RouteConfig(
                Duration.ofMillis(chance.between(100, 3_000)),
                Duration.ofMillis(chance.between(300, 3_000)),
                Duration.ofSeconds(60),
                Duration.ofMillis(chance.between(50, 1_000)),
                chance.oneOf(List.of(20_000L, 256L << 20)),
                chance.oneOf(List.of(1_000L, 64L << 20)));
    }

    /// The configuration of a node whose control plane has nothing to do, because the simulator decides in its place.
    public static NodeConfig idleNode(Chance chance, QuorumConfig quorum) {
        return new NodeConfig(
                MembershipConfig.DEFAULT,
                ControllerConfig.DEFAULT,
                ElectionConfig.DEFAULT,
                Duration.ofHours(1),
                Duration.ofHours(2),
                LeaseTerms.NONE,
                limits(chance),
                chance.oneOf(List.of(1_000L, 10_000L, 200_000L)),
                quorum);
    }
}
