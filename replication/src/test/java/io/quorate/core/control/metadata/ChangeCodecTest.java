package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.Samples.newcomer;
import static io.quorate.core.control.metadata.Samples.node;
import static io.quorate.core.control.metadata.Samples.process;
import static io.quorate.core.control.metadata.Samples.replicas;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.table.Division;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Spreading;
import io.quorate.core.table.TableOptions;
import io.quorate.core.table.Zones;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ChangeCodecTest {
    private static final PartitionId PARTITION = new PartitionId(3, 63);

    static List<Change> changes() {
        return List.of(
                new Change.Formed(
                        -5,
                        2,
                        List.of(newcomer(1), newcomer(2)),
                        Preset.FAST.table("default"),
                        List.of(Preset.STRONG.table("t")),
                        List.of(replicas(1), replicas(1, 2))),
                new Change.Joined(newcomer(3)),
                new Change.Started(newcomer(restarted(2), "zone-b")),
                new Change.Admitted(node(1)),
                new Change.Replaced(node(1), node(-3)),
                new Change.Leaving(node(-1)),
                new Change.Removed(node(2)),
                new Change.PlacementAdded(new PlacementClass(5, Zones.SPREAD), List.of(replicas(1, 2, 3))),
                new Change.PlacementAdded(new PlacementClass(3, Zones.ANY, Division.ONE), List.of(replicas(1, 2, 3))),
                new Change.PlacementDropped(4),
                new Change.TableCreated(Preset.CAUSAL.table("t"), 98, -7),
                new Change.TableAltered(Preset.STRONG.table("t"), 99, -7),
                new Change.TableDropped("t", false, 99, -7),
                new Change.TableDropped("t", true, 99, -7),
                new Change.TableOccupied("t", 99),
                new Change.TableClosed("t", 99, 63),
                new Change.TableClosed("t", 99, 63, 1_800_000_000_000L),
                new Change.FeedReleased("t", 2, 1_800_000_000_000L),
                new Change.LearnerAdded(PARTITION, node(3)),
                new Change.LearnerDropped(PARTITION),
                new Change.FollowersSet(PARTITION, List.of(new NodeId(4), new NodeId(5))),
                new Change.EpochGiven(PARTITION, Long.MAX_VALUE, process(1), replicas(1, 2, 3)),
                new Change.Established(PARTITION, 12),
                new Change.LeaderlessPlaced("carts", List.of(replicas(1), replicas(1, 2))),
                new Change.SeatsChanged(new PartitionId(PartitionId.LEADERLESS_MIN, 1), 7, replicas(2, 3)),
                new Change.SeatFilled(new PartitionId(PartitionId.LEADERLESS_MIN, 1), 7, node(3)),
                new Change.TableCreated(Preset.AVAILABLE.table("carts"), 98, -7),
                new Change.UsersChanged(
                        4, new TreeMap<>(Map.of("anna", "on ~k\u00e4* +get", "bo", "off")), List.of("old"), true, -9),
                new Change.LibrariesChanged(
                        0, 7, new TreeMap<>(Map.of("l", new LibraryList.Code(new byte[] {-1, 0}))), List.of("old"), -9),
                new Change.LibraryPiece(7, -9, 2, true, new LibraryList.Code(new byte[] {-1, 0})),
                new Change.TimeRewound((1L << 43) + 1_800_000_000_000L),
                new Change.Rebuilt(new PartitionId(2, 7), 12, process(3)),
                new Change.TableAbandoned("carts", 99),
                new Change.TableAdopted(
                        TableOptions.created("t", List.of("partition=range", "buckets=3", "split-bytes=1mib")), 98, -7),
                new Change.PartitionAdded(PARTITION, replicas(1, 2, 3), List.of(node(2))),
                new Change.SpanMoved(new Move(
                        -1,
                        new Move.End(PARTITION, 3, 4),
                        new Move.End(new PartitionId(3, 64), 5, 6),
                        KeySpan.ALL.between("t:\0", "t:\u00ff"),
                        "t",
                        7,
                        8)),
                new Change.MoveGivenUp(PARTITION, 9),
                new Change.Pinned(PARTITION, List.of(node(3), node(1))),
                new Change.SeatsChanged(
                        new PartitionId(PartitionId.LEADERLESS_MIN, 1), 7, replicas(2, 3), List.of(node(1))),
                new Change.Weighed(node(1), 0),
                new Change.Marked(node(1), Condition.SLOW),
                new Change.Substituted(node(1), node(4)),
                new Change.Reborn(newcomer(4), node(1)),
                new Change.RepairTimeSet(600_000),
                new Change.PipelineOrderSet(PipelineOrder.KEY),
                new Change.GatherModeSet(GatherMode.AUTO),
                new Change.Gathered(3, 7, PrefixSet.NONE.with(List.of("bull:", "\u00ff"), GatherMode.MANUAL)),
                new Change.PlacementSpread(3, Spreading.BY_LOAD),
                new Change.HandedOver(new PartitionId(PartitionId.LEADERLESS_MIN, 1), 7, node(1)),
                new Change.ShardsRaised(4),
                new Change.RaisedByMajority(),
                new Change.Raised(3));
    }

    @Test
    void everyKindOfChangeIsTested() {
        assertThat(changes()).extracting(Object::getClass).containsOnly(Samples.kindsOfChange());
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aChangeComesBackAsItWas(Change change) {
        var source = new ByteSource(encoded(change));
        assertThat(ChangeCodec.decode(source)).isEqualTo(change);
        assertThat(source.remaining()).isZero();
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aChangeCutAnywhereIsMalformed(Change change) {
        byte[] whole = encoded(change);
        for (int length = 0; length < whole.length; length++) {
            var source = new ByteSource(whole, 0, length);
            assertThatThrownBy(() -> ChangeCodec.decode(source)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void bytesTurnedAtRandomAreAnotherChangeOrMalformed() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = encoded(changes().get(random.nextInt(changes().size())));
            for (int turns = random.nextInt(4); turns >= 0; turns--)
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            assertThatCode(() -> {
                        try {
                            ChangeCodec.decode(new ByteSource(bytes));
                        } catch (MalformedException refused) {
                            assertThat(refused).hasMessageNotContaining("null");
                        }
                    })
                    .as(Arrays.toString(bytes))
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void metadataOfAnotherVersionAreMalformed() {
        var sink = new ByteSink(64);
        Samples.cluster(3, 4).encode(sink);
        byte[] bytes = sink.toByteArray();
        assertThat(Metadata.decode(new ByteSource(bytes))).isEqualTo(Samples.cluster(3, 4));
        bytes[0] = 7;
        assertThatThrownBy(() -> Metadata.decode(new ByteSource(bytes)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("version 7");
    }

    @Test
    void metadataWithTurnedBytesAreOthersOrMalformed() {
        var sink = new ByteSink(64);
        Samples.cluster(3, 4).encode(sink);
        Random random = new Random(2);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = sink.toByteArray();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            assertThatCode(() -> {
                        try {
                            Metadata.decode(new ByteSource(bytes));
                        } catch (MalformedException refused) {
                            assertThat(refused).hasMessageNotContaining("null");
                        }
                    })
                    .doesNotThrowAnyException();
        }
    }

    private static ProcessId restarted(int number) {
        return new ProcessId(node(number), 1L << 40);
    }

    private static byte[] encoded(Change change) {
        var sink = new ByteSink(16);
        ChangeCodec.encode(change, sink);
        return sink.toByteArray();
    }
}
