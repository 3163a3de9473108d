package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Stamp;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.LeaderlessFigures.Event;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Figures of a simulated cluster, beside the truth that its copies tell.
class StalenessTest {
    private static final int N = 3;
    private static final int WRITES = 600;
    private static final double MILLI = 1_000_000;

    private final SplittableRandom random = new SplittableRandom(5);
    private final Replicas replicas = new Replicas(N, 1, QuorumConfig.DEFAULT);
    private int readCount;
    private int missedCount;

    /// Delays with a long tail, in which frames of one link keep their order.
    private final class Network implements Replicas.Delays {
        private record Frame(long sentNanos, long arrivalNanos) {}

        private final SortedMap<Long, Frame> last = new TreeMap<>();
        private final int distant;

        /// @param distant a node whose frames take 20 ms longer; 0 for none
        Network(int distant) {
            this.distant = distant;
        }

        long drawnNanos() {
            return (long) (MILLI * (0.1 - Math.log(1 - random.nextDouble())));
        }

        @Override
        public long nanos(NodeId from, NodeId to) {
            long now = replicas.nowNanos();
            long link = from.value() * 10 + to.value();
            Frame before = last.getOrDefault(link, new Frame(-1, 0));
            if (before.sentNanos() != now) {
                boolean isDistant = from.value() == distant || to.value() == distant;
                long arrival = now + drawnNanos() + (long) (isDistant ? 20 * MILLI : 0);
                last.put(link, new Frame(now, Math.max(before.arrivalNanos(), arrival)));
            }
            return last.getOrDefault(link, before).arrivalNanos() - now;
        }
    }

    private static byte[] key(int number) {
        return ("k" + number).getBytes(StandardCharsets.UTF_8);
    }

    private static RowKey row(int number) {
        return CellRow.of(key(number), 0, new byte[0]);
    }

    private static Answer<Boolean> done(Runnable then) {
        return new Answer<>() {
            @Override
            public void done(Boolean result, SortedSet<NodeId> holders) {
                then.run();
            }

            @Override
            public void uncertain(String why) {
                throw new AssertionError(why);
            }

            @Override
            public void refused(String why) {
                throw new AssertionError(why);
            }
        };
    }

    private void write(int at, RowKey row, Runnable then) {
        write(replicas.member(at), row, then);
    }

    private static void write(Replicas.Member member, RowKey row, Runnable then) {
        member.replica.write(
                cells -> {
                    member.edits.set(cells, row, new byte[] {1}, 0);
                    return true;
                },
                1,
                done(then));
    }

    /// Writes through all nodes. After each acknowledgement a client reads at a random replica, which it reaches as
    /// fast as one node another near one.
    private LeaderlessFigures writeAndRead(Network network) {
        replicas.delays = network;
        for (int i = 0; i < WRITES; i++) {
            RowKey row = row(i);
            write(
                    1 + random.nextInt(N),
                    row,
                    () -> replicas.after(network.drawnNanos(), () -> {
                        readCount++;
                        if (!replicas.member(1 + random.nextInt(N)).copy.rows.containsKey(row)) missedCount++;
                    }));
            replicas.pass(2_500);
        }
        return figures();
    }

    private LeaderlessFigures figures() {
        var figures = new LeaderlessFigures();
        for (int i = 1; i <= N; i++) replicas.member(i).replica.measured(figures);
        return figures;
    }

    private void assertClose(LeaderlessFigures figures) {
        double truth = (double) missedCount / readCount;
        assertThat(truth).isGreaterThan(0.2);
        assertThat(figures.measuredCount()).isGreaterThan(90);
        assertThat(figures.predictedShare()).isBetween(truth / 2, truth * 2);
        assertThat(figures.measuredShare()).isBetween(truth / 2, truth * 2);
        assertThat(figures.measuredShare()).isBetween(figures.predictedShare() / 2, figures.predictedShare() * 2);
    }

    @Test
    void predictionAndMeasurementAreWithinAFactorOfTwoOfWhatReadersSee() {
        assertClose(writeAndRead(new Network(0)));
    }

    @Test
    void aDistantReplicaIsSeenInBothFigures() {
        LeaderlessFigures figures = writeAndRead(new Network(3));
        assertClose(figures);
        assertThat(figures.foundAfterMicros(0.999)).isBetween(10_000L, 50_000L);
    }

    /// One write to each of 64 partitions through the same node: a read would miss about a third of them.
    @Test
    void partitionsDrawTheirReadsIndependently() {
        int slotCount = HashSlot.COUNT / 64;
        var figures = new LeaderlessFigures();
        for (int i = 0; i < 64; i++) {
            var partition = new Replicas(N, 1, QuorumConfig.DEFAULT, Rules.ALL, i * slotCount, slotCount);
            int key = 0;
            while (HashSlot.of(key(key)) / slotCount != i) key++;
            write(partition.member(1), row(key), () -> {});
            partition.pass(100);
            partition.member(1).replica.measured(figures);
        }
        assertThat(figures.measuredCount()).isEqualTo(64);
        assertThat(figures.measuredShare()).isBetween(0.2, 0.5);
        assertThat(figures.predictedShare()).isBetween(0.27, 0.4);
    }

    @Test
    void nothingIsMeasuredWhereNoReadCanMissAWrite() {
        for (int i = 1; i <= N; i++) replicas.member(i).replica.terms(N, 1);
        assertThat(writeAndRead(new Network(0)).measuredCount()).isZero();
    }

    @Test
    void hintsAreCountedUntilTheirNodeHasTheRows() {
        replicas.cutOff(3);
        for (int i = 0; i < 150; i++) write(1, row(i), () -> {});
        replicas.pass(11_000);
        assertThat(figures().hints()).containsExactly(entry(new NodeId(3), 150L));
        replicas.heal();
        replicas.pass(1_000);
        assertThat(figures().hints()).isEmpty();
    }

    @Test
    void theAgeOfTheLastEqualStateIsKnownOnceAllHaveBeenCompared() {
        assertThat(figures().isCompared()).isFalse();
        replicas.pass(25_000);
        assertThat(figures().isCompared()).isTrue();
        assertThat(figures().equalNanos()).isLessThanOrEqualTo(20_000_000_000L);
        replicas.cutOff(2);
        replicas.pass(60_000);
        assertThat(figures().equalNanos()).isGreaterThan(60_000_000_000L);
    }

    @Test
    void aDiscardedWriteIsCountedOnce() {
        replicas.cutOff(3);
        write(1, row(1), () -> {});
        write(3, row(1), () -> {});
        replicas.pass(1_000);
        assertThat(figures().total(Event.DISCARD)).isZero();
        replicas.heal();
        replicas.pass(1_000);
        assertThat(figures().total(Event.DISCARD)).isEqualTo(1);
    }

    @Test
    void aNewSiblingIsCountedOnce() {
        for (int at : new int[] {1, 3}) {
            if (at == 1) replicas.cutOff(3);
            Replicas.Member member = replicas.member(at);
            member.replica.write(
                    cells -> {
                        Stamp stamp = member.stamps.next();
                        cells.put(row(1), Dotted.EMPTY.put(stamp, new byte[] {1}, 0));
                        return true;
                    },
                    1,
                    done(() -> {}));
        }
        replicas.heal();
        replicas.pass(1_000);
        assertThat(figures().total(Event.SIBLING)).isEqualTo(1);
    }
}
