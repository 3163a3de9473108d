package io.quorate.core.node.transport;

import static io.quorate.core.codec.Fields.natural;

import io.quorate.core.codec.Fields;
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
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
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
                Fields.put(sink, reported.reports(), PartitionId::encode, PartitionReport::encode);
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
                handOver.partition().encode(sink);
                sink.putVarint(handOver.epoch());
                handOver.successor().encode(sink);
            }
            case ControlMessage.MarksAsked(long start, long number, long sum) -> {
                putHead(MARKS_ASKED, start, number, sink);
                sink.putLong(sum);
            }
            case ControlMessage.LossesAsked(long start, long number, String table) -> {
                putHead(LOSSES_ASKED, start, number, sink);
                sink.putText(table);
            }
            case ControlMessage.LossesTold(long start, long number, long unlistedCount, List<LostWrite> writes) -> {
                putHead(LOSSES_TOLD, start, number, sink);
                sink.putVarint(unlistedCount);
                Fields.put(sink, writes, LostWrite::encode);
            }
            case ControlMessage.DiscardsAsked(
                    long start,
                    long number,
                    PartitionId partition,
                    Optional<RowKey> from) -> {
                putHead(DISCARDS_ASKED, start, number, sink);
                partition.encode(sink);
                put(from, sink);
            }
            case ControlMessage.DiscardsTold(long start, long number, PartitionId partition, DiscardPart part) -> {
                putHead(DISCARDS_TOLD, start, number, sink);
                partition.encode(sink);
                Fields.put(sink, part.discards(), Discard::encode);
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
                partition.encode(sink);
                Fields.put(sink, entries, Position::encode);
            }
            case ControlMessage.EntriesJudged(
                    PartitionId partition,
                    SortedSet<Position> kept,
                    SortedSet<Position> lost) -> {
                sink.putByte(ENTRIES_JUDGED);
                partition.encode(sink);
                Fields.put(sink, kept, Position::encode);
                Fields.put(sink, lost, Position::encode);
            }
            case ControlMessage.FiguresAsked(long start, long number, String table) -> {
                putHead(FIGURES_ASKED, start, number, sink);
                sink.putText(table);
            }
            case ControlMessage.FiguresTold(long start, long number, TableFigures figures) -> {
                putHead(FIGURES_TOLD, start, number, sink);
                figures.encode(sink);
            }
            case ControlMessage.MarksTold told -> {
                putHead(MARKS_TOLD, told.start(), told.number(), sink);
                sink.putByte(told.isAsAsked() ? 1 : 0);
                sink.putVarint(told.ends().size());
                told.ends().forEach((partition, end) -> {
                    sink.putVarint(partition);
                    sink.putVarint(end);
                });
            }
        }
    }

    /// Begins a question or an answer with the id of the request.
    private static void putHead(int kind, long start, long number, ByteSink sink) {
        sink.putByte(kind);
        sink.putVarint(start);
        sink.putVarint(number);
    }

    /// Reads a message that fills a source.
    ///
    /// @throws MalformedException if the bytes are not a message
    public static ControlMessage decode(ByteSource source) {
        int kind = source.getByte();
        return Fields.decoded(() -> message(kind, source));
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
                        Fields.map(source, REPORT_BYTES_MIN, PartitionId::decode, PartitionReport::decode),
                        natural(source),
                        source.remaining() > 0 && source.getByte() == 1);
            case DELAYED -> new ControlMessage.Delayed(natural(source));
            case NOTED -> new ControlMessage.Noted(natural(source), natural(source));
            case HAND_OVER ->
                new ControlMessage.HandOver(PartitionId.decode(source), natural(source), NodeId.decode(source));
            case MARKS_ASKED -> new ControlMessage.MarksAsked(natural(source), natural(source), source.getLong());
            case MARKS_TOLD ->
                new ControlMessage.MarksTold(natural(source), natural(source), source.getByte() == 1, ends(source));
            case LOSSES_ASKED -> new ControlMessage.LossesAsked(natural(source), natural(source), source.getText());
            case LOSSES_TOLD ->
                new ControlMessage.LossesTold(
                        natural(source),
                        natural(source),
                        natural(source),
                        Fields.list(source, LOST_WRITE_BYTES_MIN, LostWrite::decode));
            case DISCARDS_ASKED ->
                new ControlMessage.DiscardsAsked(
                        natural(source), natural(source), PartitionId.decode(source), row(source));
            case DISCARDS_TOLD ->
                new ControlMessage.DiscardsTold(
                        natural(source),
                        natural(source),
                        PartitionId.decode(source),
                        new DiscardPart(
                                Fields.list(source, DISCARD_BYTES_MIN, Discard::decode), natural(source), row(source)));
            case METADATA_AWAITED -> new ControlMessage.MetadataAwaited(natural(source));
            case METADATA_KNOWN -> new ControlMessage.MetadataKnown(natural(source));
            case FIGURES_ASKED -> new ControlMessage.FiguresAsked(natural(source), natural(source), source.getText());
            case FIGURES_TOLD ->
                new ControlMessage.FiguresTold(natural(source), natural(source), TableFigures.decode(source));
            case ENTRIES_SOUGHT -> new ControlMessage.EntriesSought(PartitionId.decode(source), positions(source));
            case ENTRIES_JUDGED ->
                new ControlMessage.EntriesJudged(PartitionId.decode(source), positions(source), positions(source));
            default -> throw new MalformedException("unknown kind of message about the cluster: " + kind);
        };
    }

    private static SortedMap<Integer, Long> ends(ByteSource source) {
        return Fields.map(
                source, END_BYTES_MIN, from -> PartitionId.decode(from).code(), Fields::natural);
    }

    private static SortedSet<Position> positions(ByteSource source) {
        return new TreeSet<>(Fields.list(source, POSITION_BYTES_MIN, Position::decode));
    }

    /// A row is never empty, so an empty one stands for none.
    private static void put(Optional<RowKey> row, ByteSink sink) {
        sink.putSized(row.map(RowKey::bytes).orElse(new byte[0]));
    }

    private static Optional<RowKey> row(ByteSource source) {
        byte[] bytes = source.getSized();
        return bytes.length == 0 ? Optional.empty() : Optional.of(new RowKey(bytes));
    }
}
