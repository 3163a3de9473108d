package io.quorate.bench.cluster;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A store that is driven through its own Java client.
record JavaStore(
        List<ServerProcess> servers,
        String version,
        String settings,
        JavaClients clients,
        Driver driver,
        Optional<Failover.Watched> failover)
        implements Store {
    private static final Set<Load.Operation> READS =
            Set.of(Load.Operation.READ, Load.Operation.READ_R1, Load.Operation.READ_R2);

    /// Chooses the client for an operation, and has the keys written that the operation needs.
    interface Driver {
        JavaClient of(Load.Operation operation) throws IOException;
    }

    @Override
    public Optional<String> prepare(Load.Operation operation) throws IOException {
        driver.of(operation);
        return Optional.empty();
    }

    @Override
    public Sample measure(Load load, Duration warmUp, Duration window, long seed) throws IOException {
        boolean isWrite = !READS.contains(load.operation());
        int inFlight = load.connections() * load.pipeline();
        return driver.of(load.operation()).measure(isWrite, inFlight, warmUp, window, seed, new Gauge(servers));
    }

    @Override
    public void close() throws IOException {
        clients.close();
        Store.super.close();
    }
}
