package io.quorate.bench.cluster;

import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.core.partition.HashSlot;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Redis on several nodes, with replication or as Redis Cluster.
public final class RedisNodes {
    private static final int COUNT = 3;

    private RedisNodes() {}

    /// A primary with two replicas; each write waits for one replica.
    static Store replicated(Launch launch, Durability durability, Settings settings) throws IOException {
        List<ServerProcess> servers = replicated(launch, ServerCommand.REDIS, durability);
        RespStore.Routes toPrimary = operation -> {
            KeySpace keys = switch (operation) {
                case INCREMENT -> new KeySpace("counter:", settings.keys());
                case ADD_MEMBER -> new KeySpace("set:", settings.keys());
                default -> KeySpace.of(settings.keys());
            };
            return new RespStore.Route(
                    keys, List.of(Share.all(servers.getFirst().address(), keys)));
        };
        return filled(new RespStore(servers, toPrimary, settings.valueBytes(), true));
    }

    /// An empty primary, followed by its two replicas. Each syncs every write.
    public static List<ServerProcess> replicated(ServerCommand redis, Path folder) throws IOException {
        return Launch.of(folder, launch -> replicated(launch, redis, Durability.FSYNC));
    }

    private static List<ServerProcess> replicated(Launch launch, ServerCommand redis, Durability durability)
            throws IOException {
        List<Integer> ports = Ports.free(COUNT);
        ServerCommand replica = redis.with(List.of("--replicaof", "127.0.0.1 " + ports.getFirst()));
        for (int i = 0; i < COUNT; i++) launch.add(i == 0 ? redis : replica, durability, ports.get(i));
        List<ServerProcess> servers = launch.awaitReady(ServerProcess::answersPing);
        Launch.await("both replicas", () -> hasReplicas(servers.getFirst()));
        return servers;
    }

    private static boolean hasReplicas(ServerProcess primary) throws IOException {
        String info = primary.call("INFO", "replication");
        return info.lines().filter(line -> line.contains("state=online")).count() == COUNT - 1;
    }

    /// A primary with two replicas, driven through Redisson's lock.
    static Store redisson(Launch launch, Settings settings) throws IOException {
        Store redis = replicated(launch, Durability.FSYNC, settings);
        var clients = new JavaClients(ServerProcess.addresses(redis.servers()), "lock:", settings);
        return new JavaStore(
                redis.servers(), redis.version(), "", clients, _ -> clients.get("redisson-lock"), Optional.empty());
    }

    /// Redis Cluster with three primaries.
    ///
    /// @param replicas number of replicas of each primary
    static Store cluster(Launch launch, int replicas, Settings settings) throws IOException {
        int count = COUNT * (1 + replicas);
        List<Integer> ports = Ports.free(count * 2);
        var redis = new ServerCommand("redis-cluster", ServerCommand.REDIS.words());
        for (int i = 0; i < count; i++) {
            String bus = Integer.toString(ports.get(count + i));
            ServerCommand member = redis.with(List.of("--cluster-enabled", "yes", "--cluster-port", bus));
            launch.add(member, Durability.BUFFERED, ports.get(i));
        }
        List<ServerProcess> servers = launch.awaitReady(ServerProcess::answersPing);
        join(servers, ports.get(count));
        KeySpace keys = KeySpace.of(settings.keys());
        InetSocketAddress asked = servers.getFirst().address();
        RespStore.Routes bySlot =
                _ -> new RespStore.Route(keys, SlotMap.of(asked).shares(keys));
        return filled(new RespStore(servers, bySlot, settings.valueBytes(), false));
    }

    /// Joins servers to a cluster: the first ones become primaries, the others their replicas in turn.
    ///
    /// @param firstBus port of the first server's cluster bus
    private static void join(List<ServerProcess> servers, int firstBus) throws IOException {
        String firstPort = Integer.toString(servers.getFirst().address().getPort());
        for (int i = 0; i < servers.size(); i++) {
            ServerProcess server = servers.get(i);
            server.call("CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
            if (i < COUNT) {
                int first = HashSlot.COUNT * i / COUNT;
                int last = HashSlot.COUNT * (i + 1) / COUNT - 1;
                server.call("CLUSTER", "ADDSLOTSRANGE", Integer.toString(first), Integer.toString(last));
            }
            if (i > 0) server.call("CLUSTER", "MEET", "127.0.0.1", firstPort, Integer.toString(firstBus));
        }
        for (ServerProcess server : servers) {
            Launch.await("the cluster of Redis", () -> {
                String info = server.call("CLUSTER", "INFO");
                return info.contains("cluster_state:ok") && info.contains("cluster_known_nodes:" + servers.size());
            });
        }
        for (int i = COUNT; i < servers.size(); i++) {
            ServerProcess replica = servers.get(i);
            replica.call("CLUSTER", "REPLICATE", servers.get(i % COUNT).call("CLUSTER", "MYID"));
            Launch.await("a replica", () -> RespStore.isReplica(replica.address()));
        }
    }

    private static Store filled(RespStore store) throws IOException {
        store.fill(Load.Operation.WRITE);
        return store;
    }
}
