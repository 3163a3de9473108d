package io.quorate.tools.plan;

import io.quorate.core.control.controller.ControllerConfig;
import io.quorate.core.table.Table;
import io.quorate.server.config.Keys;
import io.quorate.tools.report.Units;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The speed at which a cluster makes new replicas.
final class Pace {
    /// The moves of a busy node rest for all but this part of the time.
    private static final int BUSY_PART = 8;

    @Option(
            names = "--move-rate",
            paramLabel = "SIZE",
            description = "Bytes a second that a node sends for moves (default: as a node's move-rate).")
    private @Nullable String rate;

    /// How many times longer a copy takes in a busy cluster. Those without leaders do not rest.
    static int slowdown(Table table) {
        return table.quorum().isPresent() ? 1 : BUSY_PART;
    }

    /// The copies that get the full rate when one node is rebuilt from the others.
    static int copiesAtOnce(int nodeCount) {
        return Math.clamp(nodeCount - 1L, 1, changesAtOnce(nodeCount));
    }

    /// Replica sets that change at a time, in a whole cluster.
    static int changesAtOnce(int nodeCount) {
        return ControllerConfig.DEFAULT.setChangesAmong(nodeCount);
    }

    double bytesPerSecond(ClusterOptions options) throws IOException {
        if (rate != null) return Units.bytes("--move-rate", rate, 1 << 10, 0x1p40);
        long set = options.setting(Keys.MOVE_RATE);
        if (set == 0)
            throw new IllegalArgumentException(
                    "the cluster's move-rate has no limit (give the speed of its network as --move-rate)");
        return (double) set;
    }
}
