package io.quorate.core.shard.session;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/// The positions that a session forgets when `SESSIONLOST` leaves.
///
/// Later requests of the pipeline may have run by then: on a deposed leader that shows the lost writes, or with their
/// token. What they have added must stay in the session. All of this ends when the connection's line is empty.
final class SessionLoss {
    private record Reign(int partition, long epoch) {
        static final Comparator<Reign> ORDER =
                Comparator.comparingInt(Reign::partition).thenComparingLong(Reign::epoch);
    }

    /// @param lastReply number of the last reply in line when the point was seen
    private record Shown(SessionMark.Point point, long lastReply) {}

    /// @param lastReply number of the reply in front of the token's request
    private record Added(byte[] token, long lastReply) {}

    /// Number of the connection's replies that have not left yet.
    private final IntSupplier heldCount;

    /// For each partition, the epochs of the positions that were found to be lost.
    private final SortedMap<Integer, SortedSet<Long>> lost = new TreeMap<>();

    /// Marks as they were before they lost a position. Requests that are under way still need them.
    private final SortedMap<Integer, SessionMark> former = new TreeMap<>();

    private final SortedMap<Reign, Shown> shown = new TreeMap<>(Reign.ORDER);
    private final Deque<Added> added = new ArrayDeque<>(0);

    /// Number of replies that have left.
    private long leftCount;

    SessionLoss(IntSupplier heldCount) {
        this.heldCount = heldCount;
    }

    /// Learns that a partition's log lacks a position of a mark for good.
    void found(int partition, SessionMark mark) {
        // The newest of several positions may be sound. If it is lost as well, the client is told again.
        int count = mark.points().size();
        SortedSet<Long> epochs = lost.computeIfAbsent(partition, _ -> new TreeSet<>());
        for (SessionMark.Point point : mark.points().subList(0, count < 2 ? count : count - 1))
            epochs.add(point.epoch());
    }

    /// Learns that a request has seen a position that a failover may cut off.
    void saw(int partition, SessionMark.Point point) {
        if (heldCount.getAsInt() == 0) return;
        shown.merge(
                new Reign(partition, point.epoch()), new Shown(point, leftCount + heldCount.getAsInt()), (old, now) -> {
                    boolean isAhead =
                            old.point().position().offset() > point.position().offset();
                    return isAhead ? new Shown(old.point(), now.lastReply()) : now;
                });
    }

    /// Learns that a request has brought a token.
    void added(byte[] token) {
        if (heldCount.getAsInt() > 0) added.add(new Added(token, leftCount + heldCount.getAsInt()));
    }

    /// The partitions that have lost a position.
    Set<Integer> partitions() {
        return lost.keySet();
    }

    /// What stays of the mark of one of [#partitions()], as an error leaves.
    SessionMark forget(int partition, SessionMark mark) {
        SortedSet<Long> epochs = lost.getOrDefault(partition, new TreeSet<>());
        former.merge(partition, mark, SessionMark::with);
        // The next read asks the leader, so the session keeps all that has survived.
        SessionMark rest = mark.without(point -> epochs.contains(point.epoch())).open(true);
        for (long epoch : epochs) {
            Shown again = shown.get(new Reign(partition, epoch));
            if (again != null && again.lastReply() > leftCount) rest = rest.with(again.point());
        }
        return rest;
    }

    /// True from an error until the replies behind it have left.
    boolean isUnderWay() {
        return !former.isEmpty();
    }

    /// A mark with the positions that a request behind the error may still need.
    SessionMark withFormer(int partition, SessionMark mark) {
        SessionMark before = former.get(partition);
        return before == null ? mark : mark.with(before).bounded();
    }

    /// Learns that a reply leaves.
    ///
    /// @param addAgain receives the tokens of the next request, if the session has forgotten something
    void left(Consumer<byte[]> addAgain) {
        leftCount++;
        while (!added.isEmpty() && added.getFirst().lastReply() <= leftCount) {
            byte[] token = added.removeFirst().token();
            if (isUnderWay()) addAgain.accept(token);
        }
        if (heldCount.getAsInt() > 0) return;
        if (isUnderWay()) clear();
        else shown.clear();
    }

    void clear() {
        lost.clear();
        former.clear();
        shown.clear();
        added.clear();
    }
}
