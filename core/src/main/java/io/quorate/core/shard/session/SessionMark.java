package io.quorate.core.shard.session;

import io.quorate.core.log.Position;
import io.quorate.core.shard.partition.PartitionLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The part of one partition's log that a session has written or seen.
///
/// One position suffices while the leader stays. A position of an older epoch is kept beside a newer one until it is
/// known to be committed: the failover between them may have cut it off.
///
/// @param points in ascending order of their epochs, one for each; at most [#POINTS_MAX]
/// @param isOpen true if the session has also seen something whose position is unknown. A read then needs a leader that
///     a majority confirms
public record SessionMark(List<Point> points, boolean isOpen) {
    /// The mark of a partition that the session has not used.
    static final SessionMark NONE = new SessionMark(List.of(), false);

    /// Most positions of a partition; it bounds the size of a token.
    public static final int POINTS_MAX = 4;

    /// Stands for positions that had no room. No log has it, so they count as lost.
    private static final Point FORGOTTEN = new Point(new Position(0, 1), false);

    /// @param isCommitted false if a failover may cut the position off
    record Point(Position position, boolean isCommitted) {
        long epoch() {
            return position.epoch();
        }

        PartitionLog.Standing standingIn(PartitionLog log) {
            return log.standingOf(position, isCommitted);
        }

        private boolean covers(Point other) {
            long ahead = position.offset() - other.position.offset();
            return epoch() == other.epoch() && (ahead > 0 || ahead == 0 && (isCommitted || !other.isCommitted));
        }
    }

    /// True if a point adds nothing to the newest one.
    boolean covers(Point point) {
        return !points.isEmpty() && points.getLast().covers(point);
    }

    /// The mark with one more point. The log of a later epoch has every committed position of earlier ones.
    SessionMark with(Point point) {
        if (points.isEmpty() || points.size() == 1 && point.covers(points.getFirst())) {
            return new SessionMark(List.of(point), isOpen);
        }
        List<Point> all = new ArrayList<>(points);
        int place = 0;
        while (place < all.size() && all.get(place).epoch() < point.epoch()) place++;
        if (place == all.size() || all.get(place).epoch() > point.epoch()) all.add(place, point);
        else if (point.covers(all.get(place))) all.set(place, point);
        return new SessionMark(all, isOpen).withoutOlder(Point::isCommitted);
    }

    /// The mark with all of another one.
    SessionMark with(SessionMark other) {
        SessionMark mark = this;
        for (Point point : other.points) if (!mark.covers(point)) mark = mark.with(point);
        return other.isOpen ? mark.open(true) : mark;
    }

    /// The mark without some of its points; the newest stays.
    SessionMark withoutOlder(Predicate<Point> which) {
        if (points.size() < 2) return this;
        long newest = points.getLast().epoch();
        return without(point -> point.epoch() < newest && which.test(point));
    }

    SessionMark without(Predicate<Point> which) {
        return new SessionMark(points.stream().filter(which.negate()).toList(), isOpen);
    }

    /// The mark with at most [#POINTS_MAX] points.
    SessionMark bounded() {
        if (points.size() <= POINTS_MAX) return this;
        return new SessionMark(List.of(FORGOTTEN, points.getLast()), isOpen);
    }

    SessionMark open(boolean isOpenNow) {
        return new SessionMark(points, isOpenNow);
    }
}
