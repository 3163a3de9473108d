package io.quorate.bench.cluster;

import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The tables of a [LocalCluster] that is compared with other stores, and the ports through which loads reach them.
final class QuorateTables implements RespStore.Routes {
    /// Partitions shared by all tables of one placement class.
    static final int PARTITIONS = 64;
    /// Options of tables, each with a placement class of its own. The first ones use the usual number of nodes.
    private static final List<String> PLACEMENTS = Stream.concat(
                    IntStream.rangeClosed(4, 9).mapToObj(n -> "n=" + n + " zones=any"),
                    Stream.concat(
                            IntStream.rangeClosed(3, 9).mapToObj(n -> "n=" + n + " zones=spread"),
                            Stream.of("n=2 zones=any", "n=2 zones=spread")))
            .toList();

    /// Most tables without requests.
    static final int IDLE_TABLES_MAX = PLACEMENTS.size();

    /// Prefix of the keys in a table with `durability=buffered`.
    private static final String BUFFERED = "buffered";

    private static final Set<Load.Operation> THROUGH_ANY_NODE = Set.of(
            Load.Operation.WRITE_ANYWHERE,
            Load.Operation.READ_ANYWHERE,
            Load.Operation.CAUSAL_READ,
            Load.Operation.TRANSFER,
            Load.Operation.READ_TEN,
            Load.Operation.READ_TEN_EVENTUAL);

    private final LocalCluster cluster;
    private final long keyCount;

    private QuorateTables(LocalCluster cluster, long keyCount) {
        this.cluster = cluster;
        this.keyCount = keyCount;
    }

    /// Starts a cluster, creates the tables and writes all keys.
    static Store start(Settings settings) throws IOException {
        var cluster = new LocalCluster(
                settings.launcher(),
                settings.folder(),
                Collections.nCopies(settings.nodes(), List.of(ServerCommand.SPREAD)));
        try {
            return new QuorateTables(cluster, settings.keys()).loaded(settings);
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    private Store loaded(Settings settings) throws IOException {
        cluster.awaitLeads();
        try (RespClient client = cluster.client(1)) {
            // Transactions are to cross partitions. A baseline that cannot gather keys refuses the setting.
            client.ask("CONFIG", "SET", "gather", "manual");
            client.call("TABLE", "CREATE", BUFFERED, "durability=buffered");
            for (int i = 0; i < settings.idleTables(); i++) {
                client.call(("TABLE CREATE idle" + i + " " + PLACEMENTS.get(i)).split(" ", -1));
            }
        }
        var store = new RespStore(cluster.nodes(), this, settings.valueBytes(), false);
        store.fill(Load.Operation.WRITE);
        store.fill(Load.Operation.BUFFERED_WRITE);
        return new QuorateStore(store, cluster, BUFFERED + ":", settings);
    }

    @Override
    public KeySpace keys(Load.Operation operation) {
        LeaderlessTable table = LeaderlessTable.of(operation);
        if (table != null) return new KeySpace(table.prefix(), keyCount);
        return switch (operation) {
            case BUFFERED_WRITE -> new KeySpace(BUFFERED + ":", keyCount);
            case COUNT, COUNT_ONCE, TRANSFER -> new KeySpace("count:", keyCount);
            default -> KeySpace.of(keyCount);
        };
    }

    @Override
    public List<Share> shares(Load.Operation operation) throws IOException {
        KeySpace keys = keys(operation);
        if (THROUGH_ANY_NODE.contains(operation) || LeaderlessTable.of(operation) != null) {
            return cluster.nodes().stream()
                    .map(node -> Share.all(node.address(), keys))
                    .toList();
        }
        return cluster.slots().shares(keys);
    }
}
