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
    /// Number of different members of a set, as in the load on Cassandra.
    private static final int MEMBERS = 100;

    /// The keys that an operation uses, and the nodes that serve them, each with its keys.
    record Route(KeySpace keys, List<Share> shares) {}

    interface Routes {
        /// The current route of an operation.
        Route of(Load.Operation operation) throws IOException;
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
        Route route = routes.of(operation);
        KeySpace keys = route.keys;
        List<Share> shares = route.shares;
        // Where any node accepts all keys, one node writes them.
        if (shares.getFirst().count() == keys.count()) shares = shares.subList(0, 1);
        for (Share share : shares) {
            errors.putAll(LoadGenerator.fill(share, keys, request(operation, keys), FILL_CONNECTIONS, FILL_PIPELINE, 1)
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
        Route route = routes.of(load.operation());
        List<Request> requests = List.of(request(load.operation(), route.keys));
        var plan = new LoadPlan(route.shares, route.keys, requests, load.connections(), load.pipeline(), seed);
        var gauge = new Gauge(servers);
        return gauge.sample(LoadGenerator.run(plan, warmUp, window, gauge));
    }

    private Request request(Load.Operation operation, KeySpace keys) {
        return switch (operation) {
            case WRITE, WRITE_ANYWHERE, BUFFERED_WRITE, WRITE_W2_SYNCED, WRITE_W2, WRITE_W1 ->
                write(Request.set(valueBytes));
            case INCREMENT, COUNT -> write(Request.increment());
            case COUNT_ONCE -> Request.increment().behind(new Argument.Literal("ONCE"), new Argument.Token());
            case CAUSAL_READ -> Request.get().behind(new Argument.Literal("AT"), new Argument.Literal("causal"));
            case TRANSFER -> Request.transfer(keys);
            case READ_TEN -> Request.getMany(keys, 10);
            case READ_TEN_EVENTUAL ->
                Request.getMany(keys, 10).behind(new Argument.Literal("AT"), new Argument.Literal("eventual"));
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
    public Optional<Failover.Watched> failover() {
        return Optional.of(new RespFailover(servers, ServerProcess::address, RespStore::isReplica));
    }

    /// True if a restarted node of Redis Cluster, now a replica, has caught up with its new primary. Before that it
    /// could not take over from it.
    static boolean isReplica(InetSocketAddress server) {
        return ServerProcess.repliesWith(server, "master_link_status:up", "INFO", "replication");
    }
}
