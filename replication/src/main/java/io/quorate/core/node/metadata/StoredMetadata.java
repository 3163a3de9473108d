package io.quorate.core.node.metadata;

import io.quorate.core.control.metadata.ChangeCodec;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Coverage;
import io.quorate.core.log.Entry;
import io.quorate.core.log.EpochHistory;
import io.quorate.core.log.Position;
import io.quorate.core.log.ReplicaSets;
import io.quorate.core.log.StoppedLog;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.ByteSource;
import java.util.List;

/// The cluster's metadata in the folder of a stopped node.
public final class StoredMetadata {
    private static final Position FIRST = new Position(1, 1);

    private StoredMetadata() {}

    /// The metadata in the store, with all later changes in the log of `system`.
    ///
    /// @param mark the store's mark of `system`
    public static Metadata read(OrderedStore.Applied mark, StoppedLog log) {
        SystemState.Kept kept = SystemState.Kept.decode(mark.outline());
        Metadata metadata = kept.metadata();
        for (Entry entry : log.behind(kept.coverage(), Long.MAX_VALUE)) {
            if (entry.kind() != Entry.Kind.EFFECTS) continue;
            Metadata.Outcome outcome = metadata.apply(ChangeCodec.decode(new ByteSource(entry.payload())), Rules.ALL);
            if (outcome instanceof Metadata.Outcome.Changed(Metadata after)) metadata = after;
        }
        return metadata;
    }

    /// The mark of a `system` that begins with this metadata and some voters, as if its first entry had been truncated.
    public static OrderedStore.Applied first(Metadata metadata, List<NodeId> voters) {
        var sets = new ReplicaSets(List.of(new ReplicaSets.Named(FIRST.offset(), voters)));
        var coverage = new Coverage(FIRST, EpochHistory.EMPTY.with(FIRST), sets, 0);
        return new OrderedStore.Applied(FIRST.offset(), 0, 0, 0, new SystemState.Kept(coverage, metadata).encode());
    }
}
