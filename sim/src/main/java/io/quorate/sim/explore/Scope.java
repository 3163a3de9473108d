package io.quorate.sim.explore;

import io.quorate.core.identity.NodeId;
import java.util.List;
import java.util.stream.LongStream;

/// The number of events in an exploration, whose order is left open.
///
/// Messages have no bound: each message that was ever sent may arrive at any time, many times or never. So loss,
/// duplication, delay and reordering of any number of messages are in every scope, at no cost in states.
///
/// @param nodes replicas of the partition, at most 5
/// @param takeovers number of epochs, at most 6. Each is handed out to any node, and they may arrive in any order
/// @param candidacies if above 0, epochs are won by vote instead: the number of times that a node stands, any node for
///     any epoch that is newer than its promise, and several nodes for one epoch
/// @param writes number of writes, each to any node that serves
/// @param reads number of reads, each from any node that serves
/// @param crashes losses of power with a restart, of any node, which loses its unsynced records. A node that stays down
///     is one without further events, and needs no choice of its own
/// @param ticks number of times that a node repeats unanswered messages. A message that is repeated unchanged needs no
///     tick
/// @param repeats number of times that a node is told of its newest epoch again, as after a reconnection
/// @param isWrittenBeforeSynced true if records are written as soon as they are made, as under `durability=buffered`;
///     false if each record is written and synced at once, which is all that `fsync` can tell apart
/// @param isCommitTold true if followers learn the committed offset. They need it to apply entries and to refuse cuts,
///     but their messages do not depend on it; so the larger scopes leave it out, and need a sixteenth of the states
public record Scope(
        int nodes,
        int takeovers,
        int candidacies,
        int writes,
        int reads,
        int crashes,
        int ticks,
        int repeats,
        boolean isWrittenBeforeSynced,
        boolean isCommitTold) {
    /// The kinds of events whose number a scope bounds.
    enum Events {
        TAKEOVERS,
        CANDIDACIES,
        WRITES,
        READS,
        CRASHES,
        TICKS,
        REPEATS
    }

    /// @throws IllegalArgumentException if it has more nodes or takeovers than fit into a state
    public Scope {
        if (nodes < 1 || nodes > 5) throw new IllegalArgumentException("nodes: " + nodes + " (must be 1 to 5)");
        if (takeovers < 1 || takeovers > 6) {
            throw new IllegalArgumentException("takeovers: " + takeovers + " (must be 1 to 6)");
        }
    }

    /// A scope of some replicas, without events.
    static Scope of(int nodes) {
        return new Scope(nodes, 1, 0, 0, 0, 0, 0, 0, false, false);
    }

    /// This scope with another number of one kind of event.
    Scope with(Events kind, int count) {
        return new Scope(
                nodes,
                kind == Events.TAKEOVERS ? count : takeovers,
                kind == Events.CANDIDACIES ? count : candidacies,
                kind == Events.WRITES ? count : writes,
                kind == Events.READS ? count : reads,
                kind == Events.CRASHES ? count : crashes,
                kind == Events.TICKS ? count : ticks,
                kind == Events.REPEATS ? count : repeats,
                isWrittenBeforeSynced,
                isCommitTold);
    }

    Scope writtenBeforeSynced() {
        return new Scope(nodes, takeovers, candidacies, writes, reads, crashes, ticks, repeats, true, isCommitTold);
    }

    Scope commitTold() {
        return new Scope(
                nodes, takeovers, candidacies, writes, reads, crashes, ticks, repeats, isWrittenBeforeSynced, true);
    }

    /// The identities of all replicas.
    List<NodeId> everybody() {
        return LongStream.rangeClosed(1, nodes).mapToObj(NodeId::new).toList();
    }

    /// True if epochs are won by vote, and not handed out.
    boolean isVoted() {
        return candidacies > 0;
    }

    @Override
    public String toString() {
        String epochs =
                isVoted() ? takeovers + " epochs, " + candidacies + " candidacies, " : takeovers + " takeovers, ";
        return nodes + " replicas, " + epochs + writes + " writes, " + reads + " reads, " + crashes
                + " crashes with restart, " + ticks + " ticks" + (repeats == 0 ? "" : ", " + repeats + " repeats")
                + (isWrittenBeforeSynced ? ", written before synced" : "") + (isCommitTold ? ", commits told" : "");
    }
}
