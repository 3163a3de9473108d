package io.quorate.bench.cluster;

import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cluster of Quorate, started as its users start it.
final class QuorateNodes implements RespStore.Routes {
    private static final int ANSWER_MILLIS = 10_000;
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

    /// The ports of one node.
    private record Place(String name, int port, int direct, int admin, int peer) {}

    private final List<Place> places;
    private final long keyCount;

    private QuorateNodes(List<Place> places, long keyCount) {
        this.places = places;
        this.keyCount = keyCount;
    }

    /// Starts a cluster, creates the tables and writes all keys.
    static Store start(Settings settings) throws IOException {
        int nodes = settings.nodes();
        List<Integer> ports = Ports.free(nodes * 4);
        List<Place> places = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            List<Integer> its = ports.subList(i * 4, i * 4 + 4);
            places.add(new Place("n" + (i + 1), its.get(0), its.get(1), its.get(2), its.get(3)));
        }
        var cluster = new QuorateNodes(places, settings.keys());
        String join = places.stream().map(place -> "127.0.0.1:" + place.peer).collect(Collectors.joining(","));
        return Launch.all(
                places.size(),
                i -> cluster.launch(settings.launcher(), places.get(i), join, settings.folder()),
                ServerProcess::isServing,
                servers -> cluster.loaded(servers, settings));
    }

    private ServerProcess launch(String launcher, Place place, String join, Path folder) throws IOException {
        var command = ServerCommand.member(launcher, place.name, join, place.direct, place.admin, place.peer)
                .with(List.of(ServerCommand.SPREAD));
        return ServerProcess.launch(command, Durability.FSYNC, folder, place.port);
    }

    private Store loaded(List<ServerProcess> servers, Settings settings) throws IOException {
        Launch.await(
                "the leaders of all slots",
                () -> SlotMap.of(address(places.getFirst().direct)).isWhole(places.size()));
        try (var client = new RespClient(address(places.getFirst().port), ANSWER_MILLIS)) {
            // Transactions are to cross partitions. A baseline that cannot gather keys refuses the setting.
            client.ask("CONFIG", "SET", "gather", "manual");
            client.call("TABLE", "CREATE", BUFFERED, "durability=buffered");
            for (int i = 0; i < settings.idleTables(); i++) {
                client.call(("TABLE CREATE idle" + i + " " + PLACEMENTS.get(i)).split(" ", -1));
            }
        }
        var store = new RespStore(servers, this, settings.valueBytes(), false);
        store.fill(Load.Operation.WRITE);
        store.fill(Load.Operation.BUFFERED_WRITE);
        return new QuorateStore(store, places.stream().map(Place::direct).toList(), BUFFERED + ":", settings);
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
            return places.stream()
                    .map(place -> Share.all(address(place.port), keys))
                    .toList();
        }
        return SlotMap.of(address(places.getFirst().direct)).shares(keys);
    }

    private static InetSocketAddress address(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
