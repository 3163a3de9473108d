package io.quorate.sim.cluster.harness;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.rule.Rules;
import io.quorate.sim.run.Chance;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The effect of one flipped bit in the commit log of a node that is down.
///
/// Recovery must refuse the log, or find the same records as before. There is one exception: if no later record
/// says that the damaged one was synced, rot looks like a torn tail. The log closes that gap within a second. The
/// simulation of a single node checks that; here such a bit is flipped back.
enum BitRot {
    /// Recovery refuses the log.
    REFUSED,
    /// No needed byte was damaged.
    HARMLESS,
    /// A synced record is missing or different, and recovery does not notice.
    UNNOTICED;

    /// Flips a bit in the log of a node that is down.
    ///
    /// @param rules rules in force for recovery
    /// @throws DamagedLogException if the log was refused before
    static BitRot strike(Machine machine, Rules rules, Chance chance) throws DamagedLogException {
        List<Map.Entry<String, Long>> places = machine.disk().somewhereWritten();
        if (places.isEmpty()) return HARMLESS;
        Recovered whole = machine.recover(rules);
        List<List<Object>> expected = records(whole);
        List<Runnable> repairs = machine.disk().flipBit(chance.oneOf(places));
        Optional<List<List<Object>>> found = found(machine, rules);
        if (found.isEmpty()) return REFUSED;
        List<List<Object>> left = found.get();
        if (left.equals(expected)) return HARMLESS;
        repairs.forEach(Runnable::run);
        boolean isCut = left.size() < expected.size() && left.equals(expected.subList(0, left.size()));
        long firstCutLsn = whole.lastLsn() - expected.size() + left.size() + 1;
        return isCut && firstCutLsn > whole.syncedLsn() ? HARMLESS : UNNOTICED;
    }

    private static Optional<List<List<Object>>> found(Machine machine, Rules rules) {
        try {
            return Optional.of(records(machine.recover(rules)));
        } catch (DamagedLogException _) {
            return Optional.empty();
        }
    }

    /// The records as values that can be compared.
    private static List<List<Object>> records(Recovered recovered) {
        List<List<Object>> records = new ArrayList<>();
        recovered
                .records()
                .forEachRemaining(each -> records.add(List.of(
                        each.lsn(), each.partition(), each.epoch(), each.offset(), ByteBuffer.wrap(each.payload()))));
        return records;
    }
}
