package io.quorate.core.control.bootstrap;

import static io.quorate.core.control.metadata.Samples.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.table.Division;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Table;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Nodes that hear each other's introductions at once, and answer questions as members of a cluster do.
class ArrivalTest {
    private static final Partitioning PARTITIONING = new Partitioning(4);
    private static final Table DEFAULT = Preset.STRONG.table("default");

    private final List<Seeker> seekers = new ArrayList<>();

    /// Introductions of nodes that belong to a cluster already.
    private final List<Introduction> settled = new ArrayList<>();

    /// A node that looks for a cluster.
    private final class Seeker implements Arrival.Env {
        private final Arrival arrival;
        private final List<Standing> kept = new ArrayList<>();
        private final List<String> refusals = new ArrayList<>();
        private final List<NodeId> asked = new ArrayList<>();
        private final List<ArrivalMessage> answers = new ArrayList<>();
        private Optional<String> diskFailure = Optional.empty();
        private Optional<Standing> arrived = Optional.empty();
        private Introduction introduced;

        Seeker(int number, int listed, Optional<List<Table>> tables) {
            this(number, listed, Division.HASH, tables);
        }

        Seeker(int number, int listed, Division division, Optional<List<Table>> tables) {
            Introduction first =
                    FormationTest.introduction(number, listed, new Introduction.State.Empty(Optional.empty()));
            arrival = new Arrival(
                    Standing.first(node(number)).startedAgain(),
                    first.newcomer(),
                    first.list(),
                    PARTITIONING,
                    division,
                    tables,
                    new Random(number),
                    this);
            introduced = arrival.introduction();
            seekers.add(this);
        }

        @Override
        public Optional<String> keep(Standing standing) {
            if (diskFailure.isEmpty()) kept.add(standing);
            return diskFailure;
        }

        @Override
        public void introduce(Introduction self) {
            introduced = self;
        }

        @Override
        public List<Introduction> heard() {
            List<Introduction> heard = new ArrayList<>(settled);
            for (Seeker other : seekers) if (other != this) heard.add(other.introduced);
            return heard;
        }

        @Override
        public void send(NodeId to, byte[] frame) {
            ArrivalMessage message = ArrivalMessage.decode(frame).orElseThrow();
            if (message instanceof ArrivalMessage.Asked) asked.add(to);
            else answers.add(message);
        }

        @Override
        public void arrived(Standing standing) {
            assertThat(arrived).as("arrived before").isEmpty();
            assertThat(kept.getLast()).isEqualTo(standing);
            arrived = Optional.of(standing);
        }

        @Override
        public void refused(String reason) {
            refusals.add(reason);
        }

        Standing.Belonging cluster() {
            return arrived.flatMap(Standing::cluster).orElseThrow();
        }

        Change.Formed founding() {
            return cluster().founding().orElseThrow();
        }
    }

    private Seeker empty(int number, int listed) {
        return new Seeker(number, listed, Optional.empty());
    }

    /// Lets each node act a few times, and answers its questions.
    private void run() {
        for (int round = 0; round < 10; round++) {
            for (Seeker seeker : seekers) {
                seeker.arrival.tick();
                List<NodeId> asked = List.copyOf(seeker.asked);
                seeker.asked.clear();
                for (NodeId to : asked)
                    seeker.arrival.receive(
                            to, ArrivalMessage.decode(answerOf(to).encode()).orElseThrow());
            }
        }
    }

    private ArrivalMessage answerOf(NodeId node) {
        return seekers.stream()
                .filter(seeker -> seeker.introduced.id().equals(node))
                .findFirst()
                .map(seeker -> {
                    seeker.arrival.receive(node, new ArrivalMessage.Asked());
                    return seeker.answers.removeLast();
                })
                .orElseGet(() -> new ArrivalMessage.Told(Optional.empty()));
    }

    @Test
    void emptyNodesFormOneClusterWhoseFoundingAllOfThemKnow() {
        for (int number = 1; number <= 3; number++) empty(number, 3);
        run();
        Change.Formed founding = seekers.getFirst().founding();
        assertThat(founding.clusterId()).isPositive();
        assertThat(founding.partitionCount()).isEqualTo(4);
        assertThat(founding.table()).isEqualTo(DEFAULT);
        assertThat(founding.others()).isEmpty();
        assertThat(founding.founders())
                .extracting(founder -> founder.process().node())
                .containsExactly(node(1), node(2), node(3));
        assertThat(seekers).allSatisfy(seeker -> {
            assertThat(seeker.founding()).isEqualTo(founding);
            assertThat(seeker.cluster().contacts()).isEmpty();
            assertThat(seeker.introduced.state()).isEqualTo(new Introduction.State.Settled(founding.clusterId()));
        });
    }

    @Test
    void aNodeSaysWhatItWaitsFor() {
        Seeker first = empty(1, 2);
        run();
        assertThat(first.arrival.waitsFor())
                .isEqualTo("waits for [h2:1]: all nodes of the list must be up to form a cluster");
        assertThat(first.kept).isEmpty();
    }

    @Test
    void tablesOfSingleNodeDataBecomeThoseOfTheCluster() {
        Table fast = Preset.FAST.table("default");
        Table other = Preset.CAUSAL.table("t");
        empty(1, 2);
        Seeker owner = new Seeker(2, 2, Optional.of(List.of(other, fast)));
        run();
        assertThat(owner.founding().table()).isEqualTo(fast);
        assertThat(owner.founding().others()).containsExactly(other);
        assertThat(owner.founding().replicas())
                .containsOnly(Samples.replicas(2))
                .hasSize(4);
    }

    @Test
    void theNodeThatFormsTheClusterDecidesWhetherOnePartitionHasAllKeys() {
        new Seeker(1, 2, Division.ONE, Optional.empty());
        empty(2, 2);
        run();
        Change.Formed founding = seekers.getFirst().founding();
        assertThat(founding.table()).isEqualTo(DEFAULT.with(Division.ONE));
        assertThat(founding.replicas()).hasSize(4);
    }

    @Test
    void dataWithoutTableDefaultGetsTheUsualOne() {
        Table other = Preset.CAUSAL.table("t");
        Seeker owner = new Seeker(1, 1, Optional.of(List.of(other)));
        run();
        assertThat(owner.founding().table()).isEqualTo(DEFAULT);
        assertThat(owner.founding().others()).containsExactly(other);
    }

    @Test
    void aNodeThatIsNoFounderJoinsThroughTheMembersOnceAllHaveAnswered() {
        for (int member = 1; member <= 2; member++) {
            settled.add(FormationTest.introduction(member, 2, new Introduction.State.Settled(0x4d)));
        }
        Seeker newcomer = empty(3, 3);
        newcomer.arrival.tick();
        assertThat(newcomer.asked).containsExactly(node(1), node(2));
        assertThat(newcomer.arrival.waitsFor()).isEqualTo("asks how cluster 4d was formed");

        newcomer.arrival.receive(node(1), new ArrivalMessage.Asked());
        newcomer.arrival.receive(node(1), new ArrivalMessage.Told(Optional.empty()));
        assertThat(newcomer.arrived).isEmpty();
        newcomer.arrival.receive(node(2), new ArrivalMessage.Told(Optional.empty()));
        assertThat(newcomer.cluster())
                .isEqualTo(new Standing.Belonging(0x4d, Optional.empty(), List.of(node(1), node(2))));
    }

    @Test
    void aNodeThatIsNoFounderJoinsAtOnceWhenItHearsOfTheFounding() {
        for (int member = 1; member <= 2; member++) {
            settled.add(FormationTest.introduction(member, 2, new Introduction.State.Settled(77)));
        }
        Seeker newcomer = empty(3, 3);
        var ofAnother = Founding.formed(78, PARTITIONING, List.of(newcomer.introduced.newcomer()), DEFAULT);
        newcomer.arrival.receive(node(2), new ArrivalMessage.Told(Optional.of(ofAnother)));
        assertThat(newcomer.arrived).as("told of another cluster").isEmpty();
        var founding =
                Founding.formed(77, PARTITIONING, List.of(settled.getFirst().newcomer()), DEFAULT);
        newcomer.arrival.receive(node(1), new ArrivalMessage.Told(Optional.of(founding)));
        assertThat(newcomer.cluster())
                .isEqualTo(new Standing.Belonging(77, Optional.empty(), List.of(node(1), node(2))));
    }

    @Test
    void aPledgeThatIsNotDurableIsNotTold() {
        Seeker first = empty(1, 2);
        empty(2, 2);
        first.diskFailure = Optional.of("disk full");
        first.arrival.tick();
        first.arrival.tick();
        assertThat(first.refusals).as("told once, then it is over").containsExactly("disk full");
        assertThat(first.introduced.state()).isEqualTo(new Introduction.State.Empty(Optional.empty()));
    }

    @Test
    void aClusterThatIsNotDurableIsNotFormed() {
        Seeker alone = empty(1, 1);
        alone.arrival.tick();
        alone.diskFailure = Optional.of("disk full");
        alone.arrival.tick();
        assertThat(alone.refusals).containsExactly("disk full");
        assertThat(alone.arrived).isEmpty();
    }

    @Test
    void aNodeThatCannotContinueSaysSoOnce() {
        Seeker first = empty(1, 2);
        empty(2, 3);
        run();
        assertThat(first.refusals).singleElement().asString().contains("give all nodes the same list");
        assertThat(first.arrived).isEmpty();
    }

    private Seeker restoring(int number, int listed, String source, Arrival.BackupReader reader) {
        Seeker seeker = empty(number, listed);
        seeker.arrival.restoreFrom(source, reader);
        var sink = new ByteSink(64);
        seeker.arrival.introduction().encode(sink);
        seeker.introduced = Introduction.decode(new ByteSource(sink.toByteArray()));
        return seeker;
    }

    private static Arrival.Backup backup(String source) {
        Newcomer old = FormationTest.introduction(9, 9, new Introduction.State.Settled(5))
                .newcomer();
        return new Arrival.Backup(
                source.length(),
                Founding.metadata(Founding.formed(
                        5, PARTITIONING, List.of(old), DEFAULT, node(9), List.of(Preset.FAST.table("t")))));
    }

    @Test
    void allFoundersOfARestoredClusterKeepTheSameSeed() {
        for (int number = 1; number <= 3; number++) restoring(number, 3, "s3://b/p", ArrivalTest::backup);
        run();

        Seed seed = seekers.getFirst().cluster().seed().orElseThrow();
        assertThat(seed.metadata().clusterId())
                .isEqualTo(seekers.getFirst().founding().clusterId());
        assertThat(seed.metadata().tables().byName()).containsOnlyKeys("default", "t");
        assertThat(seekers).allSatisfy(seeker -> {
            var sink = new ByteSink(64);
            seeker.kept.getLast().encode(sink);
            assertThat(Standing.decode(new ByteSource(sink.toByteArray()))
                            .cluster()
                            .orElseThrow()
                            .seed())
                    .contains(seed);
            assertThat(seed.partitionsOf(seeker.introduced.id())).hasSize(4);
        });
    }

    @Test
    void noClusterIsFormedUnlessAllNodesNameTheSameBackup() {
        empty(1, 2);
        restoring(2, 2, "s3://b/p", ArrivalTest::backup);
        run();

        assertThat(seekers)
                .allSatisfy(seeker ->
                        assertThat(seeker.refusals).singleElement().asString().contains("the same backup"));
    }

    @Test
    void noClusterIsFormedFromABackupThatCannotBeRead() {
        Seeker alone = restoring(1, 1, "s3://b/p", _ -> {
            throw new IllegalArgumentException("it is incomplete");
        });
        run();

        assertThat(alone.refusals).containsExactly("no cluster was formed from s3://b/p: it is incomplete");
        assertThat(alone.arrived).isEmpty();
    }

    @Test
    void aNodeThatNamesABackupJoinsARunningClusterWithoutIt() {
        settled.add(FormationTest.introduction(1, 1, new Introduction.State.Settled(77)));
        Seeker late = restoring(2, 2, "s3://b/p", _ -> {
            throw new AssertionError("the backup is read");
        });
        run();

        assertThat(late.cluster()).isEqualTo(new Standing.Belonging(77, Optional.empty(), List.of(node(1))));
    }
}
