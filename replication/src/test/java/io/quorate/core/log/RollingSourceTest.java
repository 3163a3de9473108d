package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollingSourceTest {
    private static final SnapshotId ID = SnapshotId.rolling(new ProcessId(new NodeId(1), 1));
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final int IDLE_TICKS_MAX = 100;

    private final HandJournal journal = new HandJournal();
    private final ReplicaLog log = new ReplicaLog(journal, new LossLedger(journal, Rules.ALL), Rules.ALL);
    private final Backlogs backlogs = new Backlogs(log, LogLimits.DEFAULT);
    private final List<NodeId> receivers = new ArrayList<>();
    private final HandPeers peers = new HandPeers((to, _) -> receivers.add(to));
    private final List<SlowChunks> opened = new ArrayList<>();
    private long promised = 7;
    private final RollingSource source =
            new RollingSource(this::open, () -> promised, backlogs, peers, LogLimits.DEFAULT);

    private Snapshots.Chunks open() {
        opened.add(new SlowChunks());
        return opened.getLast();
    }

    /// A chunk of a snapshot that is not complete.
    ///
    /// @param redone see [RollingMark#redone]
    static SnapshotChunk chunk(byte[] after, boolean isFirst, long redone) {
        var mark = new RollingMark(redone, Position.START, 0, 0, 0, new byte[] {1}, 0);
        return chunk(after, new RollingHead(isFirst, false, mark, Optional.empty()));
    }

    private static SnapshotChunk chunk(byte[] after, RollingHead head) {
        var sink = new ByteSink(64);
        head.encode(sink);
        return new SnapshotChunk(after, new byte[after.length + 1], sink.toByteArray());
    }

    private void fetch(NodeId from) {
        source.fetch(from, new Message.Fetch(7, ID, SnapshotChunk.BEGINNING));
    }

    private void tick(int count) {
        for (int i = 0; i < count; i++) source.tick();
    }

    @Test
    void onlyADistantReceiverIsSentChunksAhead() {
        peers.moveAbroad(THREE);
        fetch(TWO);
        fetch(THREE);
        opened.forEach(SlowChunks::complete);
        assertThat(receivers).containsExactly(TWO, THREE, THREE);
    }

    @Test
    void theLogKeepsTheEntriesBehindTheFirstChunk() {
        fetch(TWO);
        assertThat(backlogs.neededOffset()).isEqualTo(Long.MAX_VALUE);
        opened.getFirst().complete();
        assertThat(backlogs.neededOffset()).isZero();
    }

    @Test
    void aChunkIsNotSentIfANewerEpochWasPromisedWhileItWasRead() {
        fetch(TWO);
        promised = 8;
        opened.getFirst().complete();
        assertThat(receivers).isEmpty();
    }

    @Test
    void nothingIsReadForANodeWithoutRoom() {
        peers.fillDisk(TWO);
        fetch(TWO);
        assertThat(opened).isEmpty();
    }

    @Test
    void theSourceOfAReceiverThatStopsAskingIsClosed() {
        fetch(TWO);
        fetch(THREE);
        tick(IDLE_TICKS_MAX);
        assertThat(opened).extracting(chunks -> chunks.isClosed).containsExactly(false, false);
        fetch(THREE);
        tick(1);
        assertThat(opened).extracting(chunks -> chunks.isClosed).containsExactly(true, false);
        assertThat(source.isAtRest()).isFalse();
        tick(IDLE_TICKS_MAX);
        assertThat(source.isAtRest()).isTrue();
    }

    @Test
    void aReceiverThatAsksAfterACloseGetsANewSource() {
        fetch(TWO);
        source.close();
        fetch(TWO);
        assertThat(opened).extracting(chunks -> chunks.isClosed).containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void theHeadOfALastChunkSurvivesItsEncoding(boolean isFirst, boolean isUrgent) {
        var last = new Position(2, 9);
        var mark = new RollingMark(9, last, 3, 4, 5, new byte[0], 6);
        var whole = new Coverage(last, EpochHistory.EMPTY.with(new Position(2, 1)), 5);
        var head = new RollingHead(isFirst, isUrgent, mark, Optional.of(whole));
        assertThat(RollingHead.of(chunk(SnapshotChunk.BEGINNING, head)))
                .usingRecursiveComparison()
                .isEqualTo(head);
    }

    /// Chunks that are read when the test asks for it.
    private static final class SlowChunks implements Snapshots.Chunks {
        private final List<Runnable> reads = new ArrayList<>();
        private boolean isClosed;

        void complete() {
            while (!reads.isEmpty()) reads.removeFirst().run();
        }

        @Override
        public void read(byte[] after, int bytesMax, Consumer<SnapshotChunk> then) {
            reads.add(() -> then.accept(chunk(after, after.length == 0, 0)));
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
