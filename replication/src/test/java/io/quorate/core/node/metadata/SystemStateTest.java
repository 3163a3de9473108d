package io.quorate.core.node.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.LibraryList;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.EpochHistory;
import io.quorate.core.log.Position;
import io.quorate.core.log.Snapshot;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.node.HandNode;
import io.quorate.core.node.metadata.SystemState.Kept;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.HandStore;
import io.quorate.core.table.Preset;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SystemStateTest {
    private final HandStore store = new HandStore();
    private final List<Runnable> later = new ArrayList<>();
    private Kept now = kept(8);
    private final SystemState state = new SystemState(store, new HandledEnv(), new Owner(), Rules.ALL);

    /// If the stored offset rose earlier, the log could drop entries that the state still lacks.
    @Test
    void aSnapshotCountsAsStoredOnceItIsTheState() {
        state.begin(new Snapshot(new SnapshotId(new ProcessId(new NodeId(2), 1), 1), kept(20).coverage()));
        var metadata = new ByteSink(64);
        Metadata.EMPTY.encode(metadata);
        state.receive(new SnapshotChunk(new byte[0], new byte[0], metadata.toByteArray()), () -> {});
        List<Long> told = new ArrayList<>();
        state.install(() -> told.add(state.storedOffset()));
        while (!store.waiting().isEmpty()) {
            assertThat(state.storedOffset())
                    .isLessThanOrEqualTo(now.coverage().last().offset());
            store.step();
            state.store();
        }
        assertThat(told).containsExactly(20L);
        assertThat(new SystemState(store.afterCrash(), new HandledEnv(), new Owner(), Rules.ALL).storedOffset())
                .isEqualTo(20);
    }

    @Test
    void aStateWithLibrariesIsNotWrittenAgainAtOnce() {
        var code = new TreeMap<>(Map.of("l", new LibraryList.Code(new byte[1 << 20])));
        Metadata cluster = HandNode.apply(Metadata.EMPTY, formed());
        Metadata large = HandNode.apply(cluster, new Change.LibrariesChanged(0, 1, code, List.of(), 7));
        for (long offset = 9; offset <= 12; offset++) {
            now = new Kept(kept(offset).coverage(), large);
            state.store();
            store.step();
        }
        assertThat(state.storedOffset()).isEqualTo(9);
        later.removeFirst().run();
        state.store();
        store.step();
        assertThat(state.storedOffset()).isEqualTo(12);
    }

    private static Change formed() {
        var founder = new Newcomer(
                HandNode.process(1), HandNode.newcomer(1).description().at(FeatureLevel.CURRENT));
        return Founding.formed(7, new Partitioning(1), List.of(founder), Preset.STRONG.table("default"));
    }

    private static Kept kept(long offset) {
        EpochHistory history = EpochHistory.EMPTY.with(new Position(1, 1));
        return new Kept(new Coverage(new Position(1, offset), history, 0), Metadata.EMPTY);
    }

    private final class Owner implements SystemState.Owner {
        @Override
        public Kept now() {
            return now;
        }

        @Override
        public void suspend() {}

        @Override
        public void became(Kept kept) {
            now = kept;
        }

        @Override
        public void progressed() {}
    }

    private final class HandledEnv implements NodeEnv {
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
            later.add(task);
        }

        @Override
        public void send(NodeId to, byte[] frame, boolean isUrgent) {}

        @Override
        public void failed(String why) {
            throw new AssertionError(why);
        }
    }
}
