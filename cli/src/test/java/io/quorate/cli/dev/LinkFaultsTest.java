package io.quorate.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkFaultsTest {
    private final LinkFaults faults =
            new LinkFaults(List.of("n1", "n2", "n3"), node -> node.equals("n3") ? "us" : "eu");

    private static List<String> words(String line) {
        return List.of(line.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"n1 / n2 n3", "n1/n2 n3", "n1", "n2 n3", "'n3,n2 / n1'"})
    void aPartitionCutsBothWaysBetweenItsSidesAndNotWithinThem(String wanted) throws DevException {
        faults.partition(words(wanted));
        assertThat(faults.linesOf("n1").lines())
                .containsExactlyInAnyOrder("cut-to n2", "cut-from n2", "cut-to n3", "cut-from n3");
        assertThat(faults.linesOf("n2").lines()).containsExactlyInAnyOrder("cut-to n1", "cut-from n1");
    }

    @Test
    void theDistanceLiesBetweenRegionsAndAddsToSlowness() throws DevException {
        faults.distance(81);
        faults.slow(words("n1 to n3 5ms"));
        assertThat(faults.linesOf("n1").lines()).containsExactly("delay n3 46");
        assertThat(faults.linesOf("n3").lines()).containsExactly("delay n1 40", "delay n2 40");
    }

    @Test
    void aNodeOutsideAPartitionReachesAll() throws DevException {
        assertThat(faults.partition(words("n1 / n2"))).isEqualTo("partition: n1 / n2; n3 reaches all");
        assertThat(faults.linesOf("n3")).isEmpty();
    }

    @Test
    void aNewPartitionReplacesTheFormerOne() throws DevException {
        faults.partition(words("n1"));
        faults.partition(words("n2"));
        assertThat(faults.linesOf("n1").lines()).containsExactlyInAnyOrder("cut-to n2", "cut-from n2");
    }

    @Test
    void slownessAndLossAreOfBothWaysOrOfOne() throws DevException {
        assertThat(faults.slow(words("n2 50ms")))
                .isEqualTo("slow: between n2 and the others everything takes 50 ms more");
        assertThat(faults.drop(words("n1 to n3 20%"))).isEqualTo("drop: from n1 to n3 20% is lost");
        assertThat(faults.linesOf("n1").lines()).containsExactly("delay n2 50", "lose n3 0.2");
        assertThat(faults.linesOf("n2").lines()).containsExactly("delay n1 50", "delay n3 50");
        assertThat(faults.linesOf("n3").lines()).containsExactly("delay n2 50");
        faults.slow(words("n2 0ms"));
        assertThat(faults.linesOf("n2")).isEmpty();
    }

    @Test
    void totalLossIsSetAtBothEnds() throws DevException {
        faults.drop(words("n1 to n2 100%"));
        assertThat(faults.linesOf("n1")).contains("cut-to n2").doesNotContain("cut-from");
        assertThat(faults.linesOf("n2").lines()).containsExactly("cut-from n1");
    }

    @Test
    void aClockIsAheadOrBehindUntilItIsSetRight() throws DevException {
        assertThat(faults.clock(words("n1 10m"))).isEqualTo("clock: n1 is 10 min ahead");
        assertThat(faults.clock(words("n2 1500ms behind"))).isEqualTo("clock: n2 is 1.5 s behind");
        assertThat(faults.linesOf("n1").lines()).containsExactly("clock 600000");
        assertThat(faults.linesOf("n2").lines()).containsExactly("clock -1500");
        assertThat(faults.clock(words("n1 0s"))).isEqualTo("clock: n1 is right again");
        assertThat(faults.linesOf("n1")).isEmpty();
        assertThat(faults.isHealed()).isFalse();
        assertThatThrownBy(() -> faults.clock(words("n1 10 m")))
                .hasMessage("a node and a time are needed, such as n1 10m or n1 10m behind");
        assertThatThrownBy(() -> faults.clock(words("n1 25h"))).hasMessage("25h is too long (at most 24h)");
    }

    @Test
    void healingEndsAll() throws DevException {
        faults.partition(words("n1"));
        faults.slow(words("n2 1s"));
        faults.drop(words("n3 5%"));
        assertThat(faults.toString()).hasLineCount(3);
        faults.heal();
        assertThat(faults.isHealed()).isTrue();
        assertThat(faults.toString()).isEmpty();
        assertThat(faults.linesOf("n1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "partition, n1 / n4, 'no node n4 (there are n1, n2, n3)'",
        "partition, n1 / n1 n2, n1 is named twice",
        "partition, n1 /, a side of the partition is empty",
        "partition, n1 n2 n3, no node is left",
        "slow, n2, n1 50ms",
        "slow, n2 50, 50 is not a time",
        "slow, n2 2000s, at most 60s",
        "drop, n1 120%, 120% is not a share",
        "drop, n1 n2 20%, n1 to n2 20%",
        "drop, n1 to n1 20%, a node has no link to itself"
    })
    void invalidFaultsAreRefusedWithAReason(String command, String line, String why) {
        assertThatThrownBy(() -> {
                    switch (command) {
                        case "partition" -> faults.partition(words(line));
                        case "slow" -> faults.slow(words(line));
                        default -> faults.drop(words(line));
                    }
                })
                .isInstanceOf(DevException.class)
                .hasMessageContaining(why);
        assertThat(faults.isHealed()).isTrue();
    }
}
