package io.quorate.sim.twophase;

import java.util.List;

/// The bounds of a search. Time-outs and lost, repeated or late messages have none.
///
/// @param failovers most changes of leader, in both partitions together
/// @param attempts most attempts of each request
record Scope(int failovers, int attempts, List<Request> requests) {
    /// A request reads the keys of its partitions, then appends its own number to some of them.
    enum Shape {
        READ_ONE,
        WRITE_ONE,
        READ_BOTH,
        /// Appends at the home only. Two of these with opposite homes would be a write skew.
        READ_BOTH_WRITE_HOME,
        WRITE_BOTH;

        Request at(int home) {
            return new Request(this, home);
        }
    }

    /// @param home 0 or 1
    record Request(Shape shape, int home) {
        boolean crosses() {
            return shape != Shape.READ_ONE && shape != Shape.WRITE_ONE;
        }

        boolean writes() {
            return shape != Shape.READ_ONE && shape != Shape.READ_BOTH;
        }

        @Override
        public String toString() {
            return shape + " at " + home;
        }
    }

    static Scope of(int failovers, int attempts, Request... requests) {
        return new Scope(failovers, attempts, List.of(requests));
    }
}
