package io.quorate.sim.cluster.quorum;

import io.quorate.core.control.metadata.Seat;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.identity.NodeId;
import io.quorate.core.quorum.Seats;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Decides which nodes have a replica, one change at a time, and lets each node know sooner or later.
final class SeatPlan {
    private static final long LOOK_NANOS = 200_000_000;

    private final ClusterRun<QuorumProcess> run;
    private final Chance chance;
    private final int n;
    private final boolean isMoving;
    /// Whether the sets change so often that nodes which know old ones meet each other.
    private final boolean isHasty;
    private Seats seats;
    /// All replica sets so far, as the metadata describes them.
    private final List<Seating> past = new ArrayList<>();
    /// The version in which each node got its present replica.
    private final Map<NodeId, Long> since = new TreeMap<>();

    /// @param n number of replicas
    SeatPlan(ClusterRun<QuorumProcess> run, Chance chance, List<NodeId> nodes, int n) {
        this.run = run;
        this.chance = chance;
        this.n = n;
        isMoving = nodes.size() > n && !chance.oneIn(3);
        isHasty = isMoving && chance.oneIn(2);
        seats = new Seats(1, nodes.subList(0, n), List.of());
        seats.all().forEach(node -> since.put(node, 1L));
        record();
    }

    Seats seats() {
        return seats;
    }

    /// True if the replica sets change in this run.
    boolean isMoving() {
        return isMoving;
    }

    void begin() {
        run.after(
                isHasty ? chance.between(0, 1_000_000_000) : chance.between(1_000_000_000, 10_000_000_000L),
                this::move);
    }

    private void move() {
        if (!isMoving || !run.isOpen()) return;
        change(any(chance.oneIn(4) ? 1 + chance.below(n) : n));
    }

    private List<NodeId> any(int count) {
        List<NodeId> left = new ArrayList<>(run.fleet().ids());
        List<NodeId> next = new ArrayList<>();
        while (next.size() < count) next.add(left.remove(chance.below(left.size())));
        return next;
    }

    private void change(List<NodeId> next) {
        boolean isSame =
                next.size() == seats.current().size() && seats.current().containsAll(next);
        if (isSame && seats.next().isEmpty()) {
            begin();
            return;
        }
        run.count("a replica set without a leader changes");
        seats = new Seats(seats.version() + 1, seats.current(), isSame ? List.of() : next);
        for (NodeId node : next) if (seats.isNewcomer(node)) since.put(node, seats.version());
        record();
        finish();
    }

    /// Lets the next set stand alone once its new replicas are filled.
    private void finish() {
        boolean isFilled = seats.next().stream()
                .filter(seats::mustFill)
                .allMatch(node -> run.fleet()
                        .process(node)
                        .flatMap(QuorumProcess::replica)
                        .filter(replica -> replica.isFilled(seats.version()))
                        .isPresent());
        if (!isFilled && run.isOpen() && chance.oneIn(40)) {
            run.count("a next replica set is given up");
            change(any(n));
            return;
        }
        if (!isFilled) {
            run.after(LOOK_NANOS, this::finish);
            return;
        }
        if (!seats.next().isEmpty()) {
            run.count("a replica set without a leader has changed");
            seats = new Seats(seats.version() + 1, seats.next(), List.of());
            record();
        }
        begin();
    }

    private void record() {
        past.add(new Seating(
                seats.version(), seatsOf(seats.current()), seatsOf(seats.next()), Collections.emptySortedSet()));
    }

    private List<Seat> seatsOf(List<NodeId> nodes) {
        return nodes.stream()
                .map(each -> new Seat(each, since.getOrDefault(each, 1L)))
                .toList();
    }

    /// A node's knowledge of the replica sets, which outlives its processes.
    final class Knowledge {
        private final NodeId node;
        private Seating known = past.getLast();
        private boolean isStarting;

        Knowledge(NodeId node) {
            this.node = node;
        }

        /// A process begins. It may know less than the last one did: the newest metadata may not have been stored.
        void restart() {
            isStarting = true;
            List<Seating> stored = past.stream()
                    .filter(each ->
                            each.version() <= known.version() && each.of(node).equals(seat()))
                    .toList();
            if (stored.size() > 1 && (isHasty || chance.oneIn(2))) {
                run.count("a process begins with old replica sets");
                known = isHasty ? stored.getFirst() : stored.get(chance.below(stored.size()));
            }
        }

        /// Version of the replica sets that this node knows.
        long version() {
            return known.version();
        }

        Seats seats() {
            return new Seats(known.version(), nodes(known.current()), nodes(known.next()));
        }

        private static List<NodeId> nodes(List<Seat> seats) {
            return seats.stream().map(Seat::node).toList();
        }

        /// The seat of this node; empty if it has none.
        Optional<Seat> seat() {
            return known.of(node);
        }

        /// Learns the present replica sets; at the start of a process, those that it finds.
        Seating learn() {
            if (!isStarting) known = past.getLast();
            isStarting = false;
            return known;
        }

        boolean isStorm() {
            return run.isOpen();
        }

        List<NodeId> nodes() {
            return run.fleet().ids();
        }

        /// Time until this node learns of the next change.
        long delayNanos() {
            boolean isOld = known.version() < past.getLast().version();
            return chance.oneIn(isOld ? 2 : 10)
                    ? chance.between(0, 5_000_000_000L)
                    : chance.between(1_000_000, 300_000_000);
        }
    }
}
