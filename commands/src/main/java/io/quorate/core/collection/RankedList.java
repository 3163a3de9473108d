package io.quorate.core.collection;

import java.util.List;

/// A sorted set in memory.
public final class RankedList implements Ranked {
    private final List<Scored> members;

    /// @param members each once, in any order
    public RankedList(List<Scored> members) {
        this.members = members.stream().sorted().toList();
    }

    @Override
    public long count() {
        return members.size();
    }

    @Override
    public long countBelow(Bound bound) {
        return bound.countBelow(members);
    }

    @Override
    public List<Scored> range(long from, long to) {
        return from >= to ? List.of() : members.subList((int) from, (int) to);
    }
}
