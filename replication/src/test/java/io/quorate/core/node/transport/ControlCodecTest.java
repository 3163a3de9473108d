package io.quorate.core.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.control.controller.PartitionReport;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Position;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.DiscardPart;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.TableFigures;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ControlCodecTest {
    private static final NodeId N1 = new NodeId(1);
    private static final NodeId FAR = new NodeId(-7);
    private static final PartitionId PARTITION = new PartitionId(3, 9);

    static Stream<ControlMessage> messages() {
        return Stream.concat(
                messagesOfFixedLength(),
                Stream.of(
                        new ControlMessage.Reported(1, 2, 3, new TreeMap<>(), 100, true),
                        new ControlMessage.Reported(1, 2, 0, new TreeMap<>(), 0, true)));
    }

    /// All messages except for those that end with a field which may be left out.
    static Stream<ControlMessage> messagesOfFixedLength() {
        var reports = new TreeMap<PartitionId, PartitionReport>();
        reports.put(PARTITION, new PartitionReport(5, true, new TreeSet<>(List.of(N1, FAR)), Optional.of(FAR)));
        reports.put(new PartitionId(1, 0), new PartitionReport(1, false, new TreeSet<>(), Optional.empty()));
        return Stream.of(
                new ControlMessage.Proposed(new Change.Leaving(FAR), false, OptionalLong.empty()),
                new ControlMessage.Proposed(new Change.Established(PARTITION, 4), true, OptionalLong.empty()),
                new ControlMessage.Reported(2, 7, 1L << 40, reports, 100, false),
                new ControlMessage.Reported(1, 1, 1, new TreeMap<>(), 100, false),
                new ControlMessage.Noted(7, 12),
                new ControlMessage.HandOver(PARTITION, 6, FAR),
                new ControlMessage.MarksAsked(3, 8, -9),
                new ControlMessage.LossesAsked(3, 8, "clicks"),
                new ControlMessage.LossesTold(3, 8, 12, List.of()),
                new ControlMessage.MarksTold(3, 8, true, new TreeMap<>()),
                new ControlMessage.DiscardsAsked(3, 8, PARTITION, Optional.empty()),
                new ControlMessage.DiscardsTold(3, 8, PARTITION, discards()),
                new ControlMessage.MetadataAwaited(1L << 40),
                new ControlMessage.MetadataKnown(3),
                new ControlMessage.FiguresAsked(3, 8, "clicks"),
                new ControlMessage.EntriesSought(PARTITION, entries(1, 9)),
                new ControlMessage.EntriesJudged(PARTITION, entries(1), entries(2, 3)),
                new ControlMessage.EntriesJudged(PARTITION, entries(), entries()),
                new ControlMessage.MarksTold(3, 8, false, new TreeMap<>(Map.of(PARTITION.code(), 1L << 40))));
    }

    private static SortedSet<Position> entries(long... offsets) {
        SortedSet<Position> entries = new TreeSet<>();
        for (long offset : offsets) entries.add(new Position(5, offset));
        return entries;
    }

    private static DiscardPart discards() {
        var row = new RowKey(new byte[] {6, 1});
        Latest lost = Latest.value(new Stamp(5, new ProcessId(N1, 1)), Optional.empty(), new byte[] {1}, 0);
        Latest kept = Latest.tombstone(new Stamp(6, new ProcessId(FAR, 1)), Optional.empty());
        return new DiscardPart(List.of(new Discard(row, lost, kept)), 4, Optional.of(row));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void aMessageIsReadAsItWasWritten(ControlMessage message) {
        assertThat(ControlCodec.decode(new ByteSource(encoded(message)))).isEqualTo(message);
    }

    /// Found by MessagesFuzz: a partition number beyond the last placement.
    @Test
    void aNumberThatNoRecordTakesIsMalformed() {
        byte[] found = HexFormat.of().parseHex("070d00030bfeffffff0703272b077502000000000000130200ff000000");
        assertThatThrownBy(() -> ControlCodec.decode(new ByteSource(found)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("partition 131071/16382");
    }

    @ParameterizedTest
    @MethodSource("messagesOfFixedLength")
    void bytesCutAnywhereAreRefused(ControlMessage message) {
        byte[] bytes = encoded(message);
        for (int length = 0; length < bytes.length; length++) {
            var source = new ByteSource(bytes, 0, length);
            assertThatThrownBy(() -> ControlCodec.decode(source)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void anUnknownKindIsRefused() {
        assertThatThrownBy(() -> ControlCodec.decode(new ByteSource(new byte[] {99})))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("unknown kind of message about the cluster: 99");
    }

    private static byte[] encoded(ControlMessage message) {
        var sink = new ByteSink(64);
        ControlCodec.encode(message, sink);
        return sink.toByteArray();
    }

    @Test
    void figuresKeepWhatTheyHaveCounted() {
        var figures = new TableFigures();
        figures.writes().record(900_000);
        figures.reads().record(5);
        figures.lags(7);
        figures.tookOver(12_000_000, 1);
        var leaderless = new LeaderlessFigures();
        leaderless.predicted(2_000);
        leaderless.hints(new NodeId(2), 40);
        leaderless.isNotCompared();
        figures.add(leaderless);
        var told = new ControlMessage.FiguresTold(3, 8, figures);
        var read = (ControlMessage.FiguresTold) ControlCodec.decode(new ByteSource(encoded(told)));
        assertThat(encoded(read)).isEqualTo(encoded(told));
        assertThat(read.figures().writes().count()).isEqualTo(1);
        assertThat(read.figures().takeoverNanos()).hasValue(12_000_000);
        assertThat(read.figures().leaderless().orElseThrow().hints()).containsEntry(new NodeId(2), 40L);
    }
}
