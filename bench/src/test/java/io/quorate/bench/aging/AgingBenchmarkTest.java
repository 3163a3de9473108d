package io.quorate.bench.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.bench.CapturedRunner;
import io.quorate.bench.figures.Sample;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgingBenchmarkTest {
    @ParameterizedTest
    @CsvSource({
        "a queue, 1000, 1500, true",
        "a queue, 1000, 1510, false",
        "top-500 list, 100, 100, true",
        "top-500 list, 111, 100.1, false",
        "top-500 list, 50, 83, false"
    })
    void aRowMeetsItsAimByRatioAndTheTopListByRateToo(String name, double fresh, double aged, boolean isMet)
            throws Exception {
        var run = new CapturedRunner(Path.of("."));
        AgingBenchmark.judge(run.runner, name, Sample.of(aged), Sample.of(fresh));

        assertThat(run.finish()).isEqualTo(isMet);
        assertThat(run.report().contains("MISSED")).isEqualTo(!isMet);
    }

    private static AgingOptions options(long changes, String... only) {
        return new AgingOptions(1, changes, 1_000, OptionalInt.empty(), List.of(only), OptionalInt.empty());
    }

    @Test
    void fewerWorkloadsWarmUpTheNodesNoLess() {
        assertThat(options(3_000, "top").warmUpChangesOfEach()).isEqualTo(1_000_000);
        assertThat(options(3_000, "ZPOP").warmUpChangesOfEach()).isEqualTo(500_000);
    }

    @Test
    void optionsChooseWorkloadsAndRefuseWhatCannotBeMeasured() {
        assertThat(options(3_000, "TOP").workloads()).extracting(Churn::name).containsExactly(Churn.TOP_500);
        assertThatIllegalArgumentException().isThrownBy(() -> options(999)).withMessageContaining("at least 1000");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options(3_000, "graph"))
                .withMessageContaining(Churn.TOP_500);
    }
}
