package io.quorate.core.control.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.FormerLevels;
import io.quorate.core.control.metadata.LayoutPolicy;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Samples;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.Preset;
import io.quorate.core.table.Spreading;
import io.quorate.core.table.UseReport;
import io.quorate.core.table.WatchedPrefix;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutPlannerTest {
    private static final int HOUR = 720;
    private static final LayoutPolicy SPREAD = LayoutPolicy.SPREAD.with(GatherMode.AUTO);

    private final LayoutPlanner planner = new LayoutPlanner(Rules.ALL);
    private Metadata metadata = cluster(3, LayoutPolicy.USUAL);
    private List<UseReport.Group> groups = List.of(new UseReport.Group(1, List.of("post:", "timeline"), 50));
    private UseReport.Figures figures = new UseReport.Figures(50, 50, 1_000);
    private UseReport.Work leader = new UseReport.Work(10, 100);
    private UseReport.Work other = leader;
    private long keyCount = 1_000_000;

    private static Metadata cluster(int nodeCount, LayoutPolicy policy) {
        List<Newcomer> founders = IntStream.rangeClosed(1, nodeCount)
                .mapToObj(Samples::newcomer)
                .map(its -> new Newcomer(its.process(), its.description().at(FormerLevels.GATHERING)))
                .toList();
        return Founding.metadata(Founding.formed(7, new Partitioning(2), founders, Preset.STRONG.table("default"))
                .beginningWith(policy));
    }

    private Spans spans() {
        return metadata.placements().byId().firstEntry().getValue().spans();
    }

    private Set<String> prefixes() {
        return spans().gathered().next().origins().keySet();
    }

    private void pass(int rounds) {
        for (int round = 0; round < rounds; round++) {
            Map<Integer, LoadReport.Led> led = new TreeMap<>();
            metadata.placements()
                    .forEach((id, _) -> led.put(
                            id.code(), new LoadReport.Led(id.code(), 1, keyCount, 20 * keyCount, 5_000, false)));
            List<WatchedPrefix> watched = planner.watched();
            List<UseReport> uses = List.of(
                    new UseReport(
                            leader, groups, Collections.nCopies(watched.size(), figures), List.of(1), new TreeMap<>()),
                    new UseReport(other, List.of(), List.of(), List.of(), new TreeMap<>()));
            planner.next(metadata, new LayoutPlanner.Round(watched, uses, led)).forEach(this::apply);
        }
    }

    private void apply(Change change) {
        metadata = Samples.apply(metadata, change);
    }

    private void finishGathering() {
        var common = new PartitionId(1, spans().shares().size());
        apply(new Change.PartitionAdded(common, Samples.replicas(1, 2, 3), List.of()));
        for (Spans.Owner owner : spans().owners()) {
            apply(new Change.SpanMoved(new Move(
                    1,
                    Move.End.of(metadata, new PartitionId(1, owner.number())).orElseThrow(),
                    Move.End.of(metadata, common).orElseThrow(),
                    owner.span(),
                    Move.GATHERING,
                    metadata.tables().index(),
                    0)));
        }
    }

    @Test
    void aWholeTableGathersOnlyBeforeItsFirstSplit() {
        pass(20);
        assertThat(prefixes()).isEmpty();
        keyCount = 5_000_000;
        pass(20);
        assertThat(prefixes()).containsExactly("post:", "timeline");
        assertThat(spans().spreading()).isEqualTo(Spreading.WHOLE);
        finishGathering();
        pass(1);
        assertThat(spans().spreading()).isEqualTo(Spreading.BY_SIZE);
    }

    @Test
    void aQueueThatStallsAtTheFirstSplitIsGatheredAllTheSame() {
        pass(1);
        groups = List.of();
        figures = UseReport.Figures.NONE;
        pass(HOUR / 2);
        keyCount = 5_000_000;
        pass(2);
        assertThat(prefixes()).containsExactly("post:", "timeline");
        assertThat(spans().spreading()).isEqualTo(Spreading.WHOLE);
    }

    @Test
    void theLeaderOfGatheredKeysFollowsItsClientsOnlyBetweenChanges() {
        metadata = cluster(3, SPREAD);
        pass(2);
        finishGathering();
        var common = new PartitionId(1, spans().common());
        NodeId follower = Ring.of(metadata)
                .replicas(metadata.placements().byId().firstEntry().getValue(), common.number())
                .getLast();
        Map<PartitionId, Balancer.Load> loads = new TreeMap<>();
        metadata.placements().forEach((id, _) -> loads.put(id, new Balancer.Load(0, 0)));
        loads.put(common, new Balancer.Load(0, 5_000, Optional.of(follower)));
        Metadata steady = metadata;
        apply(new Change.Gathered(1, 1, spans().gathered().next().with(List.of("bull:"), GatherMode.AUTO)));

        var balancer = new Balancer(Rules.ALL);
        for (int round = 0; round < 5; round++)
            assertThat(balancer.next(metadata, loads)).isEmpty();
        assertThat(balancer.next(steady, loads)).containsExactly(new Change.Pinned(common, List.of(follower)));
    }

    @Test
    void furtherNodesTakeDataEarlier() {
        metadata = cluster(5, LayoutPolicy.USUAL.with(GatherMode.MANUAL));
        pass(3);
        assertThat(spans().spreading()).isEqualTo(Spreading.FOR_NODES);
        assertThat(prefixes()).isEmpty();
    }

    @Test
    void aBusyThreadSpreadsATableOnlyIfThatLastsAndACoreIsFree() {
        groups = List.of();
        leader = new UseReport.Work(95, 10);
        other = new UseReport.Work(20, 10);
        pass(20);
        other = new UseReport.Work(20, 200);
        pass(3);
        assertThat(spans().spreading()).isEqualTo(Spreading.WHOLE);
        pass(1);
        assertThat(spans().spreading()).isEqualTo(Spreading.BY_LOAD);
    }

    @ParameterizedTest
    @CsvSource({"'', 0, 0, EMPTY", "post:, 0, 2000000000, LARGE", "post:, 1000, 0, RARE"})
    void aDeclinedGroupHasItsReason(String prefix, long singleRate, long bytes, WatchedPrefix.Objection why) {
        metadata = cluster(3, SPREAD);
        groups = List.of(new UseReport.Group(1, List.of(prefix, "timeline"), 50));
        figures = new UseReport.Figures(50, singleRate, bytes);
        pass(10);
        assertThat(prefixes()).isEmpty();
        assertThat(planner.watched()).contains(new WatchedPrefix(1, prefix, why));
    }

    @Test
    void onlyAnHourOfOtherUseReleasesAnAutomaticPrefix() {
        metadata = cluster(3, SPREAD);
        pass(2);
        finishGathering();
        apply(new Change.Gathered(1, 1, spans().gathered().next().with(List.of("timeline"), GatherMode.MANUAL)));
        groups = List.of();
        figures = UseReport.Figures.NONE;
        pass(2 * HOUR);
        figures = new UseReport.Figures(1, 100, 0);
        pass(HOUR - 1);
        assertThat(prefixes()).containsExactly("post:", "timeline");
        pass(1);
        assertThat(prefixes()).containsExactly("timeline");
    }
}
