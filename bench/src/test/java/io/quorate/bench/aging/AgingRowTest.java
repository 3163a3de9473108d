package io.quorate.bench.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgingRowTest {
    @ParameterizedTest
    @CsvSource({
        "a queue, 1500, 1000, true",
        "a queue, 1510, 1000, false",
        "top-500 list, 10000, 10000, true",
        "top-500 list, 9000, 9999, false",
        "top-500 list, 20000, 12000, false"
    })
    void aRowMeetsItsAimByRatioAndTheTopListByRateToo(String name, double fresh, double aged, boolean isMet) {
        var row = new AgingRow(name, new AgingRow.Total(fresh, 1), new AgingRow.Total(aged, 1));
        assertThat(row.meetsAim()).isEqualTo(isMet);
        assertThat(row.cells().getLast()).endsWith(isMet ? "met" : "MISSED");
    }

    private static AgingOptions options(long changes, String... only) {
        return new AgingOptions(
                "quorate",
                1,
                changes,
                1_000,
                OptionalInt.empty(),
                List.of(only),
                OptionalInt.empty(),
                false,
                Path.of("."));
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
