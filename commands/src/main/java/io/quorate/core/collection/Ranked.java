package io.quorate.core.collection;

import java.util.List;

/// A sorted set that is read by rank.
public interface Ranked {
    /// Number of members.
    long count();

    /// Number of members in front of a bound.
    long countBelow(Bound bound);

    /// The members from one rank to another, in order.
    ///
    /// @param to exclusive, at most [#count()]
    List<Scored> range(long from, long to);
}
