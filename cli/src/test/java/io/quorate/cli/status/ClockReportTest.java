package io.quorate.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClockReportTest {
    private static List<@Nullable Object> offset(String to, long micros, @Nullable Long ppm) {
        List<@Nullable Object> fields = new ArrayList<>();
        fields.addAll(List.of("from", "n1", "to", to, "offset-us", micros, "error-us", 250L, "drift-ppm"));
        fields.add(ppm);
        fields.add("drift-error-ppm");
        fields.add(ppm == null ? null : Long.valueOf(2));
        return fields;
    }

    @Test
    void eachPairHasALineAndTheFindingsFollow() {
        var offsets = List.of(offset("n2", -600_000_012, null), offset("n3", 40, 197L));

        assertThat(ClockReport.of(List.of("findings", List.of("One.", "Two."), "offsets", offsets))
                        .lines())
                .containsExactly(
                        "from  to  offset, ms   error, ms  drift, ppm     s a day",
                        "n1    n2  -600000.012  0.250      not known yet",
                        "n1    n3  +0.040       0.250      +197 +/- 2     +17.0",
                        "One.",
                        "Two.");
    }

    @Test
    void withoutOffsetsThereIsNoTable() {
        assertThat(ClockReport.of(List.of("findings", List.of("Alone."), "offsets", List.of())))
                .isEqualTo("Alone.");
    }
}
