package io.quorate.core.log;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Optional;

/// A record in a replica's journal. Read again in order after a restart, the records restore the replica.
public sealed interface JournalRecord {
    /// An entry appended to the log.
    ///
    /// @param committed offset up to which the log was known to be committed
    record Appended(Entry entry, long committed) implements JournalRecord {}

    /// The entries above an offset were cut.
    record Cut(long after) implements JournalRecord {}

    /// The promise to refuse every epoch older than this one.
    ///
    /// @param leader the process that the epoch was promised to; empty if the replica learned otherwise that the
    ///     epoch has begun, so that some process has won it
    record Promise(long epoch, Optional<ProcessId> leader) implements JournalRecord {}

    /// An entry whose reply may have left, and which is about to be cut.
    ///
    /// @param isKnown whether this process had led, and knew that the reply had left
    record Lost(Position entry, boolean isKnown) implements JournalRecord {}

    /// All of a replica except for the entries above `base`. Of the earlier records, only those of these entries
    /// are still needed, so older segments can be recycled.
    ///
    /// The hybrid time is not included, since it can be derived: the state covers `base` and stores the time up to
    /// there, and later entries carry their own.
    ///
    /// @param promised see [Promise]
    /// @param promisedTo see [Promise]
    /// @param base last entry that the journal need not preserve: the state contains it, and survives without the
    ///     journal
    /// @param end end of the log; entries that earlier records place beyond it are gone
    /// @param committed offset up to which the log was known to be committed
    /// @param losses content of the loss ledger
    record Checkpoint(
            long promised,
            Optional<ProcessId> promisedTo,
            Position base,
            Position end,
            EpochHistory history,
            ReplicaSets sets,
            long committed,
            Losses losses)
            implements JournalRecord {}

    /// Appends the encoded record to a sink.
    default void encode(ByteSink sink) {
        switch (this) {
            case Appended(Entry entry, long committed) -> {
                sink.putByte(1);
                sink.putVarint(committed);
                entry.position().encode(sink);
                entry.encode(sink);
            }
            case Cut(long after) -> {
                sink.putByte(2);
                sink.putVarint(after);
            }
            case Promise(long epoch, Optional<ProcessId> leader) -> {
                sink.putByte(leader.isPresent() ? 3 : 6);
                sink.putVarint(epoch);
                leader.ifPresent(process -> process.encode(sink));
            }
            case Lost(Position entry, boolean isKnown) -> {
                sink.putByte(isKnown ? 5 : 4);
                entry.encode(sink);
            }
            case Checkpoint checkpoint -> {
                sink.putByte(checkpoint.promisedTo().isPresent() ? 9 : 8);
                sink.putVarint(checkpoint.promised());
                checkpoint.promisedTo().ifPresent(process -> process.encode(sink));
                checkpoint.base().encode(sink);
                checkpoint.end().encode(sink);
                checkpoint.history().encode(sink);
                checkpoint.sets().encode(sink);
                sink.putVarint(checkpoint.committed());
                checkpoint.losses().encode(sink);
            }
        }
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not a record
    static JournalRecord decode(ByteSource source) {
        int kind = source.getByte();
        return switch (kind) {
            case 1 -> {
                long committed = source.getVarint();
                var position = new Position(source.getVarint(), source.getVarint());
                yield new Appended(Entry.decode(position, source), committed);
            }
            case 2 -> new Cut(source.getVarint());
            case 3 -> new Promise(source.getVarint(), Optional.of(ProcessId.decode(source)));
            case 6 -> new Promise(source.getVarint(), Optional.empty());
            case 4, 5 -> new Lost(new Position(source.getVarint(), source.getVarint()), kind == 5);
            case 8, 9 ->
                new Checkpoint(
                        source.getVarint(),
                        kind == 9 ? Optional.of(ProcessId.decode(source)) : Optional.empty(),
                        Position.decode(source),
                        Position.decode(source),
                        EpochHistory.decode(source),
                        ReplicaSets.decode(source),
                        source.getVarint(),
                        Losses.decode(source));
            default -> throw new MalformedException("unknown kind of journal record: " + kind);
        };
    }
}
