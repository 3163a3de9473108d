package io.quorate.core.backup;

import io.quorate.core.backup.BackupMessage.Subject;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.host.RowPieces;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Provides the rows of this node's copies to nodes that make a backup.
///
/// A view is opened once the copy has everything that was acknowledged before the request, by any leader, which
/// [io.quorate.core.log.Freshness] determines; the store has only committed rows. A copy without a leader reads its
/// rows from other replicas as well, see [LeaderlessCopy#view()]. A view stays open as long as it is requested again.
final class OpenViews {
    /// Time without a request after which a view is closed.
    private static final long IDLE_NANOS = 30_000_000_000L;
    /// Interval at which to check whether views can be opened.
    private static final long TICK_NANOS = 50_000_000;

    /// A node that makes a backup, and the partition that it asks for.
    private record Request(NodeId from, Subject subject) implements Comparable<Request> {
        private static final Comparator<Request> ORDER = Comparator.comparing(Request::from)
                .thenComparingLong(request -> request.subject().start())
                .thenComparingLong(request -> request.subject().number())
                .thenComparingInt(request -> request.subject().partition());

        @Override
        public int compareTo(Request other) {
            return ORDER.compare(this, other);
        }
    }

    /// A view that is open, or is to be opened.
    private static final class Shown {
        final SnapshotId id;
        final long sinceNanos;
        long askedNanos;
        /// Log offset that the store must have reached; -1 until it is known.
        long neededOffset = -1;
        boolean isOpening;
        OrderedStore.@Nullable View rows;
        boolean isReading;

        /// The copy of an open view of a partition without a leader.
        @Nullable
        LeaderlessCopy copy;

        Shown(SnapshotId id, long sinceNanos) {
            this.id = id;
            this.sinceNanos = sinceNanos;
        }
    }

    private final ProcessId self;
    private final ShardEnv env;
    private final Replicas replicas;
    private final OrderedStore store;
    private final int pieceBytesMax;
    private final BiConsumer<NodeId, BackupMessage> messenger;
    private final SortedMap<Request, Shown> shown = new TreeMap<>();
    private long viewCount;

    OpenViews(
            ProcessId self,
            ShardEnv env,
            Replicas replicas,
            OrderedStore store,
            int pieceBytesMax,
            BiConsumer<NodeId, BackupMessage> messenger) {
        this.self = self;
        this.env = env;
        this.replicas = replicas;
        this.store = store;
        this.pieceBytesMax = pieceBytesMax;
        this.messenger = messenger;
    }

    void receive(NodeId from, BackupMessage.Open open) {
        var request = new Request(from, open.subject());
        Shown its = keep(request);
        if (its.rows != null) tell(request, its, its.rows);
    }

    /// Asks for a view, for a reader on this node.
    ///
    /// @return null while it is not open
    OrderedStore.@Nullable View keep(NodeId asker, Subject subject) {
        return keep(new Request(asker, subject)).rows;
    }

    private Shown keep(Request request) {
        if (shown.isEmpty()) env.schedule(TICK_NANOS, this::tick);
        long now = env.monotonicNanos();
        Shown its = shown.computeIfAbsent(request, _ -> new Shown(new SnapshotId(self, ++viewCount), now));
        its.askedNanos = now;
        return its;
    }

    private void tell(Request request, Shown its, OrderedStore.View rows) {
        messenger.accept(
                request.from(),
                new BackupMessage.Opened(
                        request.subject(), its.id, rows.applied().time()));
    }

    private void tick() {
        long now = env.monotonicNanos();
        for (Map.Entry<Request, Shown> each : List.copyOf(shown.entrySet())) {
            Shown its = each.getValue();
            if (now - its.askedNanos > IDLE_NANOS || hasLostItsCopy(its)) close(each.getKey(), its);
            else if (its.rows == null && !its.isOpening) openIfComplete(each.getKey(), its);
        }
        if (!shown.isEmpty()) env.schedule(TICK_NANOS, this::tick);
    }

    /// True if this node has lost its seat since. The view is then no longer confirmed, so another node is asked.
    private static boolean hasLostItsCopy(Shown its) {
        return its.copy != null && its.copy.view().isEmpty();
    }

    private void close(Request request, Shown its) {
        shown.remove(request);
        if (its.rows != null) its.rows.close();
    }

    private void openIfComplete(Request request, Shown its) {
        int number = request.subject().partition();
        if (replicas.find(number) instanceof LeaderlessCopy copy) {
            copy.view().ifPresent(rows -> {
                its.copy = copy;
                its.rows = rows;
                tell(request, its, rows);
            });
            return;
        }
        HostedReplica partition = replicas.replica(number);
        if (partition == null) return; // the requesting node will ask another one
        if (its.neededOffset < 0 && partition.hasAllUntil(its.sinceNanos)) {
            its.neededOffset = partition.appliedOffset();
        }
        if (its.neededOffset < 0 || partition.storedOffset() < its.neededOffset) return;
        its.isOpening = true;
        store.open(number, rows -> opened(request, its, rows));
    }

    @SuppressWarnings("ReferenceEquality") // the same request may have been removed and created again
    private void opened(Request request, Shown its, OrderedStore.View rows) {
        its.isOpening = false;
        // The copy may have been dropped since the check.
        boolean isComplete = rows.applied().lsn() >= its.neededOffset;
        if (!isComplete || shown.get(request) != its) {
            rows.close();
            return;
        }
        its.rows = rows;
        tell(request, its, rows);
    }

    void receive(NodeId from, BackupMessage.Fetch fetch) {
        Shown its = shown.get(new Request(from, fetch.subject()));
        // A request for a closed view is ignored: its sender learns of the new one when it next asks to keep a view
        // open.
        if (its == null || its.rows == null || its.isReading || !its.id.equals(fetch.view())) return;
        its.isReading = true;
        its.rows.read(RowPieces.from(fetch.after()), pieceBytesMax, fetched -> {
            its.isReading = false;
            messenger.accept(from, answer(fetch, fetched));
        });
    }

    static BackupMessage answer(BackupMessage.Fetch fetch, OrderedStore.Fetched<Page> fetched) {
        return switch (fetched) {
            case OrderedStore.Fetched.Value<Page>(Page page) ->
                new BackupMessage.Piece(fetch.subject(), fetch.view(), RowPieces.piece(fetch.after(), page));
            case OrderedStore.Fetched.Unreadable<Page>(String why) ->
                new BackupMessage.Unreadable(fetch.subject(), fetch.view(), why);
        };
    }
}
