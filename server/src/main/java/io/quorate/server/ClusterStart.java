package io.quorate.server;

import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.identity.ShardId;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.cluster.ClusterShards;
import io.quorate.server.command.Facts;
import io.quorate.server.config.Keys;
import io.quorate.server.config.MemoryPlan;
import io.quorate.server.net.Listener;
import io.quorate.server.net.ShardThreads;
import io.quorate.server.peer.JoinRule;
import io.quorate.server.tls.Handshakes;
import io.quorate.server.users.Users;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Starts the shards of a cluster's node, each on its thread, and says when they can take clients. On the first shard's
/// thread.
final class ClusterStart {
    private final ClusterPorts ports;
    private final Standing standing;
    private final ShardHosts hosts;
    private final Facts facts;
    private final Consumer<Throwable> bugs;
    private final ClusterShards shards;

    /// The shards that can take clients, by number.
    private final SortedMap<Integer, Listener.Door> doors = new TreeMap<>();

    ClusterStart(ClusterPorts ports, Standing standing, ShardHosts hosts, Facts facts, Consumer<Throwable> bugs) {
        this.ports = ports;
        this.standing = standing;
        this.hosts = hosts;
        this.facts = facts;
        this.bugs = bugs;
        shards = new ClusterShards(hosts.threads);
    }

    /// Makes the first shard, and connects it to the other nodes.
    ClusterNode makeFirst(Users users) {
        ports.network().serve(shards);
        users.connect((all, areCurrent) -> ports.network().admit(new JoinRule(all, areCurrent)), hosts.node.failed());
        var _ = make(ShardId.FIRST, users);
        ClusterNode node = shards.get(ShardId.FIRST);
        node.node().health().repairAfter(hosts.configuration().get(Keys.REPAIR_AFTER));
        ports.serve(node, standing);
        return node;
    }

    /// Makes the other shards, and starts all.
    ///
    /// @param users the first shard's
    /// @param serve receives the ways into all shards that the cluster uses, and again when there are more
    void begin(Users users, Handshakes handshakes, Consumer<List<Listener.Door>> serve) {
        for (int shard = 1; shard < hosts.threads.count(); shard++) {
            int number = shard;
            Users its = users.forOtherShard();
            ShardThreads.hand(
                    hosts.threads.loopOf(number), ShardThreads.guarded(() -> start(number, its, serve), bugs));
        }
        ShardHost first = hosts.first();
        first.start(
                new SettingsStart(hosts, ports::waitFor, () -> open(ShardId.FIRST, first.door(handshakes), serve))
                        ::begin);
    }

    private void start(int number, Users users, Consumer<List<Listener.Door>> serve) {
        ShardHost host = make(number, users);
        Listener.Door door = host.door(facts.moreHandshakes());
        host.start(() -> hosts.on(ShardId.FIRST, number, _ -> open(number, door, serve)));
    }

    /// Clients wait for all shards, or the first of them would all be on one.
    private void open(int shard, Listener.Door door, Consumer<List<Listener.Door>> serve) {
        doors.put(shard, door);
        int usedCount = shards.get(ShardId.FIRST).node().metadata().shards().count();
        if (doors.size() >= usedCount) serve.accept(List.copyOf(doors.values()));
    }

    private ShardHost make(int number, Users users) {
        var host = new ShardHost(hosts, number, users, terms -> new ClusterEngine(node(number, users, terms)));
        new EventsFile(hosts.node.storage().folder()).serve(host.clients().exchange(), number == ShardId.FIRST);
        return host;
    }

    private ClusterNode node(int number, Users users, ShardTerms terms) {
        Storage data = hosts.node.storage();
        ShardFiles files = data.shards().get(number);
        var node = new ClusterNode(
                new ClusterNode.Parts(
                        standing,
                        ports.newcomer(),
                        ports.network(),
                        files.store(),
                        files::log,
                        files.recovered().records(),
                        users.join(standing, data.folder()),
                        hosts.node.failed(),
                        shards,
                        number,
                        data::needsShards),
                new ClusterNode.ShardTerms(
                        terms.env(),
                        terms.commands(),
                        terms.services(),
                        terms.config()
                                .withReadBytesMax(MemoryPlan.ofThisProcess().clusterReadBytesMax())
                                .withWriteBytesMax(MemoryPlan.ofThisProcess()
                                        .clusterWriteBytesMax(
                                                hosts.configuration().get(Keys.PROTO_MAX_BULK_LEN))),
                        hosts.configuration().get(Keys.MAX_CLOCK_SKEW),
                        terms.observer()));
        users.follow(node.runtime().users());
        node.runtime()
                .loads()
                .follow(
                        () -> hosts.configuration().get(Keys.MOVE_RATE),
                        hosts.node.watch().reserve()::spareBytes);
        node.runtime().loads().followWork(new ThreadWork());
        return node;
    }
}
