package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.store.RowKey;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Rows on their way to all replicas. Replicas that do not answer get a hint: this node sends them the rows later.
final class Spread {
    interface Listener {
        /// Enough replicas have the rows.
        ///
        /// @param had rows that the write's result depends on, as others had them before; empty if they had the
        ///     same as this node
        /// @param highest the highest stamp above that of the write, as far as these replicas have told
        void spread(SortedSet<NodeId> holders, Optional<SortedMap<RowKey, Cell>> had, Optional<Stamp> highest);

        /// The time is over. Some replicas may have the rows.
        void failed(SortedSet<NodeId> holders);
    }

    private final Site site;
    private final Reason reason;
    private final Rowset rows;
    private final int wanted;
    private final @Nullable Premise premise;
    private final Listener listener;

    /// The replicas that have the rows, as durable as the table asks.
    private final SortedSet<NodeId> holders = new TreeSet<>();

    private Optional<Stamp> highest = Optional.empty();
    /// Grows when the replica sets change; answers to earlier questions do not count any more.
    private int round;
    private boolean isDone;
    /// Set once a replica had other rows than those that the write's result depends on.
    private @Nullable SortedMap<RowKey, Cell> had;

    /// The rows on which a write's result depends.
    ///
    /// @param others rows that the write does not change
    /// @param digest of all rows that the result depends on, before the write
    record Premise(List<RowKey> others, long digest) {}

    /// @param wanted number of replicas, of each set in force, that must have the rows
    /// @param premise null if the result depends on nothing
    Spread(Site site, Reason reason, Rowset rows, int wanted, @Nullable Premise premise, Listener listener) {
        this.site = site;
        this.reason = reason;
        this.rows = rows;
        this.wanted = wanted;
        this.premise = premise;
        this.listener = listener;
    }

    /// Sends the rows to all replicas but this node and those that are known to have them.
    void begin() {
        send();
        if (!isDone) site.answerTimes.begin(this, this::end);
    }

    private void send() {
        int now = ++round;
        Ask ask = premise != null
                ? new Ask.Change(premise.others(), premise.digest(), rows)
                : new Ask.Store(reason, rows);
        SortedSet<NodeId> enough = new TreeSet<>(holders);
        enough.add(site.node());
        for (NodeId node : site.others()) {
            if (holders.contains(node)) continue;
            if (site.env.isReachable(node)) {
                // Where reads may miss a write, each replica gets it at once.
                boolean isPatient = site.isMet(enough, wanted) && !site.staleness.isPossible(wanted);
                enough.add(node);
                site.ask(node, ask, isPatient, reply -> answered(now, node, reply));
            } else {
                site.hint(node, rows);
            }
        }
    }

    /// The replica sets have changed: replicas of both sets must confirm the rows to the newer version. Not to be
    /// called once this is done.
    void seatsChanged() {
        holders.removeIf(node -> !node.equals(site.node()));
        send();
    }

    boolean isDone() {
        return isDone;
    }

    private void answered(int asked, NodeId node, Optional<Reply> reply) {
        if (asked != round) return;
        if (reply.isPresent() && reply.get() instanceof Reply.Done(Optional<Stamp> higher)) {
            heldBy(node, higher);
        } else if (reply.isPresent() && reply.get() instanceof Reply.Same) {
            heldBy(node, Optional.empty());
        } else if (reply.isPresent() && reply.get() instanceof Reply.Found(Rowset its, Optional<RowKey> _)) {
            SortedMap<RowKey, Cell> all = had == null ? new TreeMap<>() : had;
            its.cells().forEach((row, cell) -> all.merge(row, cell, Cell::merge));
            had = all;
            heldBy(node, Optional.empty());
        } else {
            site.hint(node, rows);
        }
    }

    /// A replica has the rows.
    ///
    /// @param higher a higher stamp that it holds, if it has told one
    void heldBy(NodeId node, Optional<Stamp> higher) {
        holders.add(node);
        if (isDone) return;
        if (higher.isPresent() && (highest.isEmpty() || higher.get().compareTo(highest.get()) > 0)) highest = higher;
        if (!site.isMet(holders, wanted)) return;
        isDone = true;
        site.answerTimes.end(this);
        listener.spread(holders(), Optional.ofNullable(had), highest);
    }

    private void end() {
        if (isDone) return;
        isDone = true;
        listener.failed(holders());
    }

    private SortedSet<NodeId> holders() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(holders));
    }
}
