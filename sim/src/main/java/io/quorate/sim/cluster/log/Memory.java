package io.quorate.sim.cluster.log;

import io.quorate.core.log.Position;
import io.quorate.core.log.Replica;
import io.quorate.sim.cluster.check.LogOracle;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A process's knowledge of a partition when the power went, to find out what was lost.
///
/// @param agesNanos the entries of the log, each with the time since it was appended
/// @param lost the entries in the loss ledger
/// @param forgottenCount number of losses that the ledger only counts
/// @param promised the newest promised epoch
/// @param oracle takes the losses
record Memory(
        Map<Position, Long> agesNanos, List<Position> lost, long forgottenCount, long promised, LogOracle oracle) {
    static Memory of(PartitionReplica partition) {
        Replica replica = partition.replica();
        Map<Position, Long> agesNanos = new TreeMap<>();
        for (long at = replica.log().base().offset() + 1;
                at <= replica.log().end().offset();
                at++) {
            agesNanos.put(replica.log().positionAt(at), partition.ageNanos(at));
        }
        return new Memory(
                agesNanos,
                List.copyOf(replica.ledger().lost().keySet()),
                replica.ledger().forgottenCount(),
                replica.promised(),
                partition.oracle());
    }

    /// Reports everything that is missing after a restart.
    void compare(PartitionReplica partition) {
        if (promised > partition.replica().promised()) oracle.count("promise lost before its sync");
        agesNanos.forEach((position, ageNanos) -> {
            if (partition.hadAtStart(position)) return;
            // An entry that a snapshot replaced was not lost with the power, however old it was.
            boolean isReplaced =
                    position.offset() <= partition.replica().log().base().offset();
            oracle.vanished(position, isReplaced ? 0 : ageNanos);
        });
        oracle.uncounted(
                Math.max(0, forgottenCount - partition.replica().ledger().forgottenCount()));
        for (Position position : lost) {
            boolean isStillKnown =
                    partition.replica().ledger().lost().containsKey(position) || partition.hadAtStart(position);
            if (!isStillKnown) oracle.vanished(position, 0);
        }
    }

    /// Reports everything as lost with the disk.
    void lose() {
        agesNanos.keySet().forEach(oracle::gone);
        lost.forEach(oracle::gone);
        oracle.uncounted(forgottenCount);
    }
}
