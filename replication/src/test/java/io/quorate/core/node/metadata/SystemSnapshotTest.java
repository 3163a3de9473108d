package io.quorate.core.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.EpochHistory;
import io.quorate.core.log.Position;
import io.quorate.core.log.Snapshot;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.log.Snapshots.View;
import io.quorate.core.node.HandNode;
import io.quorate.core.node.metadata.SystemState.Kept;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.HandStore;
import io.quorate.core.table.Preset;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The cluster's metadata on its way from one node's memory to another node's disk.
class SystemSnapshotTest {
    private static final int CHUNK_BYTES = 50;
    private static final byte[] BEGINNING = new byte[0];

    /// A node's metadata, with its store and its pending tasks.
    private static final class Side implements SystemState.Owner, NodeEnv {
        private final HandStore store;
        private final SystemState state;
        private final ArrayDeque<Runnable> due = new ArrayDeque<>();
        private final List<Long> delays = new ArrayList<>();
        private final List<String> failures = new ArrayList<>();
        private Kept now;
        private int suspendedCount;
        private int progressCount;

        Side(HandStore store, Kept now) {
            this.store = store;
            this.now = now;
            state = new SystemState(store, this, this, Rules.ALL);
        }

        void run() {
            while (!due.isEmpty() || !store.waiting().isEmpty()) {
                if (due.isEmpty()) store.step();
                else due.remove().run();
            }
        }

        @Override
        public Kept now() {
            return now;
        }

        @Override
        public void suspend() {
            suspendedCount++;
        }

        @Override
        public void became(Kept kept) {
            now = kept;
        }

        @Override
        public void progressed() {
            progressCount++;
        }

        @Override
        public long monotonicNanos() {
            return 0;
        }

        @Override
        public long wallMicros() {
            return 0;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            delays.add(delayNanos);
            due.add(task);
        }

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {}

        @Override
        public void failed(String why) {
            failures.add(why);
        }
    }

    private static Kept kept(long offset, Metadata metadata) {
        EpochHistory history = EpochHistory.EMPTY.with(new Position(1, 1));
        return new Kept(new Coverage(new Position(1, offset), history, 0), metadata);
    }

    private final Side source = new Side(new HandStore(), kept(20, HandNode.cluster(3, Preset.STRONG)));
    private final Side target = new Side(new HandStore(), kept(8, Metadata.EMPTY));

    private View opened() {
        List<View> views = new ArrayList<>();
        source.state.open(views::add);
        assertThat(views).as("never from inside the call").isEmpty();
        source.run();
        return views.getFirst();
    }

    private List<SnapshotChunk> chunks(View view) {
        List<SnapshotChunk> chunks = new ArrayList<>();
        view.read(BEGINNING, CHUNK_BYTES, chunks::add);
        source.run();
        while (!chunks.getLast().isLast()) {
            view.read(chunks.getLast().next(), CHUNK_BYTES, chunks::add);
            source.run();
        }
        return chunks;
    }

    private Snapshot snapshot(int number) {
        return new Snapshot(new SnapshotId(new ProcessId(new NodeId(2), 1), number), source.now.coverage());
    }

    @Test
    void metadataArriveInChunksAndReplaceTheOldOnes() {
        View view = opened();
        assertThat(view.coverage()).isEqualTo(source.now.coverage());
        List<SnapshotChunk> chunks = chunks(view);
        assertThat(chunks).hasSizeGreaterThan(2);
        assertThat(chunks.subList(0, chunks.size() - 1))
                .allSatisfy(chunk -> assertThat(chunk.bytes()).hasSize(CHUNK_BYTES));

        target.state.begin(snapshot(1));
        List<String> told = new ArrayList<>();
        for (SnapshotChunk chunk : chunks) target.state.receive(chunk, () -> told.add("chunk"));
        assertThat(told).as("never from inside the call").isEmpty();
        target.run();
        assertThat(told).hasSameSizeAs(chunks);
        target.state.install(() -> told.add("installed"));
        assertThat(target.suspendedCount).isEqualTo(1);
        target.run();
        assertThat(told).endsWith("installed");
        assertThat(target.now).isEqualTo(source.now);
        assertThat(target.state.storedOffset()).isEqualTo(20);
        assertThat(new Side(target.store.afterCrash(), target.now).state.atStart())
                .isEqualTo(source.now);
    }

    @Test
    void aClosedViewAnswersNoMore() {
        View view = opened();
        List<SnapshotChunk> chunks = new ArrayList<>();
        view.read(BEGINNING, CHUNK_BYTES, chunks::add);
        view.close();
        source.run();
        assertThat(chunks).isEmpty();
    }

    @Test
    void chunksOfAnotherSnapshotAreForgotten() {
        List<SnapshotChunk> chunks = chunks(opened());
        List<String> told = new ArrayList<>();
        target.state.begin(snapshot(1));
        target.state.receive(chunks.getFirst(), () -> told.add("first"));
        target.state.begin(snapshot(2));
        for (SnapshotChunk chunk : chunks) target.state.receive(chunk, () -> told.add("second"));
        target.run();
        assertThat(told).containsOnly("second");
        target.state.install(() -> {});
        target.run();
        assertThat(target.now).isEqualTo(source.now);
    }

    @Test
    void aChunkFromBeforeItsSnapshotWasDroppedIsNotReported() {
        List<SnapshotChunk> chunks = chunks(opened());
        List<String> told = new ArrayList<>();
        target.state.begin(snapshot(1));
        target.state.receive(chunks.getFirst(), () -> told.add("before"));
        target.state.discard();
        target.state.begin(snapshot(1));
        target.state.receive(chunks.getFirst(), () -> told.add("again"));
        target.run();
        assertThat(told).containsExactly("again");
    }

    @Test
    void aSnapshotMayBeginAgain() {
        List<SnapshotChunk> chunks = chunks(opened());
        target.state.begin(snapshot(1));
        target.state.receive(chunks.get(0), () -> {});
        target.state.receive(chunks.get(1), () -> {});
        for (SnapshotChunk chunk : chunks) target.state.receive(chunk, () -> {});
        target.run();
        target.state.install(() -> {});
        target.run();
        assertThat(target.now).isEqualTo(source.now);
    }

    @Test
    void theStateIsStoredWhenItHasChanged() {
        source.state.store();
        source.state.store();
        assertThat(source.store.waiting()).as("one write at a time").containsExactly("apply");
        source.run();
        assertThat(source.state.storedOffset()).isEqualTo(20);
        assertThat(source.progressCount).isEqualTo(1);
        source.state.store();
        assertThat(source.store.waiting()).isEmpty();
        source.now = kept(21, source.now.metadata());
        source.state.store();
        source.run();
        assertThat(source.state.storedOffset()).isEqualTo(21);
    }

    @Test
    void aFullDiskIsTriedAgainAfterHalfASecond() {
        source.store.isFull = true;
        source.state.store();
        source.store.step();
        assertThat(source.delays).containsExactly(Duration.ofMillis(500).toNanos());
        assertThat(source.state.storedOffset()).isZero();
        source.store.isFull = false;
        source.run();
        assertThat(source.state.storedOffset()).isEqualTo(20);
        assertThat(source.failures).isEmpty();
    }

    @Test
    void aFailedDiskEndsTheProcess() {
        source.store.failWhen(what -> what.equals("apply"));
        source.state.store();
        source.run();
        assertThat(source.failures).containsExactly("input/output error");
        assertThat(source.state.storedOffset()).isZero();
    }

    @Test
    void aSnapshotWaitsForAWriteUnderWay() {
        List<SnapshotChunk> chunks = chunks(opened());
        target.state.begin(snapshot(1));
        for (SnapshotChunk chunk : chunks) target.state.receive(chunk, () -> {});
        target.state.store();
        target.state.install(() -> {});
        assertThat(target.store.waiting()).containsExactly("apply");
        target.run();
        assertThat(target.now).isEqualTo(source.now);
        assertThat(target.state.storedOffset()).isEqualTo(20);
    }
}
