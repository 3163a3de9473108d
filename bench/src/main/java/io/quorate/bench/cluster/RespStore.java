package io.quorate.bench.cluster;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Argument;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.load.LoadPlan;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A cluster that speaks the Redis protocol.
///
/// @param routes finds the node for each key
/// @param valueBytes length of a value
/// @param awaitsReplica whether each write is followed by `WAIT 1`
record RespStore(List<ServerProcess> servers, Routes routes, int valueBytes, boolean awaitsReplica) implements Store {
    private static final int FILL_CONNECTIONS = 64;
    private static final int FILL_PIPELINE = 16;
    private static final int FILL_ATTEMPTS = 5;
    private static final int ANSWER_MILLIS = 2_000;
    /// Number of different members of a set, as in the load on Cassandra.
    private static final int MEMBERS = 100;

    /// The keys of each operation, and the nodes that serve them.
    interface Routes {
        /// The keys that an operation uses.
        KeySpace keys(Load.Operation operation);

        /// The current nodes for an operation, each with its keys.
        List<Share> shares(Load.Operation operation) throws IOException;
    }

    /// Writes all keys of an operation; starts again if a leader has just changed.
    void fill(Load.Operation operation) throws IOException {
        SortedMap<String, Long> errors = Collections.emptySortedMap();
        for (int attempt = 0; attempt < FILL_ATTEMPTS; attempt++) {
            errors = fillOnce(operation);
            if (errors.isEmpty()) return;
        }
        throw new IOException(servers.getFirst().name() + " returned errors while its keys were written: " + errors);
    }

    private SortedMap<String, Long> fillOnce(Load.Operation operation) throws IOException {
        SortedMap<String, Long> errors = new TreeMap<>();
        KeySpace keys = routes.keys(operation);
        List<Share> shares = routes.shares(operation);
        // Where any node accepts all keys, one node writes them.
        if (shares.getFirst().count() == keys.count()) shares = shares.subList(0, 1);
        for (Share share : shares) {
            errors.putAll(LoadGenerator.fill(share, keys, request(operation), FILL_CONNECTIONS, FILL_PIPELINE, 1)
                    .errors());
        }
        return errors;
    }

    @Override
    public String version() throws IOException {
        return servers.getFirst().version();
    }

    @Override
    public Optional<String> prepare(Load.Operation operation) throws IOException {
        if (operation == Load.Operation.INCREMENT || operation == Load.Operation.ADD_MEMBER) fill(operation);
        return Optional.empty();
    }

    @Override
    public Sample measure(Load load, Duration warmUp, Duration window, long seed) throws IOException {
        var plan = new LoadPlan(
                routes.shares(load.operation()),
                routes.keys(load.operation()),
                List.of(request(load.operation())),
                load.connections(),
                load.pipeline(),
                seed);
        var gauge = new Gauge(servers);
        return gauge.sample(LoadGenerator.run(plan, warmUp, window, gauge));
    }

    private Request request(Load.Operation operation) {
        return switch (operation) {
            case WRITE, WRITE_ANYWHERE, BUFFERED_WRITE, WRITE_W2_SYNCED, WRITE_W2, WRITE_W1 ->
                write(Request.set(valueBytes));
            case INCREMENT, COUNT -> write(Request.increment());
            case COUNT_ONCE -> Request.increment().behind(new Argument.Literal("ONCE"), new Argument.Token());
            case CAUSAL_READ -> Request.get().behind(new Argument.Literal("AT"), new Argument.Literal("causal"));
            case TRANSFER -> Request.transfer(routes.keys(operation));
            case READ_TEN -> Request.getMany(routes.keys(operation), 10);
            case READ_TEN_EVENTUAL ->
                request(Load.Operation.READ_TEN).behind(new Argument.Literal("AT"), new Argument.Literal("eventual"));
            case ADD_MEMBER -> write(Request.addMember(MEMBERS));
            case BUFFERED_WRITE_FROM_JAVA, LOCK ->
                throw new IllegalArgumentException("this load generator is not Lettuce");
            case READ, READ_ANYWHERE, READ_R2, READ_R1 -> Request.get();
        };
    }

    private Request write(Request request) {
        return awaitsReplica ? request.andWaitForReplica() : request;
    }

    @Override
    public Failover.Watched failover() {
        return new RespFailover(servers, ServerProcess::address, RespStore::isReplica);
    }

    /// True if a restarted node of Redis Cluster, now a replica, has caught up with its new primary. Before that it
    /// could not take over from it.
    private static boolean isReplica(InetSocketAddress server) {
        try (var client = new RespClient(server, ANSWER_MILLIS)) {
            return client.text("INFO", "replication").contains("master_link_status:up");
        } catch (IOException notYet) {
            return false;
        }
    }
}
