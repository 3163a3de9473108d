package io.quorate.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.metadata.LibraryList;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.node.admin.LibraryRequests;
import io.quorate.core.node.admin.LibraryRequests.Outcome;
import io.quorate.core.node.admin.LibraryRequests.Plan;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// The libraries of a cluster of complete nodes, through crashes, cuts and upgrades.
@Isolated("three nodes with large libraries need most of the heap")
class LibrariesStoryTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Outcome DONE = new Outcome.Done();

    private static NodeCluster cluster() {
        var cluster = new NodeCluster(3, 1);
        cluster.runUntil(NodeCluster::isServing, LONG);
        return cluster;
    }

    /// Adds a library, which must be new: no change is planned again once it is made.
    private static LibraryRequests.Edit adding(String name) {
        return adding(name, new byte[] {1});
    }

    private static LibraryRequests.Edit adding(String name, byte[] source) {
        return list -> {
            SortedMap<String, byte[]> sources = new TreeMap<>();
            list.byName().forEach((its, code) -> sources.put(its, code.bytes()));
            assertThat(sources.put(name, source)).isNull();
            return new Plan(list.version() + 1, sources);
        };
    }

    private static Outcome change(NodeCluster cluster, int node, LibraryRequests.Edit edit) {
        List<Outcome> outcomes = new ArrayList<>();
        cluster.node(node).libraries().ask(edit, outcomes::add);
        cluster.runUntil(_ -> !outcomes.isEmpty(), LONG);
        return outcomes.getFirst();
    }

    private static Set<String> names(NodeCluster cluster, int node) {
        return cluster.metadata(node).libraries().byName().keySet();
    }

    @Test
    void theMinorityRefusesAndTheMajorityGoesOnWhicheverNodeIsCutOff() {
        for (int alone = 1; alone <= 3; alone++) {
            NodeCluster cluster = cluster();
            int other = 1 + alone % 3;
            cluster.cut(alone, other);
            cluster.cut(alone, 1 + other % 3);
            assertThat(change(cluster, alone, adding("a"))).isInstanceOf(Outcome.Refused.class);
            assertThat(change(cluster, other, adding("b"))).isEqualTo(DONE);
            cluster.heal();
            cluster.run(Duration.ofSeconds(5));
            for (int node = 1; node <= 3; node++)
                assertThat(names(cluster, node)).containsExactly("b");
        }
    }

    @Test
    void changesAtAllNodesAtOnceAllTakeEffectAndAreKnownEverywhereAtTheirReplies() {
        NodeCluster cluster = cluster();
        List<String> done = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            String name = "l" + i;
            cluster.node(1 + i % 3).libraries().ask(adding(name), outcome -> {
                assertThat(outcome).isEqualTo(DONE);
                for (int node = 1; node <= 3; node++)
                    assertThat(names(cluster, node)).contains(name);
                done.add(name);
            });
        }
        cluster.runUntil(_ -> done.size() == 30, Duration.ofSeconds(2));
        assertThat(names(cluster, 1)).containsExactlyInAnyOrderElementsOf(done);
    }

    /// A source that is too large for one entry.
    private static byte[] large(long seed) {
        byte[] source = new byte[17 << 20];
        new SplittableRandom(seed).nextBytes(source);
        return source;
    }

    private static int pieceCount(NodeCluster cluster, int node) {
        return cluster.metadata(node).libraries().upload().pieces().size();
    }

    @Test
    void largeChangesAtTwoNodesAtOnceBothArriveWhole() {
        NodeCluster cluster = cluster();
        List<Outcome> outcomes = new ArrayList<>();
        cluster.node(1).libraries().ask(adding("a", large(1)), outcomes::add);
        cluster.node(2).libraries().ask(adding("b", large(2)), outcomes::add);
        cluster.runUntil(_ -> outcomes.size() == 2, LONG);
        assertThat(outcomes).containsOnly(DONE);
        assertThat(cluster.metadata(3).libraries().byName().values())
                .containsExactly(new LibraryList.Code(large(1)), new LibraryList.Code(large(2)));
        assertThat(pieceCount(cluster, 3)).isZero();
    }

    @Test
    void thePiecesOfACrashedNodeChangeNothingAndBlockNoOtherChange() {
        NodeCluster cluster = cluster();
        cluster.node(1).libraries().ask(adding("lost", large(1)), _ -> {});
        for (int left = 5_000; left > 0 && pieceCount(cluster, 1) == 0; left--) cluster.run(Duration.ofMillis(1));
        cluster.crash(1);
        cluster.run(Duration.ofSeconds(5));
        assertThat(pieceCount(cluster, 2)).isPositive();
        assertThat(cluster.metadata(2).libraries().isUsed()).isFalse();
        var sink = new ByteSink(64);
        cluster.metadata(2).encode(sink);
        assertThat(Metadata.decode(new ByteSource(sink.toByteArray()))).isEqualTo(cluster.metadata(2));

        assertThat(change(cluster, 2, adding("b", large(2)))).isEqualTo(DONE);
        cluster.restart(1);
        cluster.runUntil(it -> !names(it, 1).isEmpty(), LONG);
        assertThat(cluster.metadata(1).libraries().byName().values()).containsExactly(new LibraryList.Code(large(2)));
    }

    @Test
    @Tag("slow")
    void throughCrashesAndCutsEachChangeIsMadeAsItsReplySays() {
        int doneCount = 0;
        for (long seed = 1; seed <= 4; seed++) doneCount += storm(seed);
        assertThat(doneCount).isGreaterThan(60);
    }

    /// @return number of changes that were acknowledged
    private static int storm(long seed) {
        var random = new SplittableRandom(seed);
        NodeCluster cluster = cluster();
        List<String> done = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (int step = 0; step < 120; step++) {
            int node = 1 + random.nextInt(3);
            String name = "l" + step;
            switch (random.nextInt(16)) {
                case 0 -> cluster.restart(node);
                case 1, 2 -> cluster.cut(node, 1 + node % 3);
                case 3 -> cluster.heal();
                default ->
                    cluster.node(node).libraries().ask(adding(name), outcome -> {
                        if (outcome instanceof Outcome.Done) done.add(name);
                        if (outcome instanceof Outcome.Refused) refused.add(name);
                    });
            }
            cluster.run(Duration.ofMillis(random.nextBoolean() ? random.nextInt(4) : random.nextInt(1_500)));
        }
        cluster.heal();
        for (int node = 1; node <= 3; node++) cluster.restart(node);
        cluster.join(4);
        cluster.run(Duration.ofSeconds(20));
        for (int node = 1; node <= 4; node++) {
            assertThat(names(cluster, node))
                    .as("seed %d", seed)
                    .containsAll(done)
                    .noneMatch(refused::contains);
        }
        return done.size();
    }
}
