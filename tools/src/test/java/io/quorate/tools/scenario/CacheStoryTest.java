package io.quorate.tools.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.core.command.Reply;
import io.quorate.sim.workload.Replies;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tables with `max-bytes` in a simulated cluster of three nodes.
class CacheStoryTest {
    private static final long SECOND = 1_000_000_000;
    private static final int BOUND = 64 << 10;
    private static final String VALUE = "v".repeat(200);

    /// The size of a key of [#key] with its value.
    private static final int BYTES = 207;

    private final Stage stage = new Stage(1, 3);

    private static String key(int number) {
        return "t:" + (10_000 + number);
    }

    private List<Reply> forEach(int node, int from, int to, IntFunction<String> request) {
        return stage.ask(node, IntStream.range(from, to).mapToObj(request).toArray(String[]::new))
                .replies();
    }

    private void fill(int node, int from, int to, String options) {
        assertThat(forEach(node, from, to, i -> "SET " + key(i) + " " + VALUE + options))
                .containsOnly(Reply.OK);
    }

    private long countOf(int node, int from, int to) {
        stage.pass(SECOND);
        return forEach(node, from, to, i -> "EXISTS " + key(i)).stream()
                .mapToLong(Replies::number)
                .sum();
    }

    @Test
    void theBoundHoldsThroughAFailoverAndNoOtherKeyIsEvicted() {
        stage.create("evict=lru max-bytes=" + BOUND);
        forEach(1, 0, 50, i -> "SET kept:" + i + " " + VALUE);
        long token = stage.insist(1, "LOCK t:lock 1000000").number();
        fill(1, 0, 250, "");
        assertThat(countOf(1, 0, 250)).as("below the bound").isEqualTo(250);
        fill(1, 250, 700, "");
        assertThat(countOf(2, 0, 700) * BYTES).isCloseTo(BOUND, withinPercentage(10));

        stage.crash(3);
        stage.pass(5 * SECOND);
        fill(2, 700, 1_000, "");
        stage.start(3);
        stage.pass(5 * SECOND);
        assertThat(countOf(3, 0, 1_000) * BYTES).isCloseTo(BOUND, withinPercentage(10));
        assertThat(forEach(3, 0, 50, i -> "EXISTS kept:" + i)).containsOnly(Reply.ONE);
        assertThat(stage.insist(3, "UNLOCK t:lock " + token).number()).isOne();
    }

    /// All reads go to the copies of one node, which leads a third of the keys.
    @ParameterizedTest
    @ValueSource(strings = {"lru", "lfu"})
    void eventualReadsOnFollowersKeepTheirKeys(String policy) {
        stage.create("AS cache evict=" + policy + " max-bytes=" + BOUND);
        fill(1, 0, 40, "");
        for (int from = 40; from < 800; from += 40) {
            forEach(1, 0, 40, i -> "GET " + key(i));
            stage.pass(SECOND / 5);
            fill(1, from, from + 40, "");
        }
        assertThat(countOf(1, 0, 40)).isEqualTo(40);
        assertThat(countOf(1, 0, 800) * BYTES).isCloseTo(BOUND, withinPercentage(10));
    }

    @Test
    void onlyKeysWithATimeToLiveMakeRoomAndThenWritesAreRefused() {
        stage.create("evict=ttl max-bytes=" + BOUND);
        fill(1, 0, 100, " EX 1000");
        fill(1, 100, 200, " EX 9000");
        fill(1, 200, 360, "");
        assertThat(countOf(1, 0, 100)).isLessThan(70);
        assertThat(countOf(1, 100, 360)).isEqualTo(260);
        forEach(1, 360, 600, i -> "SET " + key(i) + " " + VALUE);
        assertThat(countOf(1, 200, 360)).isEqualTo(160);
        assertThat(stage.ask(2, "SET t:more 1").toString()).contains("OOM");
    }

    @Test
    void aQuotaRefusesWhatAddsDataAlsoAfterAFailoverUntilThereIsRoom() {
        stage.create("max-bytes=" + BOUND);
        long doneCount = forEach(1, 0, 500, i -> "SET " + key(i) + " " + VALUE).stream()
                .filter(Reply.OK::equals)
                .count();
        assertThat(countOf(1, 0, 500)).isEqualTo(doneCount);
        assertThat(doneCount * BYTES).isCloseTo(BOUND, withinPercentage(10));

        stage.crash(3);
        stage.pass(5 * SECOND);
        assertThat(stage.ask(2, "MSET t:a 1 other 1").toString()).contains("OOM", "max-bytes");
        assertThat(stage.insist(2, "EXISTS other").number()).isZero();
        assertThat(stage.insist(2, "SET other 1").isDone()).isTrue();
        forEach(1, 0, 100, i -> "DEL " + key(i));
        stage.pass(SECOND);
        assertThat(stage.ask(2, "MSET t:a 1 other 1").reply()).isEqualTo(Reply.OK);
    }
}
