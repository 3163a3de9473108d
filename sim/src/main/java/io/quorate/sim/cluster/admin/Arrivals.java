package io.quorate.sim.cluster.admin;

import io.quorate.core.control.bootstrap.Arrival;
import io.quorate.core.control.bootstrap.ArrivalMessage;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Division;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.table.TableName;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.Draws;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Further nodes that are to form a cluster of their own, set up by an operator who makes at most one mistake. They
/// hear each other late, restart, and fail to write their folders. Checked:
///
/// - Founders that contradict each other form no cluster, and one of them says why.
/// - Other nodes all arrive in one cluster, which begins with the backup, or the data of the founder that has any.
/// - A node with data, or a node that hears two clusters, joins none.
/// - A node says only what its folder holds, and nothing after it has arrived or refused.
final class Arrivals implements ClusterWorkload {
    static final String REFUSED = "a node refuses to form or join a cluster";

    /// The nodes 1 to 3 are on the list, and node 4 is not.
    private static final int LISTED_COUNT = 3;

    private static final int PORT_COUNT = 3;
    private static final int STORM_STEPS = 100;
    private static final int CALM_STEPS = 1_000;

    private static final List<Table> TABLES =
            List.of(Preset.STRONG.table(TableName.DEFAULT), Preset.AVAILABLE.table("carts"), Preset.FAST.table("hits"));

    private static final String SOURCE = "s3://backups/newest";

    private enum Setup {
        EMPTY_FOLDERS,
        ONE_WITH_DATA,
        LATECOMER_WITH_DATA,
        TWO_CLUSTERS,
        /// The founders are given their number, and node 4 only joins.
        EXPECTED,
        /// The founders wait for more nodes than there are.
        TOO_MANY_EXPECTED,
        RESTORED,
        // Founders that contradict each other, or themselves.
        RESTORED_OVER_DATA,
        OTHER_BACKUP,
        EXPECTED_WITH_SAME_NAME,
        TWO_WITH_DATA,
        SAME_NAME,
        OTHER_LIST
    }

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;

    private final Arrival.Backup backup;

    Arrivals(ClusterRun<NodeProcess> run) {
        this.run = run;
        chance = run.chance().split();
        backup = new Arrival.Backup(chance.next(), Founding.metadata(Draws.founding(chance, LISTED_COUNT, 2)));
    }

    @Override
    public void begin() {
        for (Setup setup : Setup.values()) if (chance.oneIn(2)) new Trial(setup).run();
    }

    private final class Trial {
        final Setup setup;
        final List<Candidate> nodes = new ArrayList<>();

        /// Deliveries that are under way, in any order.
        final List<Runnable> mail = new ArrayList<>();

        boolean isCalm;
        boolean isRefused;

        Trial(Setup setup) {
            this.setup = setup;
            for (int number = 1; number <= LISTED_COUNT + 1; number++) nodes.add(new Candidate(number));
        }

        void run() {
            for (int step = 0; step < STORM_STEPS + CALM_STEPS; step++) {
                if (step == STORM_STEPS) {
                    isCalm = true;
                    isRefused = false;
                    nodes.forEach(Candidate::restart);
                }
                Candidate node = chance.oneOf(nodes);
                Candidate other = nodes.get(chance.below(LISTED_COUNT));
                if (!node.equals(other)) node.heard.put(other.id, other.arrival.introduction());
                // Node 3 may join the cluster that it hears first. Node 4 hears both at once.
                if (setup == Setup.TWO_CLUSTERS && node.equals(nodes.getLast()))
                    for (Candidate each : nodes.subList(0, 2)) node.heard.put(each.id, each.arrival.introduction());
                if (!mail.isEmpty()) mail.remove(chance.below(mail.size())).run();
                node.arrival.tick();
                if (!isCalm && chance.oneIn(20)) node.restart();
            }
            check();
        }

        void check() {
            if (isRefused) run.count(REFUSED);
            List<Long> clusters = nodes.stream()
                    .flatMap(node -> node.folder.cluster().stream())
                    .map(Standing.Belonging::clusterId)
                    .toList();
            boolean isRight = switch (setup) {
                case TOO_MANY_EXPECTED -> !isRefused && clusters.isEmpty();
                case TWO_WITH_DATA, SAME_NAME, OTHER_LIST, RESTORED_OVER_DATA, OTHER_BACKUP, EXPECTED_WITH_SAME_NAME ->
                    isRefused && clusters.isEmpty();
                case TWO_CLUSTERS -> isRefused;
                case LATECOMER_WITH_DATA ->
                    isRefused && clusters.equals(Collections.nCopies(LISTED_COUNT, clusters.getFirst()));
                case EMPTY_FOLDERS, ONE_WITH_DATA, EXPECTED, RESTORED ->
                    !isRefused && clusters.equals(Collections.nCopies(nodes.size(), clusters.getFirst()));
            };
            if (!isRight) violate("the nodes are in the clusters " + clusters + (isRefused ? ", and one refuses" : ""));
        }

        void violate(String what) {
            run.violate("arrival with " + setup + ": " + what);
        }

        private final class Candidate implements Arrival.Env {
            final NodeId id;
            final boolean hasData;
            final Map<NodeId, Introduction> heard = new TreeMap<>();
            Standing folder;
            Arrival arrival;
            boolean isOver;

            Candidate(int number) {
                id = new NodeId(number);
                hasData = switch (setup) {
                    case ONE_WITH_DATA, RESTORED_OVER_DATA -> number == 2;
                    case TWO_WITH_DATA -> number == 2 || number == 3;
                    case LATECOMER_WITH_DATA -> number > LISTED_COUNT;
                    default -> false;
                };
                folder = Standing.first(id).startedAgain();
                if (setup == Setup.TWO_CLUSTERS && number <= 2) {
                    folder = folder.belonging(new Standing.Belonging(number, Optional.empty(), List.of()));
                }
                // From an attempt before the data was there.
                if (setup == Setup.ONE_WITH_DATA && number == 1 && chance.oneIn(2)) folder = folder.pledgedTo(id);
                arrival = started();
            }

            void restart() {
                var file = new ByteSink(64);
                folder.encode(file);
                folder = Standing.decode(new ByteSource(file.toByteArray())).startedAgain();
                heard.clear();
                isOver = false;
                arrival = started();
            }

            private Arrival started() {
                Description own = Draws.newcomer(id, 1).description();
                boolean isOdd = id.value() == LISTED_COUNT;
                if ((setup == Setup.SAME_NAME || setup == Setup.EXPECTED_WITH_SAME_NAME) && isOdd) {
                    own = new Description(new NodeId(1).toString(), own.addresses(), own.zone(), own.weight());
                }
                if (id.value() > LISTED_COUNT && chance.oneIn(2)) own = withoutPort(own);
                if (hasData) own = own.bringingUsers();
                int listedCount = setup == Setup.OTHER_LIST && isOdd ? LISTED_COUNT + 1 : LISTED_COUNT;
                List<String> list = IntStream.rangeClosed(1, listedCount)
                        .mapToObj(number -> Draws.newcomer(new NodeId(number), 1))
                        .map(listed -> Addresses.of(listed.description())
                                .orElseThrow()
                                .peer()
                                .toString())
                        .toList();
                var made = new Arrival(
                        folder,
                        new Newcomer(folder.process(), own),
                        list,
                        new Partitioning(2),
                        Division.HASH,
                        hasData ? Optional.of(TABLES) : Optional.empty(),
                        new SplittableRandom(chance.next()),
                        this);
                int founderCount = id.value() > LISTED_COUNT ? 0 : LISTED_COUNT;
                switch (setup) {
                    case EXPECTED, EXPECTED_WITH_SAME_NAME -> made.expect(() -> founderCount);
                    case TOO_MANY_EXPECTED -> made.expect(() -> 2 * founderCount);
                    case RESTORED, RESTORED_OVER_DATA -> made.restoreFrom(SOURCE, _ -> backup);
                    case OTHER_BACKUP -> made.restoreFrom(isOdd ? SOURCE + "-older" : SOURCE, _ -> backup);
                    default -> {}
                }
                return made;
            }

            /// A node that is on no list is not known by its addresses.
            private Description withoutPort(Description own) {
                List<String> entries = new ArrayList<>(own.addresses());
                entries.set(chance.below(PORT_COUNT), chance.oneOf(List.of("other=host:1", "peer=host")));
                return new Description(own.name(), entries, own.zone(), own.weight());
            }

            @Override
            public Optional<String> keep(Standing standing) {
                if (isOver) violate(id + " goes on after its end");
                if (!isCalm && chance.oneIn(4)) return Optional.of("the disk is full");
                folder = standing;
                return Optional.empty();
            }

            @Override
            public void introduce(Introduction self) {
                if (!self.state().equals(folder.state(hasData))) violate(id + " says what its folder does not hold");
            }

            @Override
            public List<Introduction> heard() {
                return List.copyOf(heard.values());
            }

            /// Only members are asked, and they answer from their folders.
            @Override
            public void send(NodeId to, byte[] frame) {
                if (ArrivalMessage.decode(frame).orElseThrow() instanceof ArrivalMessage.Told told) {
                    if (!folder.cluster().map(Standing.Belonging::founding).equals(Optional.of(told.founding())))
                        violate(id + " tells what its folder does not hold");
                    return;
                }
                Standing asked = nodes.get((int) to.value() - 1).folder;
                var answer = new ArrivalMessage.Told(
                        asked.cluster().orElseThrow().founding(),
                        asked.cluster().orElseThrow().seed());
                mail.add(() -> arrival.receive(to, answer));
                if (chance.oneIn(4)) mail.add(() -> arrival.receive(to, new ArrivalMessage.Asked()));
            }

            @Override
            public void arrived(Standing standing) {
                isOver = true;
                if (!standing.equals(folder)) violate(id + " arrives before its folder says so");
                long clusterCount = heard.values().stream()
                        .map(Introduction::state)
                        .filter(Introduction.State.Settled.class::isInstance)
                        .distinct()
                        .count();
                if (clusterCount > 1) violate(id + " joins one of two clusters");
                boolean hasSeed = standing.cluster().orElseThrow().seed().isPresent();
                if (hasSeed != (setup == Setup.RESTORED && id.value() <= LISTED_COUNT))
                    violate(id + (hasSeed ? " fetches a backup" : " begins without the backup"));
                if (setup == Setup.ONE_WITH_DATA && id.value() <= LISTED_COUNT) {
                    Metadata first = Founding.metadata(
                            standing.cluster().orElseThrow().founding().orElseThrow());
                    if (first.tables().byName().size() != TABLES.size()) violate("the cluster begins without the data");
                }
            }

            @Override
            public void refused(String reason) {
                if (isOver) violate(id + " refuses after its end: " + reason);
                isOver = true;
                isRefused = true;
            }
        }
    }
}
