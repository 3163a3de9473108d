package io.quorate.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.node.host.RowPieces;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.shard.HandEnv;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.table.Table;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// A backup of two partitions with the same slots: that of a table `a`, and that of `default`.
class BackupRunTest {
    private static final ProcessId SELF = new ProcessId(new NodeId(1), 1);
    private static final int OF_TABLE = new PartitionId(2, 0).code();
    private static final int OF_DEFAULT = new PartitionId(1, 0).code();

    private final HandEnv env = new HandEnv(0);
    private final ArrayDeque<BackupMessage> sent = new ArrayDeque<>();
    private final List<OrderedStore.Outcome> outcomes = new ArrayList<>();
    private long lastNumber;
    private long keyCount;

    @Test
    void aKeyThatChangesItsPartitionBetweenTwoViewsIsCopiedOnce() {
        backUp(view -> view.partition() == OF_DEFAULT || view.number() == 1);
        assertThat(outcomes).containsExactly(new OrderedStore.Outcome.Done());
        assertThat(keyCount).isEqualTo(1);
    }

    @Test
    void aBackupFailsIfItsViewsNeverAgree() {
        backUp(_ -> true);
        assertThat(outcomes).singleElement().asString().contains("tables keep being created, moved or dropped");
    }

    /// @param hasKey whether a view has the key `a:1`
    private void backUp(Predicate<BackupMessage.Subject> hasKey) {
        RowSink sink = (rows, then) -> {
            keyCount = rows.mark().keyCount();
            then.accept(new OrderedStore.Outcome.Done());
        };
        var run = new BackupRun(
                SELF,
                () -> ++lastNumber,
                env,
                new Known(),
                sink,
                new Gaps(false),
                (_, message) -> sent.add(message),
                outcomes::add);
        run.begin();
        while (outcomes.isEmpty()) {
            BackupMessage message = sent.poll();
            if (message instanceof BackupMessage.Open(var view)) {
                run.receive(SELF.node(), new BackupMessage.Opened(view, new SnapshotId(SELF, view.number()), 0));
            } else if (message instanceof BackupMessage.Fetch(var view, var id, var after)) {
                byte[] head = Head.string(new byte[0]).row();
                var row = new Page.Row(Key.of(new byte[] {'a', ':', '1'}).head(), head, head.length);
                var page = new Page(hasKey.test(view) ? List.of(row) : List.of(), Optional.empty());
                run.receive(SELF.node(), new BackupMessage.Piece(view, id, RowPieces.piece(after, page)));
            } else if (!env.step()) {
                env.advance(Duration.ofSeconds(1));
            }
        }
    }

    private record Known() implements KnownCluster {
        @Override
        public boolean isKnownUntil(long nanos) {
            return true;
        }

        @Override
        public List<Layout.Area> partitions() {
            return List.of(
                    new Layout.Area(OF_TABLE, 0, HashSlot.COUNT), new Layout.Area(OF_DEFAULT, 0, HashSlot.COUNT));
        }

        @Override
        public SortedMap<String, Table> tables() {
            return new TreeMap<>();
        }

        @Override
        public List<NodeId> copies(int partition) {
            return List.of(SELF.node());
        }

        @Override
        public String name(NodeId node) {
            return "n1";
        }
    }
}
