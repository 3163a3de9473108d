package io.quorate.core.node.metadata;

import io.quorate.core.control.metadata.Change;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;

/// The changes that the leader of `system` has appended, and not applied yet.
///
/// Nodes repeat a proposal until the metadata show it. A log that is slower than these repetitions would fall behind
/// for ever, so once many changes wait, those that wait already are not appended again.
final class Backlog {
    /// The number of waiting changes from which on repetitions are dropped, until none waits.
    static final int CROWD = 1_024;

    private record Waiting(long offset, Change change) {}

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    /// The last offset of each waiting change.
    private final Map<Change, Long> offsets = new LinkedHashMap<>();

    private boolean isCrowded;

    /// @param applied the offset up to which the log is applied
    boolean admits(Change change, long applied) {
        while (!waiting.isEmpty() && waiting.getFirst().offset() <= applied) {
            Waiting done = waiting.remove();
            offsets.remove(done.change(), done.offset());
        }
        isCrowded = waiting.size() >= (isCrowded ? 1 : CROWD);
        return !isCrowded || !offsets.containsKey(change);
    }

    void add(Change change, long offset) {
        waiting.add(new Waiting(offset, change));
        offsets.put(change, offset);
    }

    void clear() {
        waiting.clear();
        offsets.clear();
    }
}
