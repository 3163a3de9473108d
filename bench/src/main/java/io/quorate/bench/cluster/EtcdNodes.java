package io.quorate.bench.cluster;

import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Three members of etcd, driven through jetcd.
record EtcdNodes(List<ServerProcess> servers) implements Failover.Watched {
    private static final int COUNT = 3;

    /// @param prefix prefix of all keys
    static JavaStore start(Launch launch, String prefix, Settings settings) throws IOException {
        List<Integer> ports = Ports.free(COUNT * 2);
        String members = IntStream.range(0, COUNT)
                .mapToObj(i -> "m" + i + "=http://127.0.0.1:" + ports.get(COUNT + i))
                .collect(Collectors.joining(","));
        for (int i = 0; i < COUNT; i++) {
            String peer = "http://127.0.0.1:" + ports.get(COUNT + i);
            String command = "etcd --name m" + i + " --data-dir {data} --listen-client-urls http://127.0.0.1:{port}"
                    + " --advertise-client-urls http://127.0.0.1:{port} --listen-peer-urls " + peer
                    + " --initial-advertise-peer-urls " + peer + " --initial-cluster " + members;
            launch.add(ServerCommand.parse("etcd", command), Durability.FSYNC, ports.get(i));
        }
        List<ServerProcess> servers = launch.awaitReady(EtcdGateway::isHealthy);
        String version = new EtcdGateway(servers.getFirst().address()).version();
        var clients = new JavaClients(ServerProcess.addresses(servers), prefix, settings);
        return new JavaStore(
                servers,
                version,
                "",
                clients,
                operation -> client(clients, operation),
                Optional.of(new EtcdNodes(servers)));
    }

    private static JavaClient client(JavaClients clients, Load.Operation operation) throws IOException {
        if (operation == Load.Operation.LOCK) return clients.get("etcd-lock");
        JavaClient keys = clients.filled("etcd");
        return operation == Load.Operation.TRANSFER ? clients.get("etcd-txn") : keys;
    }

    @Override
    public ServerProcess leader() throws IOException {
        for (ServerProcess server : servers) {
            if (new EtcdGateway(server.address()).isLeader()) return server;
        }
        throw new IOException("no member of etcd leads");
    }

    @Override
    public void write(ServerProcess via, BooleanSupplier again) throws IOException {
        var gateway = new EtcdGateway(via.address());
        do gateway.put(Failover.KEY, "v");
        while (again.getAsBoolean());
    }

    @Override
    public ServerProcess.Probe probe() {
        return EtcdGateway::isHealthy;
    }
}
