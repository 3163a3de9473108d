package io.quorate.server.cluster;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;

/// The reply to `NODE LAYOUT`, from which `quorate plan` and `quorate dev where` compute placements.
///
/// @param metadata without users and libraries, once it is encoded
/// @param voters of `system`
public record ClusterLayout(Metadata metadata, List<NodeId> voters) {
    byte[] encode() {
        var sink = new ByteSink(1 << 12);
        sink.putVarint(voters.size());
        for (NodeId voter : voters) voter.encode(sink);
        new Metadata(
                        metadata.index(),
                        metadata.clusterId(),
                        metadata.partitioning(),
                        metadata.members(),
                        metadata.tables(),
                        metadata.placements(),
                        metadata.leaderless(),
                        metadata.level(),
                        Metadata.EMPTY.users(),
                        Metadata.EMPTY.libraries(),
                        metadata.shards())
                .encode(sink);
        return sink.toByteArray();
    }

    /// @throws io.quorate.core.wire.MalformedException if the bytes are no layout that this version knows
    public static ClusterLayout decode(byte[] bytes) {
        var source = new ByteSource(bytes);
        List<NodeId> voters = new ArrayList<>();
        for (int left = source.getCount(NodeId.BYTES); left > 0; left--) voters.add(NodeId.decode(source));
        return new ClusterLayout(Metadata.decode(source), voters);
    }
}
