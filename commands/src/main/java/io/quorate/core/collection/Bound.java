package io.quorate.core.collection;

/// A place between the members of a sorted set.
///
/// @param order bytes that compare with those of [Scored#order()]
public record Bound(byte[] order) {
    /// In front of all members of a score.
    public static Bound before(double score) {
        return new Bound(Scored.scoreOrder(score));
    }

    /// Behind all members of a score.
    public static Bound after(double score) {
        return new Bound(Scored.behindScore(score));
    }

    /// In front of a member, which need not exist.
    public static Bound before(Scored scored) {
        return new Bound(scored.order());
    }

    /// Behind a member, which need not exist.
    public static Bound after(Scored scored) {
        return new Bound(ElementRows.behind(scored.order()));
    }
}
