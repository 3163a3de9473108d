package io.quorate.core.runtime;

import io.quorate.core.census.KeyCensus;
import io.quorate.core.clients.ClientIds;
import io.quorate.core.clients.Redirections;
import io.quorate.core.clients.RemoteClients;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.Node;
import io.quorate.core.publish.Exchange;
import io.quorate.core.shard.ClusterShard;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.KeyCounts;
import io.quorate.core.shard.replicated.CopyCounts;
import io.quorate.core.shard.slots.SlotMap;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lets commands that name no key, such as `INFO` and `CLIENT UNBLOCK`, see the whole cluster as one server.
final class OneServer implements WholeCluster {
    private final NodeId self;
    private final Node node;
    private final SlotMap map;
    private final KeyCensus census;
    private final RemoteClients clients;
    private final ShardEnv env;
    private @Nullable Redirections redirections;

    OneServer(ShardEnv env, Node node, ClusterShard shard, SlotMap map, Exchange exchange) {
        ProcessId process = node.process();
        self = process.node();
        this.env = env;
        this.node = node;
        this.map = map;
        census = new KeyCensus(env, new Counted(shard.counts()), node.replicas()::carry);
        exchange.shareEvents(env, this::allListeners, node.replicas()::carry);
        clients = new RemoteClients(
                process,
                env,
                other -> map.nameOf(other.node()),
                (request, then) -> Errand.run(shard.shard(), env, request, then),
                node.replicas()::carry);
    }

    @Override
    public KeyCounts keys() {
        return census.total();
    }

    @Override
    public Optional<String> otherNodeOf(long client) {
        return nodesOf(client).stream().findFirst().map(map::nameOf);
    }

    @Override
    public void askNodeOf(long client, byte[][] request, Consumer<Reply> then) {
        clients.ask(shardsOf(client), request, then);
    }

    @Override
    public boolean hasOthers(Others which) {
        return !firstShardsOf(which).isEmpty();
    }

    @Override
    public void askOthers(Others which, byte[][] request, Consumer<List<Reply>> then) {
        clients.askAll(firstShardsOf(which), request, then);
    }

    private List<ShardId> firstShardsOf(Others which) {
        return (which == Others.ALL ? others() : listeners().stream())
                .map(ShardId::first)
                .toList();
    }

    @Override
    public void receiveRedirected(Redirections.Receivers receivers) {
        redirections = new Redirections(node.process(), env, this::shardsOf, receivers, node.replicas()::carry);
    }

    @Override
    public Optional<Redirections> redirections() {
        return Optional.ofNullable(redirections);
    }

    private List<ShardId> shardsOf(long client) {
        return nodesOf(client).stream().map(ShardId::first).toList();
    }

    private List<NodeId> nodesOf(long client) {
        return others().filter(other -> ClientIds.mayBeOf(other, client)).toList();
    }

    /// The shards of the [#listeners], and the other shards of this node.
    private List<ShardId> allListeners() {
        return node
                .metadata()
                .shards()
                .of(Stream.concat(listeners().stream(), Stream.of(self)).toList())
                .stream()
                .filter(other -> !other.equals(node.shard()))
                .toList();
    }

    /// The other nodes that read the messages, and are not known to be down.
    private List<NodeId> listeners() {
        return others().filter(node::isAlive).toList();
    }

    private Stream<NodeId> others() {
        return node.metadata().members().byId().values().stream()
                .filter(member -> !member.is(Member.State.REMOVED))
                .map(Member::id)
                .filter(id -> !id.equals(self));
    }

    private final class Counted implements KeyCensus.Cluster {
        private final CopyCounts counts;

        Counted(CopyCounts counts) {
            this.counts = counts;
        }

        @Override
        public Collection<Integer> partitions() {
            if (node.metadata().index() == 0) return List.of();
            return map.partitions().stream()
                    .map(Layout.Area::partition)
                    .filter(partition -> !PartitionId.of(partition).isLeaderless())
                    .filter(partition -> node.metadata().shardOf(PartitionId.of(partition))
                            == node.shard().number())
                    .toList();
        }

        @Override
        public Collection<ShardId> others() {
            return listeners().stream().map(node.shard()::on).toList();
        }

        @Override
        public Optional<CopyCounts.Led> led(int partition) {
            return counts.led(partition);
        }

        /// A copy that is being filled, or that the node has given up, does not count.
        @Override
        public Optional<KeyCounts> copy(int partition) {
            return node.metadata()
                    .placements()
                    .find(PartitionId.of(partition))
                    .filter(state -> state.current().nodes().contains(self))
                    .flatMap(_ -> counts.copy(partition));
        }
    }
}
