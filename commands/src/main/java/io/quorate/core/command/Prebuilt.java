package io.quorate.core.command;

import io.quorate.core.collection.Making;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.Digests;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The large values that were built in pieces for a `MULTI` or a script over several partitions.
///
/// A run that needs such a value leaves an [Order], and is dropped. The coordinator builds the value from the state of
/// that run. The next run takes the value, if it reaches the same command with the same inputs.
public final class Prebuilt {
    /// Most values of one request. Each costs another run.
    private static final int COUNT_MAX = 64;

    /// A value that a run needs.
    ///
    /// @param inputs see [#inputsOf]
    /// @param run has the writes of the earlier commands
    /// @param key in whose slot the rows lie
    /// @param pieceCountMax most elements that a piece reads
    public record Order(String inputs, Transaction run, Key key, Making making, int pieceCountMax) {}

    /// @param made null if the value has no elements
    public record Value(String inputs, @Nullable Head made) {}

    private final List<Value> values = new ArrayList<>(0);

    /// A bit for each value that the present run has taken.
    private long taken;

    private @Nullable Order order;

    /// A digest of all that a command builds its value from: its arguments, the heads of its keys, and the run's
    /// changes to their elements. The stored elements are reserved.
    public static String inputsOf(Execution execution, List<Key> keys) {
        MessageDigest digest = Digests.sha256();
        Transaction transaction = execution.transaction();
        transaction.require(keys);
        for (byte[] argument : execution.arguments()) add(digest, 0, argument);
        for (Key key : keys) {
            Head head = transaction.head(key);
            add(digest, head == null ? 0 : head.type(), key.head().bytes());
            if (head == null) continue;
            add(digest, head.generation(), head.type() == Head.STRING ? head.value() : head.rest());
            if (head.generation() == Head.NO_GENERATION) continue;
            add(digest, 0, key.buried(head).bytes());
            transaction.forEachChange(key.buried(head), change -> {
                add(digest, 0, change.key().bytes());
                add(digest, change instanceof WriteSet.Change.Put ? 1 : 0, change.newValue());
            });
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void add(MessageDigest digest, long number, byte[] bytes) {
        var sink = new ByteSink(Long.BYTES + Integer.BYTES);
        sink.putLong(number);
        sink.putInt(bytes.length);
        digest.update(sink.array(), 0, sink.size());
        digest.update(bytes);
    }

    // ---- For the run ----

    /// Takes a value for a key, and ends the burial of its rows. So no other command of the run gets the same rows.
    ///
    /// @return null if none was built from the inputs of the command
    public @Nullable Value take(Execution execution, List<Key> keys, Key key) {
        if (values.isEmpty()) return null;
        Transaction transaction = execution.transaction();
        String inputs = inputsOf(execution, keys);
        for (int i = 0; i < values.size(); i++) {
            Value value = values.get(i);
            if (!value.inputs().equals(inputs) && transaction.rules().hold(Rule.PREBUILT_FROM_SAME_INPUTS)) continue;
            Head made = value.made();
            if (made != null && made.generation() != Head.NO_GENERATION) {
                RowKey buried = key.buried(made.generation());
                if (transaction.hasChanged(buried)) continue;
                transaction.deleteRow(buried);
            }
            taken |= 1L << i;
            return value;
        }
        return null;
    }

    /// Leaves an order. The caller drops its run.
    public void order(Order its) {
        order = its;
    }

    // ---- For the coordinator ----

    public void beginRun() {
        taken = 0;
        order = null;
    }

    /// Removes the order of the last run; null if it has left none.
    public @Nullable Order takeOrder() {
        Order its = order;
        order = null;
        return its;
    }

    /// True if the last run has taken all values, and there is room for another. A run that depends on the clock may
    /// order a different value each time.
    public boolean makesProgress() {
        return Long.bitCount(taken) == values.size() && values.size() < COUNT_MAX;
    }

    public void keep(Value value) {
        values.add(value);
    }

    /// Forgets the values, because their reservations have ended.
    public void clear() {
        values.clear();
    }
}
