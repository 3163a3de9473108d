package io.quorate.core.control.bootstrap;

import io.quorate.core.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/// Decides whether a node may take part on a copy of its folder. A node that knows a later state refuses the
/// connection, so each answer vouches for the copy.
///
/// A later process cannot have acknowledged anything without a node that remembers it. So a copy of a stopped folder is
/// the newest state once all holders have answered. Nobody remembers the last moments of a process, so a copy of a
/// folder in use is given up if the cluster can do without it. Only otherwise it takes part, after the others have had
/// time to agree on their logs.
public final class Vouching {
    /// Time for the other nodes to elect their leaders, and to find that they can do without this one.
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /// A node that has not answered for so long is away.
    private static final long SILENCE_NANOS = 3_000_000_000L;

    /// The next step of the node.
    public sealed interface Step {
        /// Ask again soon.
        record Wait(String reason) implements Step {}

        /// Take part with the copy.
        record TakePart() implements Step {}

        /// Set the copy aside, and join as a new node.
        record Rebuild() implements Step {}
    }

    private final SortedMap<NodeId, String> holders;
    private final boolean isOfStopped;
    private final Map<NodeId, Long> answeredNanos = new TreeMap<>();

    /// Since when all holders answer.
    private OptionalLong completeNanos = OptionalLong.empty();

    private boolean isDispensable;

    /// @param copy the record of a folder that is a copy
    public Vouching(FolderRecord copy) {
        holders = new TreeMap<>(copy.holders());
        // A node records the holders a moment after it has joined, but each process before its first frame.
        if (holders.isEmpty()) copy.seen().keySet().forEach(node -> holders.put(node, "node " + node));
        isOfStopped = copy.state() == FolderRecord.State.COPY_OF_STOPPED;
    }

    public void answered(NodeId from, ArrivalMessage.Vouched answer, long nowNanos) {
        answeredNanos.put(from, nowNanos);
        isDispensable |= answer.isDispensable();
    }

    /// To be called a few times a second, each time with a question to all nodes.
    public Step next(long nowNanos) {
        if (!isOfStopped && isDispensable) return new Step.Rebuild();
        List<String> silent = holders.entrySet().stream()
                .filter(each -> {
                    Long nanos = answeredNanos.get(each.getKey());
                    return nanos == null || !isOfStopped && nowNanos - nanos > SILENCE_NANOS;
                })
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
        if (!silent.isEmpty()) {
            completeNanos = OptionalLong.empty();
            return new Step.Wait("the data folder is a copy, and only " + String.join(", ", silent)
                    + " can tell whether it is the newest: start " + (silent.size() == 1 ? "that node" : "those nodes")
                    + ", or see docs/operate/recovery.md#a-copy-of-a-folder");
        }
        if (completeNanos.isEmpty()) completeNanos = OptionalLong.of(nowNanos);
        return isOfStopped || holders.isEmpty() || nowNanos - completeNanos.getAsLong() >= PATIENCE_NANOS
                ? new Step.TakePart()
                : new Step.Wait("the data folder was copied while in use or after a crash: asking whether the other"
                        + " nodes can rebuild it");
    }
}
