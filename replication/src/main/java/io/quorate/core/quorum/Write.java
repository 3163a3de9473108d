package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.rule.Rule;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A client's write, carried out by its coordinator: first on this node's copy, then on the others.
///
/// If last write wins, a replica may hold a higher stamp, because clocks differ. The write then is stamped once more,
/// above it, and sent to all again. So a write that began after another one was acknowledged wins over it, whatever the
/// clocks say, if `w + w > n`. A third round is not needed: what is higher by then was written at the same time.
///
/// @param <T> the result
/// @param premise rows that the result depends on: other replicas compare theirs
/// @param wanted number of replicas that must have the write
/// @param begun takes each round when it begins
record Write<T>(Site site, SortedSet<RowKey> premise, int wanted, Answer<T> answer, Consumer<Spread> begun) {
    /// @param step reads the own copy, and writes cells with stamps of this process
    void begin(Copy.Step<T> step) {
        SortedSet<NodeId> reachable = new TreeSet<>();
        reachable.add(site.node());
        for (NodeId node : site.others()) if (site.env.isReachable(node)) reachable.add(node);
        if (!site.isMet(reachable, wanted)) {
            answer.refused(site.needed(wanted) + " replicas must take a write, and only "
                    + site.counted(reachable, wanted) + " can be reached");
            return;
        }
        site.rows.run(
                cells -> {
                    cells.require(premise);
                    long digest = Rowset.digest(cells, premise);
                    return new Based<>(step.on(cells), digest);
                },
                new FirstRound());
    }

    /// A result, and the digest of the rows that it depends on.
    private record Based<T>(T result, long digest) {}

    private final class FirstRound implements Copy.Outcome<OwnRows.Written<Based<T>>> {
        private @Nullable Spread round;

        @Override
        public void applied(OwnRows.Written<Based<T>> written) {
            if (written.rows().isEmpty()) return;
            Based<T> based = written.result();
            round = spread(Reason.WRITE, based.result(), written.rows(), premise(written.rows(), based.digest()));
        }

        private Spread.@Nullable Premise premise(Rowset rows, long digest) {
            if (premise.isEmpty()) return null;
            SortedSet<RowKey> others = new TreeSet<>(premise);
            others.removeAll(rows.cells().keySet());
            return new Spread.Premise(List.copyOf(others), digest);
        }

        @Override
        public void durable(OwnRows.Written<Based<T>> written) {
            if (round == null) {
                answer.done(written.result().result(), new TreeSet<>(List.of(site.node())));
            } else {
                round.heldBy(site.node(), Optional.empty());
            }
        }

        @Override
        public void refused(String why) {
            answer.refused(why);
        }
    }

    private Spread spread(Reason reason, T result, Rowset rows, Spread.@Nullable Premise its) {
        Staleness.@Nullable Probe probe = site.staleness.sample(rows, wanted);
        Spread next = new Spread(site, reason, rows, wanted, its, new Spread.Listener() {
            @Override
            public void spread(
                    SortedSet<NodeId> holders, Optional<SortedMap<RowKey, Cell>> had, Optional<Stamp> highest) {
                if (highest.isEmpty() || !site.rules.hold(Rule.BEATEN_WRITE_IS_RESTAMPED)) {
                    had.ifPresentOrElse(
                            rows -> answer.differs(result, rows, holders), () -> answer.done(result, holders));
                    if (probe != null) probe.acknowledged(holders);
                } else {
                    restamp(result, rows, highest.get(), holders);
                }
            }

            @Override
            public void failed(SortedSet<NodeId> holders) {
                answer.uncertain(site.counted(holders, wanted) + " replicas have confirmed the write, and "
                        + site.needed(wanted) + " must");
            }
        });
        begun.accept(next);
        next.begin();
        if (probe != null) probe.begin();
        return next;
    }

    /// Begins the second round, whose write wins over everything that the first round has met.
    private void restamp(T result, Rowset rows, Stamp highest, SortedSet<NodeId> former) {
        site.rows.run(
                cells -> {
                    Rowset again =
                            rows.map(cell -> ((Latest) cell).restamped(site.stamps.above(highest.time()), highest));
                    site.rows.merge(cells, again, Reason.FINAL);
                    return again;
                },
                new Copy.Outcome<OwnRows.Written<Rowset>>() {
                    private @Nullable Spread round;

                    @Override
                    public void applied(OwnRows.Written<Rowset> written) {
                        Spread last = spread(Reason.FINAL, result, written.result(), null);
                        round = last;
                        if (site.rules.hold(Rule.ONLY_THE_LAST_STAMP_COUNTS)) return;
                        for (NodeId node : former) last.heldBy(node, Optional.empty());
                    }

                    @Override
                    public void durable(OwnRows.Written<Rowset> written) {
                        if (round != null) round.heldBy(site.node(), Optional.empty());
                    }

                    @Override
                    public void refused(String why) {
                        answer.uncertain("some replicas have an older copy of the write: " + why);
                    }
                });
    }
}
