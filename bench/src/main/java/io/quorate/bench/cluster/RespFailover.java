package io.quorate.bench.cluster;

import io.quorate.bench.peer.ServerProcess;
import io.quorate.core.partition.HashSlot;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Failovers of a cluster that speaks the Redis protocol.
///
/// @param askedAt address at which a node lists the leaders of slots; its port identifies the node in these lists
/// @param probe tells whether a restarted node takes part again
record RespFailover(
        List<ServerProcess> servers, Function<ServerProcess, InetSocketAddress> askedAt, ServerProcess.Probe probe)
        implements Failover.Watched {
    private static final int ANSWER_MILLIS = 5_000;

    @Override
    public ServerProcess leader() throws IOException {
        List<String> failures = new ArrayList<>();
        for (ServerProcess server : servers) {
            try {
                int port = SlotMap.of(askedAt.apply(server))
                        .ports()
                        .get(HashSlot.of(Failover.KEY.getBytes(StandardCharsets.US_ASCII)));
                for (ServerProcess each : servers) {
                    if (askedAt.apply(each).getPort() == port) return each;
                }
                failures.add("the leader's port " + port + " belongs to none of the nodes");
            } catch (IOException failure) {
                failures.add(String.valueOf(failure.getMessage()));
            }
        }
        throw new IOException("no node knows the leader: " + failures);
    }

    @Override
    public void write(ServerProcess via, BooleanSupplier again) throws IOException {
        try (var client = new RespClient(via.address(), ANSWER_MILLIS)) {
            do client.call("SET", Failover.KEY, "v");
            while (again.getAsBoolean());
        }
    }
}
