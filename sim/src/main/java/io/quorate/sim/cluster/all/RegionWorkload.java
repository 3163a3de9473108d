package io.quorate.sim.cluster.all;

import io.quorate.core.command.Reply;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Fault;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.table.TableOptions;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeCall;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// Tables with all options about regions, which an operator alters while whole regions are cut off.
///
/// Checked: a linearizable read has every acknowledged increment, and no read has more than were sent. A read `AT
/// local_quorum` has every such write that its region has acknowledged.
final class RegionWorkload implements ClusterWorkload {
    static final String CUT = "a region is cut off";
    static final String FOLLOWED = "a copy follows without a vote";
    static final String LOCAL_READ = "a local quorum is read";

    private static final List<String> REGIONS = List.of("eu", "us", "ap");
    private static final List<String> COUNTERS = List.of("home:count", "wide:count");

    /// The first two are those of the tables `home` and `wide` at the start.
    private static final List<String> OPTIONS = List.of(
            "n=3 leader-region=eu survive=zone follower-regions=us,ap",
            "n=5 leader-region=us survive=region follower-regions=none",
            "n=3 leader-region=ap survive=region follower-regions=none",
            "n=2 leader-region=eu survive=any follower-regions=eu,us,ap",
            "n=5 leader-region=ap survive=any follower-regions=none");

    private static final long SECOND = 1_000_000_000L;
    private static final String BALLAST = "b".repeat(400);
    private static final int BALLAST_COUNT = 40;

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Callers callers;
    private final boolean keepsNodes;

    /// For each counter, the highest value that was acknowledged, and the number of increments that were sent.
    private final Map<String, Long> least = new TreeMap<>();
    private final Map<String, Long> most = new TreeMap<>();

    /// The keys that each region has acknowledged `AT local_quorum`.
    private final Map<String, List<String>> written = new TreeMap<>();

    private long lastKey;

    /// @param keepsNodes false if nodes may be replaced, and writes of their regions lost with them
    RegionWorkload(ClusterRun<NodeProcess> run, boolean keepsNodes) {
        this.run = run;
        this.keepsNodes = keepsNodes;
        chance = run.chance().split();
        callers = new Callers(run);
        run.countOperations(callers::count);
    }

    /// The nodes 1 to 3 are in `eu`, and the others in `us`, `ap` and `eu` in turn.
    static String regionOf(NodeId node) {
        return node.value() <= 3 ? REGIONS.getFirst() : REGIONS.get((int) (node.value() % REGIONS.size()));
    }

    /// The change that forms a cluster in regions.
    ///
    /// @param tables further ones, each as its name and options. They begin on the nodes of `default`
    static Change.Formed founding(
            ClusterRun<NodeProcess> run, int nodeCount, int partitionCount, long roundTripNanos, List<String> tables) {
        run.spread(RegionWorkload::regionOf, roundTripNanos);
        List<Newcomer> founders = LongStream.rangeClosed(1, nodeCount)
                .mapToObj(NodeId::new)
                .map(id -> Draws.inRegion(Draws.newcomer(id, 1), regionOf(id)))
                .toList();
        Change.Formed bare = Founding.formed(
                run.chance().next(),
                new Partitioning(partitionCount),
                founders,
                Preset.STRONG.table(TableName.DEFAULT));
        List<Table> others = tables.stream()
                .map(line -> List.of(line.split(" ", -1)))
                .map(words -> TableOptions.created(words.getFirst(), words.subList(1, words.size())))
                .toList();
        return new Change.Formed(bare.clusterId(), partitionCount, founders, bare.table(), others, bare.replicas());
    }

    /// The tables of this workload, for [#founding].
    static List<String> tables() {
        return List.of("home " + OPTIONS.get(0), "wide " + OPTIONS.get(1), "near replication=quorum n=5 conflict=lww");
    }

    /// Cuts all links of a region to the others.
    static void cutOff(ClusterRun<NodeProcess> run, String region) {
        for (NodeId one : run.fleet().ids()) {
            for (NodeId other : run.fleet().ids()) {
                if (regionOf(one).equals(region) && !regionOf(other).equals(region))
                    run.fleet().cutLink(one, other);
            }
        }
    }

    @Override
    public void begin() {
        for (String counter : COUNTERS) {
            callers.repeat(SECOND / 3, client -> increment(client, counter));
            callers.repeat(
                    SECOND / 2, client -> read(client, counter, chance.oneOf(List.of("linearizable", "eventual"))));
        }
        callers.repeat(
                SECOND / 2,
                client ->
                        callers.ask(client, "SET wide:ballast" + chance.below(BALLAST_COUNT) + " " + BALLAST, _ -> {}));
        if (keepsNodes) callers.repeat(SECOND / 4, _ -> useLocalQuorum());
        callers.repeat(10 * SECOND, this::disturb);
    }

    private void disturb(NodeClient client) {
        run.metadata().placements().forEach((_, state) -> {
            if (!state.followers().isEmpty()) run.count(FOLLOWED);
        });
        if (chance.oneIn(3)) {
            run.count(CUT);
            cutOff(run, chance.oneOf(REGIONS));
            long nanos = chance.between(SECOND / 2, 4 * SECOND);
            run.after(nanos, run.fleet().network()::healCuts);
            // The region then needs snapshots, of several chunks.
            run.faults().force(Fault.EARLY_RELEASE);
            run.after(nanos, () -> run.faults().release(Fault.EARLY_RELEASE));
            return;
        }
        // Two copies would not outlive a lost folder.
        String options = chance.oneOf(OPTIONS.stream()
                .filter(its -> keepsNodes || !its.startsWith("n=2"))
                .toList());
        String change = chance.oneIn(3) ? "near n=" + chance.oneOf(List.of(3, 4, 5)) : "home " + options;
        callers.ask(client, "TABLE ALTER " + change, _ -> {});
    }

    private void increment(NodeClient client, String counter) {
        long before = least.getOrDefault(counter, 0L);
        most.merge(counter, 1L, Long::sum);
        callers.ask(client, "INCR " + counter, reply -> {
            if (reply instanceof Reply.Int(long value)) check(counter, "an increment", value, before + 1);
        });
    }

    private void read(NodeClient client, String counter, String level) {
        long before = level.equals("linearizable") ? least.getOrDefault(counter, 0L) : 0;
        callers.ask(client, "AT " + level + " GET " + counter, reply -> {
            if (!(reply instanceof Reply.Error)) check(counter, "a read at " + level, Replies.number(reply), before);
        });
    }

    private void check(String counter, String what, long value, long min) {
        long max = most.getOrDefault(counter, 0L);
        if (value < min || value > max)
            run.violate(what + " finds " + counter + " at " + value + ", not " + min + " to " + max);
        if (!what.contains("eventual")) least.merge(counter, value, Math::max);
    }

    private void useLocalQuorum() {
        NodeId node = run.fleet().any(chance);
        NodeProcess process =
                run.fleet().process(node).filter(NodeProcess::admitsClients).orElse(null);
        if (process == null) return;
        List<String> keys = written.computeIfAbsent(regionOf(node), _ -> new ArrayList<>());
        boolean isWrite = keys.isEmpty() || chance.oneIn(2);
        String key = isWrite ? "near:" + ++lastKey : keys.get(Math.max(0, keys.size() - 1 - chance.below(5)));
        new NodeCall(run, process, Connection.Kind.PLAIN, reply -> {
                    if (reply.equals(Optional.of(Reply.OK))) keys.add(key);
                    if (reply.filter(Reply.Bulk.class::isInstance).isPresent()) run.count(LOCAL_READ);
                    if (reply.equals(Optional.of(Reply.NULL)))
                        run.violate(node + " misses " + key + " at local_quorum");
                })
                .send("AT local_quorum " + (isWrite ? "SET " + key + " v" : "GET " + key));
    }

    @Override
    public void check() {
        callers.awaitIdle();
        for (String counter : COUNTERS) {
            long before = least.getOrDefault(counter, 0L);
            if (run.isClean()) check(counter, "the last read", Replies.number(callers.insist("GET", counter)), before);
        }
        for (List<String> keys : written.values()) {
            for (String key : keys) {
                if (run.isClean() && callers.insist("AT", "all", "GET", key).equals(Reply.NULL))
                    run.violate(key + " is lost");
            }
        }
    }
}
