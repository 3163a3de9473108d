package io.quorate.sim.cluster.check;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/// Checks that a replica set counts as established only after its own leader has committed an entry. Only the leader of
/// the epoch that tries a set can report that; reports of earlier leaders may arrive at any time.
public final class EstablishedSets {
    /// Gives the newest epoch of a partition that has a committed entry.
    private final ToLongFunction<PartitionId> committedEpochs;

    private final Map<PartitionId, PartitionState> last = new TreeMap<>();

    public EstablishedSets(ToLongFunction<PartitionId> committedEpochs) {
        this.committedEpochs = committedEpochs;
    }

    /// Checks the decisions since the last call.
    ///
    /// @return a replica set that was established too early; empty if there is none
    public Optional<String> look(Metadata newest) {
        StringBuilder found = new StringBuilder();
        newest.placements().forEach((id, state) -> {
            PartitionState before = last.put(id, state);
            boolean isEstablished = before != null
                    && before.epoch() == state.epoch()
                    && before.contender().isPresent()
                    && state.contender().isEmpty();
            if (!isEstablished || committedEpochs.applyAsLong(id) >= state.epoch()) return;
            found.append("the replica set ").append(state.established()).append(" of partition ");
            found.append(id).append(" counts as established in epoch ").append(state.epoch());
            found.append(", in which nothing is committed");
        });
        return found.isEmpty() ? Optional.empty() : Optional.of(found.toString());
    }
}
