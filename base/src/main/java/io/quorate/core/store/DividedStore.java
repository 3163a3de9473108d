package io.quorate.core.store;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/// The stores of all shards of a node as one, for filling them before the node starts. All must answer on one thread.
///
/// A change is atomic only within each store. But a change of the first store that has more than partitions of tables,
/// such as `system` or the note about the commit log, follows all earlier changes even after a crash.
///
/// @param stores by shard
/// @param shardOf gives the shard of a partition above 0
public record DividedStore(List<? extends OrderedStore> stores, IntUnaryOperator shardOf) implements OrderedStore {
    private int shardOf(int partition) {
        return partition > 0 ? shardOf.applyAsInt(partition) : 0;
    }

    private OrderedStore storeOf(int partition) {
        return stores.get(shardOf(partition));
    }

    @Override
    public SortedMap<Integer, Applied> applied() {
        SortedMap<Integer, Applied> all = new TreeMap<>();
        for (OrderedStore store : stores.reversed()) all.putAll(store.applied());
        return all;
    }

    @Override
    public byte[] get(int partition, RowKey key) {
        return storeOf(partition).get(partition, key);
    }

    @Override
    public void fetch(int partition, RowKey key, Consumer<Fetched<byte[]>> then) {
        storeOf(partition).fetch(partition, key, then);
    }

    @Override
    public void fetch(int partition, Scan scan, Consumer<Fetched<Page>> then) {
        storeOf(partition).fetch(partition, scan, then);
    }

    @Override
    public void apply(SortedMap<Integer, Batch> batches, Consumer<Outcome> then) {
        List<Consumer<Consumer<Outcome>>> steps = new ArrayList<>();
        for (int shard = stores.size() - 1; shard >= 0; shard--) {
            OrderedStore store = stores.get(shard);
            SortedMap<Integer, Batch> its = new TreeMap<>();
            for (var batch : batches.entrySet())
                if (shardOf(batch.getKey()) == shard) its.put(batch.getKey(), batch.getValue());
            if (!its.isEmpty()) steps.add(done -> store.apply(its, done));
            if (shard > 0 && !batches.headMap(1).isEmpty()) steps.add(store::flush);
        }
        inTurn(steps.iterator(), then);
    }

    @Override
    public void replace(int partition, int by, Applied mark, Consumer<Outcome> then) {
        storeOf(partition).replace(partition, by, mark, then);
    }

    @Override
    public void clear(int partition, Consumer<Outcome> then) {
        storeOf(partition).clear(partition, then);
    }

    @Override
    public void open(int partition, Consumer<View> then) {
        storeOf(partition).open(partition, then);
    }

    @Override
    public void flush(Consumer<Outcome> then) {
        inTurn(
                stores.reversed().stream()
                        .<Consumer<Consumer<Outcome>>>map(store -> store::flush)
                        .iterator(),
                then);
    }

    /// Takes at least one step, and stops at the first that fails.
    private static void inTurn(Iterator<Consumer<Consumer<Outcome>>> steps, Consumer<Outcome> then) {
        steps.next().accept(outcome -> {
            if (outcome instanceof Outcome.Done && steps.hasNext()) inTurn(steps, then);
            else then.accept(outcome);
        });
    }
}
