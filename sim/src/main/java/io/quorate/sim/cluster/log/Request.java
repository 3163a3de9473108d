package io.quorate.sim.cluster.log;

import io.quorate.core.identity.NodeId;
import io.quorate.sim.cluster.check.Dial;
import java.util.Optional;
import java.util.function.Function;

/// A client's request for one key.
///
/// @param mayWrite true if the command may change the value
/// @param command computes the effect from the current value
record Request(int partition, Dial dial, String key, boolean mayWrite, Function<Optional<String>, Effect> command) {
    /// The effect of a command.
    ///
    /// @param result the answer
    /// @param written the new value, if the command wrote; the inner one is empty for a deletion
    record Effect(Object result, Optional<Optional<String>> written) {}

    /// Takes the outcome: exactly one of these calls, once.
    interface Answer {
        void applied(Object result);

        /// The request has not taken effect and never will.
        ///
        /// @param leader the leader, if one is known
        void notApplied(Optional<NodeId> leader);

        /// The request may have taken effect, or may yet.
        void uncertain();
    }
}
