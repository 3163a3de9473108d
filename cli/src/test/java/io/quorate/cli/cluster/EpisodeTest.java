package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.workload.Session;
import io.quorate.server.QuorateCluster;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EpisodeTest {
    private static final int STEPS = 100;

    @Test
    void lossesOfEachKindOfKeyAreReportedAndNoKeyIsLeft(@TempDir Path folder) throws Exception {
        try (var node = QuorateCluster.start(1, folder);
                var session =
                        new Session(_ -> new RespClient(node.port(0)), 0, System::nanoTime, Duration.ofMinutes(1))) {
            Episode damaged = used("damaged", session);
            session.ask("FLUSHALL");
            Episode whole = used("whole", session);

            assertThat(String.join("\n", damaged.checkAndDelete(session)))
                    .contains("register:damaged:", "counter:damaged:", "entry:damaged:");
            assertThat(whole.checkAndDelete(session)).isEmpty();
            assertThat(session.ask("DBSIZE")).isEqualTo(0L);
        }
    }

    private static Episode used(String name, Session session) throws IOException {
        var episode = new Episode(name, List.of(""), 0);
        var random = new SplittableRandom(1);
        for (int step = 0; step < STEPS; step++) episode.drawn(random).step(session);
        return episode;
    }
}
