package io.quorate.core.control.bootstrap;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The backup with which a cluster begins. Each founder fetches the rows of its replicas before it takes part.
///
/// @param source the address of the backup
/// @param backupId tells the backup from a later one at the same address
/// @param metadata the first of the new cluster
public record Seed(String source, long backupId, Metadata metadata) {
    /// The seed for a cluster that a change forms.
    ///
    /// @param former the metadata of the cluster that the backup is of
    public static Seed of(String source, long backupId, Metadata former, Change.Formed formed) {
        return new Seed(source, backupId, former.restoredIn(Founding.metadata(formed)));
    }

    /// The partitions of which a founder has a replica.
    public List<PartitionId> partitionsOf(NodeId founder) {
        List<PartitionId> its = new ArrayList<>();
        metadata.placements().forEach((id, state) -> {
            if (state.involves(founder)) its.add(id);
        });
        metadata.leaderless().forEach((id, seating) -> {
            if (seating.of(founder).isPresent()) its.add(id);
        });
        return its;
    }

    /// Appends a seed to the end of a record, where older programs overlook it.
    static void append(Optional<Seed> seed, ByteSink sink) {
        if (seed.isEmpty()) return;
        sink.putText(seed.get().source());
        sink.putLong(seed.get().backupId());
        seed.get().metadata().encode(sink);
    }

    /// Reads the rest of a record.
    static Optional<Seed> rest(ByteSource source) {
        if (source.remaining() == 0) return Optional.empty();
        return Optional.of(new Seed(source.getText(), source.getLong(), Metadata.decode(source)));
    }
}
