package io.quorate.core.command;

import java.util.List;

/// A command whose keys lie in several partitions, split into one request for each partition.
///
/// Each part is a request to one partition's leader; all parts of a round are sent at once. Their replies make up the
/// final reply, or determine the next round. A plan only takes and returns values: it knows neither nodes nor time.
public interface Course {
    /// Starts a plan.
    @FunctionalInterface
    interface Maker {
        /// @param arguments the name first
        /// @param layout the partitions of the command's keys
        /// @param seed of the plan's random numbers
        /// @throws Refusal if the arguments are invalid
        Course of(byte[][] arguments, Layout layout, long seed);
    }

    /// Learns the sender of the command, before the first step.
    default void begin(Caller caller) {}

    /// A request to one partition.
    ///
    /// @param request the name first; only about keys of that partition
    record Part(int partition, byte[][] request) {
        /// In place of a partition: the part is a transaction over the partitions of its keys.
        public static final int SEVERAL = -1;
    }

    /// The next step of a plan.
    sealed interface Step {
        /// Send all of these parts at once; there is at least one.
        record Ask(List<Part> parts) implements Step {}

        /// End with this reply.
        record Answer(Reply reply) implements Step {}
    }

    /// How a plan runs beside other requests.
    enum Pace {
        /// There is one round: the client's next request may start at once.
        ONE_ROUND,
        /// There may be several rounds: the client's next request waits for the end, or it could overtake this one.
        ROUNDS,
        /// The plan gathers much data, so it waits until no other one of this kind runs.
        ONE_AT_A_TIME
    }

    default Pace pace() {
        return Pace.ONE_ROUND;
    }

    /// True if the reply, as far as the plan has come, is right only if all parts see one moment. A read then starts
    /// again with a new plan, and writes to its partitions wait. A single part is one moment by itself.
    default boolean needsOneMoment() {
        return false;
    }

    /// Takes the replies of a round and returns the next step.
    ///
    /// @param replies one for each part of the last round, in order; empty at the beginning
    Step next(List<Reply> replies);
}
