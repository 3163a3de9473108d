package io.quorate.core.collection;

import java.util.List;

/// A sorted set that is read by rank.
public interface Ranked {
    /// Most members that are read from a bound on without ranks, which cost about as many rows.
    int SOUGHT_MAX = 512;

    /// Number of members.
    long count();

    /// Number of members in front of a bound.
    long countBelow(Bound bound);

    /// The members from one rank to another, in order.
    ///
    /// @param to exclusive, at most [#count()]
    List<Scored> range(long from, long to);

    /// The first members between two bounds, in order.
    ///
    /// @param countMax most members returned, at least 1
    default List<Scored> first(Bound from, Bound to, int countMax) {
        long first = countBelow(from);
        return range(first, Math.min(countBelow(to), first + countMax));
    }

    /// All members between two bounds, in order. Only many of them need ranks.
    default List<Scored> between(Bound from, Bound to) {
        List<Scored> some = first(from, to, SOUGHT_MAX);
        return some.size() < SOUGHT_MAX ? some : range(countBelow(from), countBelow(to));
    }
}
