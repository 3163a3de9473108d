package io.quorate.core.node.transport;

import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.ChangeCodec;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.DiscardPart;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LostWrite;
import io.quorate.core.table.TableFigures;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Encodes messages about the cluster: one byte for the kind, then the fields in the order of the record.
public final class ControlCodec {
    private static final int PROPOSED = 1;
    private static final int PASSED_ON = 2;
    private static final int REPORTED = 3;
    private static final int NOTED = 4;
    private static final int HAND_OVER = 5;
    private static final int MARKS_ASKED = 6;
    private static final int MARKS_TOLD = 7;
    private static final int LOSSES_ASKED = 8;
    private static final int LOSSES_TOLD = 9;
    private static final int METADATA_AWAITED = 10;
    private static final int METADATA_KNOWN = 11;
    private static final int FIGURES_ASKED = 12;
    private static final int FIGURES_TOLD = 13;
    private static final int ENTRIES_SOUGHT = 14;
    private static final int ENTRIES_JUDGED = 15;
    private static final int DISCARDS_ASKED = 16;
    private static final int DISCARDS_TOLD = 17;
    private static final int DELAYED = 18;

    /// Smallest encoding of a partition with its report.
    private static final int REPORT_BYTES_MIN = 5;
    /// Smallest encoding of a lost write.
    private static final int LOST_WRITE_BYTES_MIN = 6;
    private static final int DISCARD_BYTES_MIN = 3;
    /// Smallest encoding of a partition with an offset.
    private static final int END_BYTES_MIN = 2;
    /// Smallest encoding of a position.
    private static final int POSITION_BYTES_MIN = 2;

    private ControlCodec() {}

    /// Appends a message to a sink.
    public static void encode(ControlMessage message, ByteSink sink) {
        switch (message) {
            case ControlMessage.Proposed proposed -> {
                sink.putByte(proposed.isPassedOn() ? PASSED_ON : PROPOSED);
                ChangeCodec.encode(proposed.change(), sink);
                proposed.seen().ifPresent(sink::putVarint);
            }
            case ControlMessage.Reported reported -> {
                sink.putByte(REPORTED);
                sink.putVarint(reported.start());
                sink.putVarint(reported.epoch());
                sink.putVarint(reported.number());
                sink.putVarint(reported.reports().size());
                reported.reports().forEach((partition, report) -> {
                    sink.putVarint(partition.code());
                    report.encode(sink);
                });
                sink.putVarint(reported.metadataIndex());
                if (reported.isStopping()) sink.putByte(1);
            }
            case ControlMessage.Delayed(long nanos) -> {
                sink.putByte(DELAYED);
                sink.putVarint(nanos);
            }
            case ControlMessage.Noted noted -> {
                sink.putByte(NOTED);
                sink.putVarint(noted.epoch());
                sink.putVarint(noted.number());
            }
            case ControlMessage.HandOver handOver -> {
                sink.putByte(HAND_OVER);
                sink.putVarint(handOver.partition().code());
                sink.putVarint(handOver.epoch());
                handOver.successor().encode(sink);
            }
            case ControlMessage.MarksAsked(long start, long number, long sum) -> {
                sink.putByte(MARKS_ASKED);
                sink.putVarint(start);
                sink.putVarint(number);
                sink.putLong(sum);
            }
            case ControlMessage.LossesAsked(long start, long number, String table) -> {
                sink.putByte(LOSSES_ASKED);
                sink.putVarint(start);
                sink.putVarint(number);
                sink.putText(table);
            }
            case ControlMessage.LossesTold(long start, long number, long unlistedCount, List<LostWrite> writes) -> {
                sink.putByte(LOSSES_TOLD);
                sink.putVarint(start);
                sink.putVarint(number);
                sink.putVarint(unlistedCount);
                sink.putVarint(writes.size());
                writes.forEach(write -> write.encode(sink));
            }
            case ControlMessage.DiscardsAsked(
                    long start,
                    long number,
                    PartitionId partition,
                    Optional<RowKey> from) -> {
                sink.putByte(DISCARDS_ASKED);
                sink.putVarint(start);
                sink.putVarint(number);
                sink.putVarint(partition.code());
                put(from, sink);
            }
            case ControlMessage.DiscardsTold(long start, long number, PartitionId partition, DiscardPart part) -> {
                sink.putByte(DISCARDS_TOLD);
                sink.putVarint(start);
                sink.putVarint(number);
                sink.putVarint(partition.code());
                sink.putVarint(part.discards().size());
                part.discards().forEach(discard -> discard.encode(sink));
                sink.putVarint(part.droppedCount());
                put(part.next(), sink);
            }
            case ControlMessage.MetadataAwaited(long index) -> {
                sink.putByte(METADATA_AWAITED);
                sink.putVarint(index);
            }
            case ControlMessage.MetadataKnown(long index) -> {
                sink.putByte(METADATA_KNOWN);
                sink.putVarint(index);
            }
            case ControlMessage.EntriesSought(PartitionId partition, SortedSet<Position> entries) -> {
                sink.putByte(ENTRIES_SOUGHT);
                sink.putVarint(partition.code());
                put(entries, sink);
            }
            case ControlMessage.EntriesJudged(
                    PartitionId partition,
                    SortedSet<Position> kept,
                    SortedSet<Position> lost) -> {
                sink.putByte(ENTRIES_JUDGED);
                sink.putVarint(partition.code());
                put(kept, sink);
                put(lost, sink);
            }
            case ControlMessage.FiguresAsked(long start, long number, String table) -> {
                sink.putByte(FIGURES_ASKED);
                sink.putVarint(start);
                sink.putVarint(number);
                sink.putText(table);
            }
            case ControlMessage.FiguresTold(long start, long number, TableFigures figures) -> {
                sink.putByte(FIGURES_TOLD);
                sink.putVarint(start);
                sink.putVarint(number);
                figures.encode(sink);
            }
            case ControlMessage.MarksTold told -> {
                sink.putByte(MARKS_TOLD);
                sink.putVarint(told.start());
                sink.putVarint(told.number());
                sink.putByte(told.isAsAsked() ? 1 : 0);
                sink.putVarint(told.ends().size());
                told.ends().forEach((partition, end) -> {
                    sink.putVarint(partition);
                    sink.putVarint(end);
                });
            }
        }
    }

    private static void put(SortedSet<Position> positions, ByteSink sink) {
        sink.putVarint(positions.size());
        positions.forEach(position -> position.encode(sink));
    }

    /// Reads a message that fills a source.
    ///
    /// @throws MalformedException if the bytes are not a message
    public static ControlMessage decode(ByteSource source) {
        int kind = source.getByte();
        try {
            return message(kind, source);
        } catch (IllegalArgumentException impossible) {
            // Well-formed numbers may be out of a record's range, such as a partition beyond the last placement.
            throw new MalformedException(String.valueOf(impossible.getMessage()));
        }
    }

    private static ControlMessage message(int kind, ByteSource source) {
        return switch (kind) {
            case PROPOSED, PASSED_ON ->
                new ControlMessage.Proposed(
                        ChangeCodec.decode(source),
                        kind == PASSED_ON,
                        source.remaining() > 0 ? OptionalLong.of(natural(source)) : OptionalLong.empty());
            case REPORTED ->
                new ControlMessage.Reported(
                        natural(source),
                        natural(source),
                        natural(source),
                        reports(source),
                        natural(source),
                        source.remaining() > 0 && source.getByte() == 1);
            case DELAYED -> new ControlMessage.Delayed(natural(source));
            case NOTED -> new ControlMessage.Noted(natural(source), natural(source));
            case HAND_OVER -> new ControlMessage.HandOver(partition(source), natural(source), NodeId.decode(source));
            case MARKS_ASKED -> new ControlMessage.MarksAsked(natural(source), natural(source), source.getLong());
            case MARKS_TOLD ->
                new ControlMessage.MarksTold(natural(source), natural(source), source.getByte() == 1, ends(source));
            case LOSSES_ASKED -> new ControlMessage.LossesAsked(natural(source), natural(source), source.getText());
            case LOSSES_TOLD ->
                new ControlMessage.LossesTold(natural(source), natural(source), natural(source), lostWrites(source));
            case DISCARDS_ASKED ->
                new ControlMessage.DiscardsAsked(natural(source), natural(source), partition(source), row(source));
            case DISCARDS_TOLD ->
                new ControlMessage.DiscardsTold(
                        natural(source),
                        natural(source),
                        partition(source),
                        new DiscardPart(discards(source), natural(source), row(source)));
            case METADATA_AWAITED -> new ControlMessage.MetadataAwaited(natural(source));
            case METADATA_KNOWN -> new ControlMessage.MetadataKnown(natural(source));
            case FIGURES_ASKED -> new ControlMessage.FiguresAsked(natural(source), natural(source), source.getText());
            case FIGURES_TOLD ->
                new ControlMessage.FiguresTold(natural(source), natural(source), TableFigures.decode(source));
            case ENTRIES_SOUGHT -> new ControlMessage.EntriesSought(partition(source), positions(source));
            case ENTRIES_JUDGED ->
                new ControlMessage.EntriesJudged(partition(source), positions(source), positions(source));
            default -> throw new MalformedException("unknown kind of message about the cluster: " + kind);
        };
    }

    private static SortedMap<PartitionId, PartitionReport> reports(ByteSource source) {
        int count = source.getCount(REPORT_BYTES_MIN);
        SortedMap<PartitionId, PartitionReport> reports = new TreeMap<>();
        for (int i = 0; i < count; i++) reports.put(partition(source), PartitionReport.decode(source));
        return reports;
    }

    private static SortedMap<Integer, Long> ends(ByteSource source) {
        int count = source.getCount(END_BYTES_MIN);
        SortedMap<Integer, Long> ends = new TreeMap<>();
        for (int i = 0; i < count; i++) ends.put(partition(source).code(), natural(source));
        return ends;
    }

    private static SortedSet<Position> positions(ByteSource source) {
        SortedSet<Position> positions = new TreeSet<>();
        int count = source.getCount(POSITION_BYTES_MIN);
        for (int i = 0; i < count; i++) positions.add(Position.decode(source));
        return positions;
    }

    /// A row is never empty, so an empty one stands for none.
    private static void put(Optional<RowKey> row, ByteSink sink) {
        sink.putSized(row.map(RowKey::bytes).orElse(new byte[0]));
    }

    private static Optional<RowKey> row(ByteSource source) {
        byte[] bytes = source.getSized();
        return bytes.length == 0 ? Optional.empty() : Optional.of(new RowKey(bytes));
    }

    private static List<Discard> discards(ByteSource source) {
        int count = source.getCount(DISCARD_BYTES_MIN);
        List<Discard> discards = new ArrayList<>(count);
        for (int i = 0; i < count; i++) discards.add(Discard.decode(source));
        return discards;
    }

    private static List<LostWrite> lostWrites(ByteSource source) {
        int count = source.getCount(LOST_WRITE_BYTES_MIN);
        List<LostWrite> writes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) writes.add(LostWrite.decode(source));
        return writes;
    }

    private static PartitionId partition(ByteSource source) {
        long code = natural(source);
        if (code > Integer.MAX_VALUE) throw new MalformedException("partition number out of range: " + code);
        return PartitionId.of((int) code);
    }

    private static long natural(ByteSource source) {
        long number = source.getVarint();
        if (number < 0) throw new MalformedException("a negative number: " + number);
        return number;
    }
}
