package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.figures.Options;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterRowsTest {
    @Test
    void rowsAreChosenByTheirNames() {
        assertThat(select()).isEqualTo(ClusterRows.ALL);
        assertThat(select("buffered write 64 from java", "IDLE"))
                .extracting(ClusterRow::name)
                .containsExactly("idle", "buffered write 64 from Java");
        assertThat(select("Leaderless r*", "idle"))
                .extracting(ClusterRow::name)
                .containsExactly("idle", "leaderless r=2", "leaderless r=1");
        assertThatThrownBy(() -> select("erase"))
                .hasMessageStartingWith("--only: erase (must be one of idle, write 64, ");
        assertThatThrownBy(() -> select("idle", "")).hasMessageContaining("must be one of");
    }

    @Test
    void theTargetsOfARowNameItsStores() {
        var row = (ClusterRow.Loaded) select("write 64").getFirst();

        assertThat(row.contenders()).containsExactly(Contender.QUORATE, Contender.ETCD, Contender.REDIS_FSYNC);
        assertThat(row.besideBaseline().contenders()).startsWith(Contender.QUORATE, Contender.BASELINE);
    }

    private static List<ClusterRow> select(String... only) {
        return Options.select("--only", List.of(only), ClusterRows.ALL, ClusterRow::name);
    }
}
