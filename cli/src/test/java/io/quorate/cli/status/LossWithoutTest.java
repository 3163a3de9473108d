package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LossWithoutTest {
    private static ClusterReport cluster(String... names) {
        List<ClusterReport.Member> members = Stream.of(names)
                .map(name -> new ClusterReport.Member(
                        name,
                        name,
                        "default",
                        "member",
                        1,
                        "fit",
                        "127.0.0.1:1",
                        Optional.empty(),
                        Optional.empty(),
                        "heard",
                        Duration.ZERO,
                        0,
                        List.of()))
                .toList();
        List<String> replicas = Stream.of(names).limit(3).toList();
        var partition = new ClusterReport.Partition(
                "p0",
                0,
                16_384,
                1,
                Optional.of(names[0]),
                replicas,
                Optional.empty(),
                List.of(),
                true,
                true,
                new TreeMap<>());
        return new ClusterReport(
                "c",
                names[0],
                1,
                Optional.empty(),
                Optional.of(names[0]),
                true,
                List.of(),
                members,
                List.of(partition),
                0);
    }

    @Test
    void threeNodesSurviveOneFailureAndTwoNone() {
        assertThat(cluster("n1", "n2", "n3").lossWithout("n3"))
                .contains("data has 2 replicas instead of 3, and survives the loss of 0 nodes instead of 1");
    }

    @Test
    void aFourthNodeIsSpared() {
        assertThat(cluster("n1", "n2", "n3", "n4").lossWithout("n4")).isEmpty();
        assertThat(cluster("n1", "n2", "n3").lossWithout("n9")).isEmpty();
    }
}
