package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@NullMarked
@ExtendWith(Nodes.Shared.class)
class ClusterBulkReadTest extends BulkReadContract {
    private final Nodes nodes;

    ClusterBulkReadTest(Nodes nodes) {
        this.nodes = nodes;
    }

    @Override
    QuorateClient client() {
        return nodes.client;
    }

    @Override
    ClientSettings otherNode() {
        return ClientSettings.of(nodes.address(2));
    }

    /// The same plan without its copies, so that the asked node has to answer or to forward.
    private static ReadPlan withoutCopies(ReadPlan plan) {
        return new ReadPlan(plan.splits().stream()
                .map(its -> new Split(
                        its.selection(),
                        its.partition(),
                        its.firstSlot(),
                        its.lastSlot(),
                        its.token(),
                        its.keyCountEstimate(),
                        List.of(),
                        its.level()))
                .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"n=1 partition=one", "ack=leader read=eventual", "replication=quorum conflict=crdt"})
    void everyPortOfEveryNodeShowsAllWritesThatWereAcknowledgedBeforeThePlan(String options) {
        String table = "t" + options.length();
        client().tables().create(table, options.split(" ")).orThrow();
        List<String> rows = new ArrayList<>(fill(table + ":", 100));
        write(hash(table + ":large", 600), Request.of("SET", table + ":text", "a"), Request.of("DEL", table + ":0"));
        write(Request.of("SADD", table + ":set", "a"));
        rows.removeFirst();
        rows.addAll(List.of(hashText(table + ":large", 600), table + ":text a", table + ":set set"));

        ReadPlan plan = withoutCopies(client().plan(Selection.table(table), 1));
        for (int node = 0; node < 3; node++) {
            try (var one = QuorateClient.connect(nodes.address(node))) {
                assertThat(read(one, plan, SMALL_PAGES)).containsExactlyInAnyOrderElementsOf(rows);
            }
        }
        try (var direct = QuorateClient.connect("127.0.0.1:" + nodes.cluster.directPort(1))) {
            long count = withoutCopies(direct.plan(Selection.table(table), 1)).splits().stream()
                    .mapToLong(split -> direct.count(split, ReadOptions.ALL).total())
                    .sum();
            assertThat(count).isEqualTo(rows.size());
        }
        // Any copy may answer, and may lack writes.
        ReadPlan eventual = client().planEventual(Selection.table(table).matching("*:1?"), 1);
        assertThat(eventual.splits())
                .isNotEmpty()
                .allMatch(split -> split.copies().isEmpty());
        assertThat(read(client(), eventual, SMALL_PAGES)).isSubsetOf(rows);
        assertThat(count(Selection.table(table), ReadOptions.ALL.where("parity", "1"), RowCounts::hashes))
                .isEqualTo(50);
        client().tables().dropWithKeys(table).orThrow();
        assertThatThrownBy(() -> read(client(), plan, SMALL_PAGES)).hasMessageContaining("dropped or altered");
    }

    @Test
    void stringsOfATableWithoutLeadersAreRead() {
        client().tables().create("lww", "replication=quorum", "conflict=lww").orThrow();
        Nodes.write(
                client(),
                IntStream.range(0, 600)
                        .mapToObj(i -> Request.of("SET", "lww:{a}" + i, i))
                        .toList());
        write(Request.of("DEL", "lww:{a}7"));

        assertThat(read(Selection.keys("lww:{a}*"), ReadOptions.ALL))
                .hasSize(599)
                .doesNotHaveDuplicates()
                .contains("lww:{a}8 8");
        client().tables().dropWithKeys("lww").orThrow();
    }

    @Test
    void aTableThatMovesAfterThePlanIsAnErrorAndNotAnEmptyTable() {
        client().tables().create("moving").orThrow();
        ReadPlan plan = client().plan(Selection.table("moving"), 1);
        client().tables().alter("moving", "n=1", "partition=one").orThrow();
        fill("moving:", 5);

        assertThatThrownBy(() -> read(client(), plan, SMALL_PAGES)).hasMessageContaining("table 'moving' was dropped");
        assertThat(read(Selection.table("moving"), SMALL_PAGES)).hasSize(5);
        client().tables().dropWithKeys("moving").orThrow();
    }

    @Test
    void aReadGoesOnAtAnotherCopyWhenItsNodeStopsAndANodeThatWasDownShowsWhatItMissed() throws Exception {
        List<String> rows = new ArrayList<>(fill("{on}a", 100));
        Split split = client().plan(Selection.keys("{on}*"), 1).splits().getFirst();
        assertThat(split.copies()).hasSize(3);
        String asked =
                Plans.addresses(split, ClientSettings.of(nodes.address(0))).getFirst();
        int node = IntStream.range(0, 3)
                .filter(i -> nodes.address(i).equals(asked))
                .findFirst()
                .orElseThrow();

        List<String> found = new ArrayList<>();
        try (SplitReader reader = client().open(split, SMALL_PAGES)) {
            found.add(text(reader.next()));
            nodes.cluster.stop(node);
            reader.forEachRemaining(row -> found.add(text(row)));
        }
        assertThat(found).containsExactlyInAnyOrderElementsOf(rows);

        rows.addAll(fill("{on}b", 100));
        ReadPlan plan = withoutCopies(client().plan(Selection.keys("{on}*"), 1));
        nodes.cluster.start(node);
        try (var back = QuorateClient.connect(asked)) {
            assertThat(read(back, plan, ReadOptions.ALL)).containsExactlyInAnyOrderElementsOf(rows);
        }
    }
}
