package io.quorate.core.shard.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.table.UseReport;
import io.quorate.core.table.WatchedPrefix;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SampledRequestsTest {
    private static final NodeId SELF = new NodeId(1);

    private final SampledRequests sample = new SampledRequests(1_000_000_000);
    private final SplittableRandom random = new SplittableRandom(1);
    private int cost = 1;
    private boolean isOrdered;
    private Optional<NodeId> origin = Optional.empty();

    private void add(int count, int weight, IntFunction<String> names) {
        for (int i = 0; i < count; i++)
            sample.add(
                    new SampledRequests.Entry(1, 7, List.of(names.apply(i).split(" ", -1)), cost, isOrdered, origin),
                    weight);
    }

    private List<String> groups(String... gathered) {
        return sample.groups(_ -> PrefixSet.NONE.with(List.of(gathered), GatherMode.AUTO)).stream()
                .map(group -> String.join(" ", group.prefixes()))
                .toList();
    }

    @Test
    void eachApplicationGetsTheBeginningsOfItsKeys() {
        add(40, 1, i -> "bull:mail:wait bull:mail:events bull:mail:" + i);
        add(30, 1, i -> "post:" + (100 + i) + " timeline");
        add(20, 1, _ -> "unacked unacked_index");
        add(10, 1, _ -> "queues queue:default");
        assertThat(groups()).containsExactly("bull:mail:", "post: timeline", "unacked", "queue:default queues");
        assertThat(groups("bull", "post:", "q")).containsExactly("post: timeline", "unacked");
    }

    @Test
    void randomKeysAndReadsFormNoGroup() {
        add(
                250,
                100,
                _ -> random.ints(20, 0, 100_000)
                        .distinct()
                        .mapToObj(i -> "key:" + i)
                        .collect(Collectors.joining(" ")));
        cost = 0;
        add(100, 1, _ -> "a b");
        assertThat(groups()).isEmpty();
    }

    @Test
    void keysWithoutACommonBeginningGiveTheEmptyPrefix() {
        add(100, 1, _ -> "index " + Long.toUnsignedString(random.nextLong(), 36).replaceAll("[0-9]", ""));
        assertThat(groups()).containsExactly(" index");
    }

    @Test
    void aRequestCountsOnceForAPrefix() {
        add(10, 2, i -> "q:" + i + " q:all");
        add(5, 100, i -> "q:" + i);
        add(5, 100, i -> "r" + i);
        assertThat(sample.figures(new WatchedPrefix(1, "q:", WatchedPrefix.Objection.NONE), 3))
                .isEqualTo(new UseReport.Figures(20, 500, 3));
    }

    @Test
    void orderedPipelinesNeedManyThreadsAndAHotKeyIsNotDivisible() {
        isOrdered = true;
        add(100, 1, i -> "k" + i);
        assertThat(sample.divisible(3, _ -> PrefixSet.NONE)).isEmpty();
        assertThat(sample.divisible(12, _ -> PrefixSet.NONE)).containsExactly(1);
        add(150, 1, _ -> "hot");
        assertThat(sample.divisible(12, _ -> PrefixSet.NONE)).isEmpty();
    }

    @Test
    void aPartitionHasClientsAtOneNodeOnlyIfNearlyAllAreThere() {
        add(10, 1, _ -> "k");
        assertThat(sample.clients(SELF)).containsEntry(7, SELF);
        origin = Optional.of(new NodeId(2));
        add(20, 1, _ -> "k");
        assertThat(sample.clients(SELF)).isEmpty();
        add(30, 1, _ -> "k");
        assertThat(sample.clients(SELF)).containsEntry(7, origin.orElseThrow());
    }

    @Test
    void slowTransactionsCountMore() {
        cost = 20;
        add(8, 1, _ -> "a b");
        assertThat(sample.groups(_ -> PrefixSet.NONE)).containsExactly(new UseReport.Group(1, List.of("a", "b"), 120));
    }

    @Test
    void onlyFixedNeighboursOfAPipelineAreUsedTogether() {
        List<SampledRequests.Entry> pairs = IntStream.range(0, 250)
                .mapToObj(i -> i % 5 == 0
                        ? List.of("queues", "queue:" + i % 2)
                        : List.of("k" + random.nextInt(4), "k" + random.nextInt(4)))
                .map(names -> new SampledRequests.Entry(1, -1, names, 1, true, origin))
                .toList();
        assertThat(pairs)
                .filteredOn(SampledRequests.fixedPairs(pairs))
                .hasSize(50)
                .allMatch(pair -> pair.names().contains("queues"));
    }
}
