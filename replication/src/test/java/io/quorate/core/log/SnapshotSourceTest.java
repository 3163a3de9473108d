package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SnapshotSourceTest {
    private static final ProcessId SELF = new ProcessId(new NodeId(1), 1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final int IDLE_TICKS_MAX = 100;

    private record Sent(NodeId to, Message message) {}

    private final HandJournal journal = new HandJournal();
    private final ReplicaLog log = new ReplicaLog(journal, new LossLedger(journal, Rules.ALL), Rules.ALL);
    private final OpenedViews views = new OpenedViews();
    private final List<Sent> sent = new ArrayList<>();
    private final HandPeers peers = new HandPeers((to, message) -> sent.add(new Sent(to, message)));
    private final SnapshotSource source = new SnapshotSource(SELF, views, log, peers, LogLimits.DEFAULT, Rules.ALL);

    private static Coverage coverage(long offset) {
        return new Coverage(new Position(1, offset), EpochHistory.EMPTY.with(new Position(1, 1)), 0);
    }

    private static Message.Fetch fetch(long number) {
        return new Message.Fetch(7, new SnapshotId(SELF, number), SnapshotChunk.BEGINNING);
    }

    private static Message.Offer offered(long number, long offset) {
        return new Message.Offer(7, new Snapshot(new SnapshotId(SELF, number), coverage(offset)));
    }

    private View open(long offset) {
        View view = new View(offset);
        views.opening.removeFirst().accept(view);
        return view;
    }

    @Test
    void oneViewServesAllWhoAsk() {
        assertThat(source.viewOffset()).isEqualTo(Long.MAX_VALUE);
        source.offer(TWO, 7);
        source.offer(THREE, 7);
        assertThat(views.opening).hasSize(1);
        assertThat(sent).isEmpty();
        open(5);
        assertThat(sent).containsExactly(new Sent(TWO, offered(1, 5)), new Sent(THREE, offered(1, 5)));
        assertThat(source.viewOffset()).isEqualTo(5);
        source.offer(TWO, 7);
        assertThat(views.opening).isEmpty();
        assertThat(sent).hasSize(3);
    }

    @Test
    void aReceiverIsSentOnePieceAtATime() {
        source.offer(TWO, 7);
        View view = open(5);
        sent.clear();
        source.fetch(TWO, fetch(1));
        source.fetch(TWO, fetch(1));
        source.fetch(THREE, fetch(1));
        assertThat(view.reads).hasSize(2);
        var chunk = new SnapshotChunk(SnapshotChunk.BEGINNING, new byte[] {1}, new byte[] {7});
        view.reads.removeFirst().accept(chunk);
        assertThat(sent).containsExactly(new Sent(TWO, new Message.Chunk(7, new SnapshotId(SELF, 1), chunk)));
        source.fetch(TWO, fetch(1));
        assertThat(view.reads).hasSize(2);
    }

    @Test
    void aDistantReceiverIsSentChunksAheadWithOneReadAtATime() {
        peers.moveAbroad(TWO);
        source.offer(TWO, 7);
        View view = open(5);
        sent.clear();
        source.fetch(TWO, fetch(1));
        source.fetch(TWO, fetch(1));
        assertThat(view.reads).hasSize(1);
        var first = new SnapshotChunk(SnapshotChunk.BEGINNING, new byte[] {1}, new byte[] {7});
        var second = new SnapshotChunk(new byte[] {1}, new byte[] {2}, new byte[] {8});
        view.reads.removeFirst().accept(first);
        view.reads.removeFirst().accept(second);
        assertThat(view.reads).isEmpty();
        var id = new SnapshotId(SELF, 1);
        assertThat(sent)
                .extracting(Sent::message)
                .containsExactly(new Message.Chunk(7, id, first), new Message.Chunk(7, id, second));
    }

    @Test
    void aDelegateReplacesAViewThatTheLeadersLogDoesNotContinue() {
        source.offer(TWO, 7);
        View view = open(5);
        source.offerFrom(5, THREE, 7);
        assertThat(sent).last().isEqualTo(new Sent(THREE, offered(1, 5)));
        source.offerFrom(6, THREE, 7);
        assertThat(view.isClosed).isTrue();
        open(6);
        assertThat(sent).last().isEqualTo(new Sent(THREE, offered(2, 6)));
    }

    @Test
    void whoAsksForAViewThatIsNoMoreIsOfferedTheNext() {
        source.fetch(TWO, fetch(1));
        assertThat(views.opening).hasSize(1);
        open(5);
        source.close();
        sent.clear();
        source.offer(TWO, 7);
        open(6);
        assertThat(sent).containsExactly(new Sent(TWO, offered(2, 6)));
        source.fetch(TWO, fetch(1));
        assertThat(sent).last().isEqualTo(new Sent(TWO, offered(2, 6)));
    }

    @Test
    void aViewThatNobodyReadsIsClosedInTheEnd() {
        source.offer(TWO, 7);
        View view = open(5);
        for (int tick = 0; tick < IDLE_TICKS_MAX; tick++) source.tick();
        source.fetch(TWO, fetch(1));
        for (int tick = 0; tick < IDLE_TICKS_MAX; tick++) source.tick();
        assertThat(view.isClosed).isFalse();
        source.tick();
        assertThat(view.isClosed).isTrue();
        source.tick();
        source.offer(TWO, 7);
        View next = open(6);
        for (int tick = 0; tick < IDLE_TICKS_MAX; tick++) source.tick();
        assertThat(next.isClosed).isFalse();
        source.fetch(TWO, fetch(2));
        assertThat(next.reads)
                .as("what was being read of the former view does not count")
                .hasSize(1);
    }

    @Test
    void aViewBelowWhatTheLogGoesOnFromIsReplaced() {
        for (long offset = 1; offset <= 6; offset++) {
            log.append(new Entry(new Position(1, offset), false, new byte[0]), true);
        }
        log.commit(6);
        source.offer(TWO, 7);
        View view = open(5);
        log.release(new Position(1, 5), Long.MAX_VALUE, Long.MAX_VALUE, 0);
        source.offer(THREE, 7);
        assertThat(view.isClosed).as("the log goes on from there").isFalse();
        log.release(new Position(1, 6), Long.MAX_VALUE, Long.MAX_VALUE, 0);
        source.offer(THREE, 7);
        assertThat(view.isClosed).isTrue();
        assertThat(views.opening).hasSize(1);
    }

    @Test
    void aViewThatNobodyWantsAnyMoreIsClosedAtOnce() {
        source.offer(TWO, 7);
        source.close();
        View view = open(5);
        assertThat(view.isClosed).isTrue();
        assertThat(sent).isEmpty();
        source.offer(TWO, 7);
        assertThat(views.opening).hasSize(1);
    }

    private static final class View implements Snapshots.View {
        private final long offset;
        private final List<Consumer<SnapshotChunk>> reads = new ArrayList<>();
        private boolean isClosed;

        View(long offset) {
            this.offset = offset;
        }

        @Override
        public Coverage coverage() {
            return SnapshotSourceTest.coverage(offset);
        }

        @Override
        public void read(byte[] after, int bytesMax, Consumer<SnapshotChunk> then) {
            reads.add(then);
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    /// Snapshots whose views open when the test asks for it.
    private static final class OpenedViews implements Snapshots {
        private final List<Consumer<Snapshots.View>> opening = new ArrayList<>();

        @Override
        public void open(Consumer<Snapshots.View> then) {
            opening.add(then);
        }

        @Override
        public Optional<Unfinished> unfinished() {
            return Optional.empty();
        }

        @Override
        public void begin(Snapshot snapshot) {
            NONE.begin(snapshot);
        }

        @Override
        public void receive(SnapshotChunk chunk, Runnable then) {
            NONE.receive(chunk, then);
        }

        @Override
        public void install(Runnable then) {
            NONE.install(then);
        }

        @Override
        public void discard() {}

        @Override
        public void drop(Runnable then) {
            NONE.drop(then);
        }
    }

    @Test
    void anOfferIsMadeOnce() {
        source.offer(TWO, 7);
        open(5);
        source.tick();
        source.close();
        sent.clear();
        source.offer(THREE, 7);
        open(6);
        assertThat(sent).containsExactly(new Sent(THREE, offered(2, 6)));
    }
}
