package io.quorate.bench.single;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.peer.ServerCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SingleNodeRowsTest {
    @Test
    void rowsAreChosenByPartsOfTheirNames() {
        assertThat(chosen(100))
                .contains("GET 64", "peers GET", "RSS after 1,000,000 keys")
                .doesNotContain("TLS GET 64");
        assertThat(chosen(100, "64 pipeline", "rss")).containsExactly("GET 64 pipeline 16", "RSS after 1,000,000 keys");
        assertThat(chosen(100, "set fsync 1")).containsExactly("SET fsync 1");
        assertThat(chosen(100, "SET fsync")).hasSize(6).contains("HSET fsync 64");
        assertThatThrownBy(() -> chosen(100, "GET", "DEL"))
                .hasMessageStartingWith("--only: DEL (must be one of GET 64, ");
    }

    @Test
    void costsAndPeersAreChosenOnlyByTheBeginningsOfTheirNames() {
        assertThat(chosen(100, "TLS GET 64", "acl"))
                .containsExactly("TLS GET 64", "ACL GET 64", "ACL SET buffered 64", "ACL GET 64 pipeline 16");
        assertThat(chosen(100, "Peers")).hasSize(6).allMatch(name -> name.startsWith("peers "));
        assertThat(chosen(100, "peers set")).containsExactly("peers SET");
        assertThat(chosen(100, "GET")).contains("GET 64").doesNotContain("TLS GET 64", "peers GET");
        assertThatThrownBy(() -> chosen(100, "TLS DEL")).hasMessageStartingWith("--only: TLS DEL (");
        assertThatThrownBy(() -> chosen(100, "peers LPUSH")).hasMessageStartingWith("--only: peers LPUSH (");
    }

    @Test
    void onlyMillionsOfKeysHaveTheLargeRows() {
        assertThat(chosen(100_000)).noneMatch(name -> name.startsWith("large "));
        assertThat(chosen(5_000_000)).contains(SingleNodeRows.LARGE_READS).allMatch(name -> name.startsWith("large "));
    }

    private static List<String> chosen(long keys, String... only) {
        var plan = new Plan(Rounds.exactly(1), Duration.ofSeconds(1), Duration.ZERO, keys, 100, List.of(only));
        return SingleNodeBenchmark.choose(
                plan, new SingleNodeBenchmark.Setup(ServerCommand.REDIS, Optional.empty(), 1_000_000, 1, false));
    }
}
