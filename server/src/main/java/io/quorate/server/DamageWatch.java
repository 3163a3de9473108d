package io.quorate.server;

import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Health;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.log.NodeLog;
import io.quorate.storage.Rejoining;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Raises an alarm when the store has damaged files. In a cluster it also asks to give them up, so that the node is
/// rebuilt from the others.
final class DamageWatch {
    private final Supplier<Storage> storage;
    private volatile Optional<Rejoining.Peers> peers = Optional.empty();
    private Optional<Rejoining.Peers> remembered = Optional.empty();
    private boolean isLogged;

    /// True if there is damage, and the folder could be given up.
    private volatile boolean isCurable;

    DamageWatch(Supplier<Storage> storage) {
        this.storage = storage;
    }

    /// Has the next start set the data aside.
    ///
    /// @return false if there is no cluster to rebuild them from, or the folder cannot be written
    static boolean giveUp(@Nullable Rejoining rejoining, String why) {
        try {
            if (rejoining == null || !rejoining.giveUp()) return false;
            NodeLog.error("data.given-up", "why", why);
            return true;
        } catch (IOException failure) {
            NodeLog.warn("data.not-given-up", "why", failure);
            return false;
        }
    }

    /// Any thread may call.
    List<String> alarms() {
        String remedy = isCurable
                ? "this node is rebuilt once every table can do without it; else replace it with `quorate node replace`"
                : "replace this node, or restore a backup";
        return storage.get().damage().map(why -> "the data are damaged (" + why + "): " + remedy).stream()
                .toList();
    }

    /// Logs new damage, and writes the peers down if they have changed. On the watch's thread.
    void look() {
        Optional<String> damage = storage.get().damage();
        if (damage.isPresent() && !isLogged) NodeLog.error("data.damaged", "why", damage.get());
        isLogged = damage.isPresent();
        Optional<Rejoining.Peers> now = peers;
        if (now.isEmpty()) return;
        try {
            if (!now.equals(remembered)) storage.get().rejoining().remember(now.get());
            remembered = now;
            isCurable = damage.isPresent() && storage.get().rejoining().isPossible();
        } catch (IOException failure) {
            NodeLog.warn("watch.failed", "why", failure);
        }
    }

    /// Tells a node of its former identity, if it has given up a folder. Before its start.
    void introduce(ClusterNode node, Standing standing) {
        storage.get()
                .rejoining()
                .peers()
                .filter(its ->
                        its.clusterId() == standing.cluster().orElseThrow().clusterId())
                .map(Rejoining.Peers::self)
                .filter(former -> !former.equals(node.self()))
                .ifPresent(node.node().health()::succeed);
    }

    /// Tells the node of damage. On the shard's thread.
    ///
    /// @return true if the cluster lets the node give up its folder
    boolean look(ClusterNode node) {
        Metadata metadata = node.node().metadata();
        if (!metadata.members().isPresent(node.self())) return false;
        SortedMap<NodeId, Endpoint> addresses = new TreeMap<>();
        for (Member member : metadata.members().takingPart()) {
            if (member.isDead() || member.id().equals(node.self())) continue;
            Addresses.of(member.description()).ifPresent(its -> addresses.put(member.id(), its.peer()));
        }
        peers = Optional.of(new Rejoining.Peers(metadata.clusterId(), node.self(), addresses));
        Health health = node.node().health();
        if (isCurable) health.damaged();
        return health.mayGiveUpFolder();
    }
}
