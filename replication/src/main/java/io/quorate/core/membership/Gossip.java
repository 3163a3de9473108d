package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// The newest row of each other node, and the order in which rows are passed on.
///
/// Each node sends its own row to every other node, so passing on rows only matters where a link is broken. New rows go
/// first. The others follow in turn, so that a lost row is sent again.
final class Gossip {
    /// Number of rows that a heartbeat passes on: a new one, and the next one in turn.
    static final int RELAYED_MAX = 2;

    private final Rules rules;
    private final SortedMap<NodeId, Row> rows = new TreeMap<>();
    /// Observers whose new rows have not been passed on yet, oldest first. Invariant: a subset of `turns`.
    private final SequencedSet<NodeId> changed = new LinkedHashSet<>();
    /// Observers of all rows; the one whose row was not passed on for the longest time comes first. Invariant:
    /// contains exactly the keys of `rows`.
    private final Deque<NodeId> turns = new ArrayDeque<>();

    Gossip(Rules rules) {
        this.rules = rules;
    }

    /// Takes a row, if it is newer than the known one of its observer.
    ///
    /// @return whether the row was taken
    boolean accept(Row row) {
        Row known = rows.get(row.observer());
        if (known != null && rules.hold(Rule.STALE_GOSSIP_IS_IGNORED) && !row.isAfter(known)) return false;
        if (known == null) turns.addLast(row.observer());
        rows.put(row.observer(), row);
        changed.addLast(row.observer());
        return true;
    }

    /// The rows for the next heartbeat, at most [#RELAYED_MAX].
    List<Row> next() {
        List<Row> next = new ArrayList<>(RELAYED_MAX);
        if (!changed.isEmpty()) next.add(passedOn(changed.removeFirst()));
        if (!turns.isEmpty()) {
            Row row = passedOn(turns.getFirst());
            if (!next.contains(row)) next.add(row);
        }
        return next;
    }

    private Row passedOn(NodeId observer) {
        turns.remove(observer);
        turns.addLast(observer);
        return Objects.requireNonNull(rows.get(observer));
    }

    /// Removes the rows of nodes that are no longer members.
    void retain(SortedSet<NodeId> members) {
        rows.keySet().retainAll(members);
        changed.retainAll(members);
        turns.retainAll(members);
    }

    /// The newest row of a node; empty if none has arrived.
    Optional<Row> of(NodeId observer) {
        return Optional.ofNullable(rows.get(observer));
    }

    /// All rows, in the order of their observers.
    Collection<Row> rows() {
        return rows.values();
    }
}
