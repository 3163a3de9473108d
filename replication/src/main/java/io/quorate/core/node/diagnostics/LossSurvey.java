package io.quorate.core.node.diagnostics;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.LossLedger;
import io.quorate.core.log.Position;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.LostWrite;
import io.quorate.core.table.TableCatalog.Lost;
import io.quorate.core.table.TableName;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Collects the lost writes of a table from the loss ledgers of all nodes.
///
/// A ledger is on each node where a log was cut: on the deposed leader, and on its followers. Copies of a write count
/// once, by its position.
public final class LossSurvey {
    /// Most bytes of keys and values in one node's answer. Further writes are only counted.
    private static final long TOLD_BYTES_MAX = 1 << 20;
    /// Time limit for the slowest node.
    private static final long PATIENCE_NANOS = 2_000_000_000;

    private final SurveyPorts ports;
    private final PeerCalls<ControlMessage.LossesTold> calls;

    public LossSurvey(SurveyPorts ports) {
        this.ports = ports;
        calls = ports.calls(PATIENCE_NANOS);
    }

    // ---- Asking ----

    public void begin(String table, Consumer<Lost> then) {
        List<ControlMessage.LossesTold> answers = new ArrayList<>();
        calls.call(
                        ports.metadata().shards().of(ports.metadata().members().present()),
                        (node, id) -> ports.send(node, new ControlMessage.LossesAsked(id.start(), id.number(), table)))
                .onAnswer((_, told) -> answers.add(told))
                .onEnd(silent -> ports.env().schedule(0, () -> then.accept(merged(answers, silent))));
    }

    public void told(ShardId from, ControlMessage.LossesTold told) {
        calls.answered(from, new RequestId(told.start(), told.number()), told);
    }

    private Lost merged(List<ControlMessage.LossesTold> answers, SortedSet<ShardId> silent) {
        SortedMap<LostWrite, LostWrite> writes = new TreeMap<>(LostWrite.BY_PLACE);
        long unlistedCount = 0;
        for (ControlMessage.LossesTold told : answers) {
            unlistedCount += told.unlistedCount();
            for (LostWrite write : told.writes()) writes.merge(write, write, LostWrite::and);
        }
        return new Lost(
                writes.values().stream().sorted(LostWrite.BY_TIME).toList(), unlistedCount, ports.names(silent));
    }

    // ---- Answering ----

    public void asked(ShardId from, ControlMessage.LossesAsked question) {
        List<LostWrite> writes = new ArrayList<>();
        long[] unlisted = {0};
        ports.replicas().forEachReplica((partition, number) -> {
            if (number == PartitionId.SYSTEM.code()) return;
            LossLedger ledger = partition.replica().ledger();
            unlisted[0] += ledger.forgottenCount();
            ledger.lost().forEach((position, isAcknowledged) -> {
                // An entry that may still be committed is not lost yet.
                if (ledger.open().contains(position)) return;
                Optional<byte[]> payload = ledger.payload(position);
                if (payload.isEmpty()) unlisted[0]++;
                else read(number, position, isAcknowledged, payload.get(), question.table(), writes);
            });
        });
        writes.sort(LostWrite.BY_TIME.reversed());
        long bytes = 0;
        int count = 0;
        while (count < writes.size() && (bytes += bytesOf(writes.get(count))) <= TOLD_BYTES_MAX) count++;
        long unlistedCount = unlisted[0] + writes.size() - count;
        ports.send(
                from,
                new ControlMessage.LossesTold(
                        question.start(), question.number(), unlistedCount, List.copyOf(writes.subList(0, count))));
    }

    private static long bytesOf(LostWrite write) {
        return (long) write.key().length
                + write.value().map(value -> value.length).orElse(0);
    }

    private void read(
            int partition,
            Position position,
            boolean isAcknowledged,
            byte[] payload,
            String table,
            List<LostWrite> writes) {
        WriteSet writeSet = WriteSet.decode(new ByteSource(payload));
        for (WriteSet.Change change : writeSet.changes()) {
            if (!LossDigest.isHead(change)) continue;
            var row = (WriteSet.Change.OfRow) change;
            byte[] key = Key.bytesOfHead(row.key().bytes());
            if (!tableOf(key).equals(table)) continue;
            LostWrite.Effect effect = effect(row.newValue());
            Optional<byte[]> value = effect == LostWrite.Effect.SET && row.newValue().length > 0
                    ? Optional.of(Head.decode(row.newValue()).value())
                    : Optional.empty();
            long millis = HybridTime.millis(writeSet.time());
            writes.add(new LostWrite(
                    partition, position.epoch(), position.offset(), isAcknowledged, millis, key, effect, value));
        }
    }

    private static LostWrite.Effect effect(byte[] headRow) {
        if (OrderedStore.isAbsent(headRow)) return LostWrite.Effect.DELETED;
        return LossDigest.isWholeString(headRow) ? LostWrite.Effect.SET : LostWrite.Effect.CHANGED;
    }

    private String tableOf(byte[] key) {
        String text = new String(key, StandardCharsets.ISO_8859_1);
        int colon = text.indexOf(':');
        String prefix = colon < 0 ? "" : text.substring(0, colon);
        Optional<TableEntry> entry = ports.metadata().tables().find(prefix);
        return entry.isPresent() ? prefix : TableName.DEFAULT;
    }
}
