package io.quorate.server.peer;

import io.quorate.core.control.bootstrap.FolderHistory;
import io.quorate.core.identity.NodeId;
import java.util.Optional;

/// A node's memory of the folders of other nodes: see [io.quorate.core.control.bootstrap.FolderRecord]. Called on the
/// event loop
/// of the connections.
public interface PeerWitness {
    /// The witness of a node that keeps no record.
    PeerWitness NONE = new PeerWitness() {};

    /// What a node says about its folder in the handshake.
    ///
    /// @param isInDoubt whether it only asks if its folder is the newest, and so is not to be remembered
    /// @param formerClusterId the cluster that a recovery from this folder has ended; 0 for none
    record Folder(FolderHistory history, boolean isInDoubt, long formerClusterId) {}

    /// This node's folder.
    default Optional<Folder> folder() {
        return Optional.empty();
    }

    /// True if another node runs on an older folder than it has had.
    default boolean knowsLater(NodeId other, FolderHistory its) {
        return false;
    }

    /// Remembers a process before its first frame is taken. Waits for the disk, once for each process.
    default void meet(NodeId other, FolderHistory.Run run) {}

    /// A node that is proven to belong to the same cluster has seen this one with a later folder.
    default void refusedBy(String name) {}

    /// Learns of a cluster that was recovered from this node's cluster.
    ///
    /// @return true if this node's cluster serves beside that one, or has done so, and is to go on
    default boolean outlives(String name, long clusterId) {
        return false;
    }

    /// This node has dialled a member of its cluster, and has found a recovered cluster that it does not outlive.
    default void supersededBy(String name) {}
}
