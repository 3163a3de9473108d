package io.quorate.bench.cluster;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Three members of etcd, driven through jetcd.
final class EtcdNodes implements Store {
    private static final int COUNT = 3;

    private final List<ServerProcess> servers;
    private final Settings settings;

    /// The client for keys; null until they are needed, and written.
    private @Nullable JavaClient keys;

    private @Nullable JavaClient locks;
    private @Nullable JavaClient pairs;

    private EtcdNodes(List<ServerProcess> servers, Settings settings) {
        this.servers = servers;
        this.settings = settings;
    }

    static Store start(Settings settings) throws IOException {
        List<Integer> ports = Ports.free(COUNT * 2);
        String members = IntStream.range(0, COUNT)
                .mapToObj(i -> "m" + i + "=http://127.0.0.1:" + ports.get(COUNT + i))
                .collect(Collectors.joining(","));
        return Launch.all(
                COUNT,
                i -> {
                    String peer = "http://127.0.0.1:" + ports.get(COUNT + i);
                    String command =
                            "etcd --name m" + i + " --data-dir {data} --listen-client-urls http://127.0.0.1:{port}"
                                    + " --advertise-client-urls http://127.0.0.1:{port} --listen-peer-urls " + peer
                                    + " --initial-advertise-peer-urls " + peer + " --initial-cluster " + members;
                    return ServerProcess.launch(
                            ServerCommand.parse("etcd", command), Durability.FSYNC, settings.folder(), ports.get(i));
                },
                EtcdGateway::isHealthy,
                servers -> new EtcdNodes(servers, settings));
    }

    @Override
    public List<ServerProcess> servers() {
        return servers;
    }

    @Override
    public Optional<String> prepare(Load.Operation operation) throws IOException {
        client(operation);
        return Optional.empty();
    }

    private JavaClient client(Load.Operation operation) throws IOException {
        if (operation == Load.Operation.LOCK) {
            if (locks == null) locks = open("etcd-lock");
            return locks;
        }
        if (keys == null) {
            keys = open("etcd");
            keys.fill();
        }
        if (operation != Load.Operation.TRANSFER) return keys;
        if (pairs == null) pairs = open("etcd-txn");
        return pairs;
    }

    private JavaClient open(String name) throws IOException {
        return new JavaClient(settings.javaClients(), name, ServerProcess.addresses(servers), "key:", settings);
    }

    @Override
    public String version() throws IOException {
        return new EtcdGateway(servers.getFirst().address()).version();
    }

    @Override
    public Sample measure(Load load, Duration warmUp, Duration window, long seed) throws IOException {
        boolean isWrite = load.operation() != Load.Operation.READ;
        int inFlight = load.connections() * load.pipeline();
        return client(load.operation()).measure(isWrite, inFlight, warmUp, window, seed, new Gauge(servers));
    }

    @Override
    public Failover.Watched failover() {
        return new Failover.Watched() {
            @Override
            public ServerProcess leader() throws IOException {
                for (ServerProcess server : servers) {
                    if (new EtcdGateway(server.address()).isLeader()) return server;
                }
                throw new IOException("no member of etcd leads");
            }

            @Override
            public Failover.Writer writer(ServerProcess via) {
                var gateway = new EtcdGateway(via.address());
                return () -> gateway.put("key:failover", "v");
            }

            @Override
            public boolean isReady(ServerProcess server) {
                return EtcdGateway.isHealthy(server.address());
            }
        };
    }

    @Override
    public void close() throws IOException {
        if (keys != null) keys.close();
        if (locks != null) locks.close();
        if (pairs != null) pairs.close();
        Store.super.close();
    }
}
