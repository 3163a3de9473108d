package io.quorate.core.runtime;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.node.Node;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.move.Moves;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.Spreading;
import java.util.ArrayList;
import java.util.List;

/// The alarms of one shard about snapshots and moves that keep starting again, and about gathered keys.
final class MoveAlarms {
    /// A single fault may cause a restart or two.
    private static final int RESTARTS = 3;

    /// Twice the size up to which the cluster gathers a prefix by itself.
    private static final long COMMON_BYTES_MAX = 2L << 30;

    private MoveAlarms() {}

    static List<String> of(Node node, Moves moves, Rules rules) {
        List<String> alarms = new ArrayList<>();
        node.replicas().forEachReplica((hosted, partition) -> {
            if (hosted.replica().snapshotAttempt() > RESTARTS) alarms.add(ofSnapshot(node, partition));
        });
        for (int partition : moves.restarting(RESTARTS)) {
            alarms.add(
                    "the move of keys out of partition " + PartitionId.of(partition) + " keeps starting again: let it"
                            + " end before you change tables, flush or restart nodes, check the disks and links of its"
                            + " replicas, or raise move-rate");
        }
        for (LoadReport.Led led : moves.loads()) {
            PartitionId id = PartitionId.of(led.partition());
            if (led.bytes() + Spreading.KEY_WEIGHT * led.keyCount() <= rules.size(COMMON_BYTES_MAX)
                    || !node.metadata().placements().isCommon(id)) continue;
            alarms.add(
                    "the gathered keys in partition " + id
                            + " take as long to copy as 2 GiB, and never split: delete some, or see GATHER LIST and GATHER REMOVE a prefix");
        }
        return alarms;
    }

    private static String ofSnapshot(Node node, int partition) {
        String name = node.metadata().members().nameOf(node.shard().node());
        return "the snapshot of partition " + PartitionId.of(partition) + " for " + name
                + " keeps starting again: check the disk and the link of " + name
                + ", or write less until it has caught up";
    }
}
