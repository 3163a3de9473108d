package io.quorate.core.shard.participant;

import io.quorate.core.identity.ShardId;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnNetwork;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The nodes whose blocked requests wait for a change of a row. Each is told once, and then asks again. Those nodes
/// also poll, so a lost message or interest costs only time.
final class Interests {
    /// Time after which an interest is forgotten: its node has polled long before, or waits no more.
    private static final long KEPT_NANOS = 30_000_000_000L;

    private record Interest(SortedMap<ShardId, TxnMessage.Header> nodes, long sinceNanos) {}

    private final TxnNetwork network;
    /// The least recently renewed first.
    private final Map<RowKey, Interest> byRow = new LinkedHashMap<>();

    Interests(TxnNetwork network) {
        this.network = network;
    }

    void add(TxnMessage.Release release, long nowNanos) {
        for (RowKey row : release.awaited()) {
            Interest former = byRow.remove(row);
            var interest = new Interest(former == null ? new TreeMap<>() : former.nodes(), nowNanos);
            interest.nodes().put(release.header().id().coordinator(), release.header());
            byRow.put(row, interest);
        }
    }

    boolean has(RowKey row) {
        return byRow.containsKey(row);
    }

    void wrote(WriteSet writeSet) {
        if (byRow.isEmpty()) return;
        for (WriteSet.Change change : writeSet.changes()) {
            if (!(change instanceof WriteSet.Change.OfRow row)) continue;
            Interest interest = byRow.remove(row.key());
            if (interest == null) continue;
            interest.nodes().forEach((node, header) -> network.send(node, new TxnMessage.Changed(header, row.key())));
        }
    }

    void tick(long nowNanos) {
        Iterator<Interest> oldest = byRow.values().iterator();
        while (oldest.hasNext() && nowNanos - oldest.next().sinceNanos() > KEPT_NANOS) oldest.remove();
    }
}
