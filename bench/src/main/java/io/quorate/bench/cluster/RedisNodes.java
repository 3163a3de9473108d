package io.quorate.bench.cluster;

import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.core.partition.HashSlot;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Redis on several nodes, with replication or as Redis Cluster.
public final class RedisNodes {
    private static final int COUNT = 3;
    private static final int ANSWER_MILLIS = 2_000;

    private RedisNodes() {}

    /// A primary with two replicas; each write waits for one replica.
    static Store replicated(Durability durability, Settings settings) throws IOException {
        return replicated(ServerCommand.REDIS, durability, settings.folder(), servers -> {
            var routes = new ToOne(servers.getFirst().address(), KeySpace.of(settings.keys()));
            return filled(new RespStore(servers, routes, settings.valueBytes(), true));
        });
    }

    /// An empty primary, followed by its two replicas. Each syncs every write.
    public static List<ServerProcess> replicated(ServerCommand redis, Path folder) throws IOException {
        return replicated(redis, Durability.FSYNC, folder, servers -> servers);
    }

    private static <T> T replicated(
            ServerCommand redis, Durability durability, Path folder, Launch.Completion<T> completion)
            throws IOException {
        List<Integer> ports = Ports.free(COUNT);
        ServerCommand replica = redis.with(List.of("--replicaof", "127.0.0.1 " + ports.getFirst()));
        return Launch.all(
                COUNT,
                i -> ServerProcess.launch(i == 0 ? redis : replica, durability, folder, ports.get(i)),
                ServerProcess::answersPing,
                servers -> {
                    Launch.await(
                            "both replicas",
                            () -> hasReplicas(servers.getFirst().address()));
                    return completion.complete(servers);
                });
    }

    private static boolean hasReplicas(InetSocketAddress primary) throws IOException {
        try (var client = new RespClient(primary, ANSWER_MILLIS)) {
            String info = client.text("INFO", "replication");
            return info.lines().filter(line -> line.contains("state=online")).count() == COUNT - 1;
        }
    }

    /// Redis Cluster with three primaries.
    ///
    /// @param replicas number of replicas of each primary
    static Store cluster(int replicas, Settings settings) throws IOException {
        int count = COUNT * (1 + replicas);
        List<Integer> ports = Ports.free(count * 2);
        KeySpace keys = KeySpace.of(settings.keys());
        return Launch.all(
                count,
                i -> {
                    List<String> words = new ArrayList<>(ServerCommand.REDIS.words());
                    words.addAll(List.of("--cluster-enabled", "yes"));
                    words.addAll(List.of("--cluster-port", Integer.toString(ports.get(count + i))));
                    return ServerProcess.launch(
                            new ServerCommand("redis-cluster", words),
                            Durability.BUFFERED,
                            settings.folder(),
                            ports.get(i));
                },
                ServerProcess::answersPing,
                servers -> {
                    join(servers, ports.get(count));
                    return filled(new RespStore(
                            servers, new BySlot(servers.getFirst().address(), keys), settings.valueBytes(), false));
                });
    }

    /// Joins servers to a cluster: the first ones become primaries, the others their replicas in turn.
    ///
    /// @param firstBus port of the first server's cluster bus
    private static void join(List<ServerProcess> servers, int firstBus) throws IOException {
        for (int i = 0; i < servers.size(); i++) {
            try (var client = new RespClient(servers.get(i).address(), ANSWER_MILLIS)) {
                client.call("CLUSTER", "SET-CONFIG-EPOCH", Integer.toString(i + 1));
                if (i < COUNT) {
                    int first = HashSlot.COUNT * i / COUNT;
                    int last = HashSlot.COUNT * (i + 1) / COUNT - 1;
                    client.call("CLUSTER", "ADDSLOTSRANGE", Integer.toString(first), Integer.toString(last));
                }
                if (i == 0) continue;
                String port = Integer.toString(servers.getFirst().address().getPort());
                client.call("CLUSTER", "MEET", "127.0.0.1", port, Integer.toString(firstBus));
            }
        }
        for (ServerProcess server : servers) {
            await(server, "the cluster of Redis", client -> {
                String info = client.text("CLUSTER", "INFO");
                return info.contains("cluster_state:ok") && info.contains("cluster_known_nodes:" + servers.size());
            });
        }
        for (int i = COUNT; i < servers.size(); i++) {
            String primary = id(servers.get(i % COUNT));
            try (var client = new RespClient(servers.get(i).address(), ANSWER_MILLIS)) {
                client.call("CLUSTER", "REPLICATE", primary);
            }
            await(
                    servers.get(i),
                    "a replica",
                    client -> client.text("INFO", "replication").contains("master_link_status:up"));
        }
    }

    private static String id(ServerProcess server) throws IOException {
        try (var client = new RespClient(server.address(), ANSWER_MILLIS)) {
            return client.text("CLUSTER", "MYID");
        }
    }

    private interface Question {
        boolean holds(RespClient client) throws IOException;
    }

    private static void await(ServerProcess server, String what, Question question) throws IOException {
        Launch.await(what, () -> {
            try (var client = new RespClient(server.address(), ANSWER_MILLIS)) {
                return question.holds(client);
            }
        });
    }

    private static Store filled(RespStore store) throws IOException {
        store.fill(Load.Operation.WRITE);
        return store;
    }

    /// Sends all keys to one server.
    private record ToOne(InetSocketAddress server, KeySpace keys) implements RespStore.Routes {
        @Override
        public KeySpace keys(Load.Operation operation) {
            return switch (operation) {
                case INCREMENT -> new KeySpace("counter:", keys.count());
                case ADD_MEMBER -> new KeySpace("set:", keys.count());
                default -> keys;
            };
        }

        @Override
        public List<Share> shares(Load.Operation operation) {
            return List.of(Share.all(server, keys));
        }
    }

    /// Sends each key to the server that has its slot.
    private record BySlot(InetSocketAddress anyServer, KeySpace keys) implements RespStore.Routes {
        @Override
        public KeySpace keys(Load.Operation operation) {
            return keys;
        }

        @Override
        public List<Share> shares(Load.Operation operation) throws IOException {
            return SlotMap.of(anyServer).shares(keys);
        }
    }
}
