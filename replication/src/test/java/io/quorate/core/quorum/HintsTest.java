package io.quorate.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.LeaderlessFigures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HintsTest {
    private static final NodeId THREE = new NodeId(3);
    private static final QuorumConfig DROPPED_AFTER_A_MINUTE = new QuorumConfig(
            Duration.ofSeconds(3),
            Duration.ofMillis(500),
            Duration.ofMillis(20),
            Duration.ofSeconds(10),
            Duration.ofMinutes(1),
            Duration.ofMinutes(1),
            Duration.ofMillis(500));

    private static RowKey row(int number) {
        return CellRow.of(("k" + number).getBytes(StandardCharsets.UTF_8), 0, new byte[0]);
    }

    /// Writes the rows with numbers from `first` in one write.
    private static void write(Replicas.Member at, int first, int count) {
        at.replica.write(
                cells -> {
                    for (int i = first; i < first + count; i++) at.edits.set(cells, row(i), new byte[] {1}, 0);
                    return true;
                },
                2,
                new Answer<>() {
                    @Override
                    public void done(Boolean result, SortedSet<NodeId> replicas) {
                        // The hints count.
                    }

                    @Override
                    public void uncertain(String why) {
                        throw new AssertionError(why);
                    }

                    @Override
                    public void refused(String why) {
                        throw new AssertionError(why);
                    }
                });
    }

    private static int stored(Replicas.Member at) {
        return at.copy.hints.getOrDefault(THREE, new TreeMap<>()).size();
    }

    private static Map<NodeId, Long> shown(Replicas.Member at) {
        var figures = new LeaderlessFigures();
        at.replica.measured(figures);
        return figures.hints();
    }

    @Test
    void oldHintsAreDroppedWhileTheNodeIsDown() {
        var replicas = new Replicas(3, 2, DROPPED_AFTER_A_MINUTE);
        Replicas.Member first = replicas.member(1);
        replicas.cutOff(3);
        write(first, 0, 10);
        replicas.pass(40_000);
        write(first, 10, 5);
        replicas.pass(11_000);
        assertThat(stored(first)).isEqualTo(15);
        assertThat(shown(first)).containsExactly(Map.entry(THREE, 15L));
        replicas.pass(20_000);
        assertThat(stored(first)).isEqualTo(5);
        assertThat(shown(first)).containsExactly(Map.entry(THREE, 5L));
        replicas.pass(50_000);
        assertThat(stored(first)).isZero();
        assertThat(shown(first)).isEmpty();
    }

    @Test
    void aNodeHasABoundedNumberOfHints() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        Replicas.Member first = replicas.member(1);
        replicas.cutOff(3);
        for (int i = 0; i < 12; i++) write(first, i * 1_000, 1_000);
        replicas.pass(1_000);
        assertThat(stored(first)).isEqualTo(10_000);
        replicas.heal();
        replicas.pass(60_000);
        assertThat(replicas.member(3).copy.rows)
                .as("a comparison finds the others")
                .hasSize(12_000);
        assertThat(stored(first)).isZero();
        assertThat(shown(first)).isEmpty();
    }

    @Test
    void aRowThatIsWrittenAgainLeavesRoomForOthers() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        Replicas.Member first = replicas.member(1);
        replicas.cutOff(3);
        for (int i = 0; i < 12; i++) write(first, 0, 1_000);
        replicas.pass(30_000);
        assertThat(shown(first)).containsExactly(Map.entry(THREE, 1_000L));
        write(first, 1_000, 1_000);
        assertThat(stored(first)).isEqualTo(2_000);
    }

    @Test
    void hintsOfANodeThatHasLeftAreDropped() {
        var replicas = new Replicas(3, 2, QuorumConfig.DEFAULT);
        Replicas.Member first = replicas.member(1);
        replicas.cutOff(3);
        write(first, 0, 3_000);
        replicas.pass(1_000);
        assertThat(stored(first)).isEqualTo(3_000);
        List<NodeId> left = List.of(new NodeId(1), new NodeId(2));
        for (int i = 1; i <= 2; i++) replicas.member(i).replica.seats(new Seats(2, left, List.of()));
        assertThat(shown(first)).isEmpty();
        replicas.pass(11_000);
        assertThat(stored(first)).isZero();
    }
}
