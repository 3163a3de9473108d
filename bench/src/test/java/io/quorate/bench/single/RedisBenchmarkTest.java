package io.quorate.bench.single;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RedisBenchmarkTest {
    @Test
    void redisBenchmarksFiguresAreFoundAmongWarnings() {
        String csv = """
            WARNING: Could not fetch server CONFIG
            "test","rps","avg_latency_ms","min_latency_ms","p50_latency_ms","p95_latency_ms","p99_latency_ms"
            "GET","87412.59","0.384","0.144","0.367","0.519","0.663","3.559"
            """;
        assertThat(RedisBenchmark.figures(csv, "GET"))
                .contains(List.of(87412.59, 0.384, 0.144, 0.367, 0.519, 0.663, 3.559));
        assertThat(RedisBenchmark.figures(csv, "SET")).isEmpty();
        assertThat(RedisBenchmark.figures("Error from server: ERR", "SET")).isEmpty();
    }

    @Test
    void theFiguresOfACommandWithArgumentsAreRead() {
        String csv = "\"SETEX k 3600 x\",\"9.5\",\"1\",\"2\",\"3\",\"4\",\"5\",\"6\"";

        assertThat(RedisBenchmark.figures(csv, "SETEX")).contains(List.of(9.5, 1.0, 2.0, 3.0, 4.0, 5.0, 6.0));
        assertThat(RedisBenchmark.figures(csv, "SET")).isEmpty();
    }
}
