package io.quorate.sim.cluster.node;

import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.sim.cluster.harness.ClusterRun;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Tells the records that change keys from those of a move, which copy and delete rows without changing a key.
public final class OwnRecords {
    private final Set<String> names = new TreeSet<>();

    public OwnRecords(ClusterRun<NodeProcess> run) {
        run.onStart(process -> process.onWrite(writes -> names.add(nameOf(writes))));
    }

    /// False for a record of a move.
    public boolean has(WriteSet writes) {
        return names.contains(nameOf(writes));
    }

    /// Two partitions may give out the same time, so the name has the first row with its value.
    private static String nameOf(WriteSet writes) {
        return writes.time() + " "
                + writes.changes().stream()
                        .flatMap(change -> change instanceof WriteSet.Change.OfRow row
                                        && row.key().kind() != RowKey.ORDER_SPACE
                                ? Stream.of(row.key() + " " + Arrays.hashCode(row.newValue()))
                                : Stream.empty())
                        .findFirst();
    }
}
