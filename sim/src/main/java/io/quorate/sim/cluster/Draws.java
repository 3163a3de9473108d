package io.quorate.sim.cluster;

import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.control.Change;
import io.quorate.core.control.ControllerConfig;
import io.quorate.core.control.Founding;
import io.quorate.core.control.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.ElectionConfig;
import io.quorate.core.log.LeaseTerms;
import io.quorate.core.log.LogLimits;
import io.quorate.core.membership.MembershipConfig;
import io.quorate.core.node.metadata.NodeConfig;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Preset;
import io.quorate.sim.run.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Configurations of nodes, drawn so that a minute of a run has as many events as a year of a large cluster: small
/// segments, short logs, short timeouts.
final class Draws {
    private Draws() {}

    /// Number of nodes at the start of a run.
    static int nodeCount(Chance chance) {
        return chance.oneOf(List.of(3, 3, 4, 5));
    }

    static CommitLogConfig log(Chance chance) {
        int segmentBytes = chance.oneOf(List.of(16 << 10, 32 << 10, 64 << 10, 128 << 10));
        return new CommitLogConfig(segmentBytes, segmentBytes / 4, 2);
    }

    static LogLimits limits(Chance chance) {
        int appendBytesMax = chance.oneOf(List.of(1, 200, 256 << 10));
        return new LogLimits(
                appendBytesMax,
                chance.oneIn(2) ? 4 * appendBytesMax : 4 << 20,
                chance.oneOf(List.of(200, 1_000, 1 << 20)),
                chance.oneIn(4) ? 500 : 2 << 20);
    }

    /// The configuration of a node under the real control plane.
    static NodeConfig node(Chance chance, LeaseTerms leaseTerms) {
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
    static Change.Formed founding(Chance chance, int nodeCount, int partitionCount) {
        List<Newcomer> founders = new ArrayList<>();
        for (long id = 1; id <= nodeCount; id++) founders.add(ControlledProcess.newcomer(new NodeId(id), 1));
        return Founding.formed(
                chance.next(), new Partitioning(partitionCount), founders, Preset.STRONG.table("default"));
    }
}
