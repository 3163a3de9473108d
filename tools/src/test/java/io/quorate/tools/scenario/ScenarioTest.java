package io.quorate.tools.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.quorate.tools.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    @Test
    @Tag("slow")
    void eachHarmShowsWithoutItsRemedyAndNotWithIt() {
        Run all = Run.of("scenario all");
        assertThat(all.out()).endsWith("16 passed, 0 failed\n");
        assertThat(all.status()).isZero();
    }

    @Test
    void aScenarioFailsIfItsHarmDoesNotShow() {
        Run brief = Run.of("scenario paused-lock --pause 100ms");
        assertThat(brief.out()).contains("FAILED: the harm does not show with SET");
        assertThat(brief.status()).isEqualTo(1);
    }

    @Test
    void figuresFollowTheOptionsAndTheSeed() {
        String command = "scenario slow-follower --requests 10 --delay 30ms --seed ";
        Config first = Run.json(command + 7);
        Config figures = first.getConfigList("runs").getFirst().getConfig("figures");
        assertThat(figures.getInt("acknowledged-writes")).isEqualTo(10);
        assertThat(figures.getDouble("median-write-seconds")).isBetween(0.060, 0.065);
        assertThat(Run.json(command + 7)).isEqualTo(first);
        assertThat(Run.json(command + 8).getList("runs")).isNotEqualTo(first.getList("runs"));
    }

    @Test
    void theManualLeadsToEachScenario() throws IOException {
        String page = Files.readString(Path.of("../docs/guides/problems.md"));
        List<? extends Config> listed = Run.json("scenario list").getConfigList("scenarios");
        assertThat(listed)
                .hasSize(Scenario.ALL.size())
                .allMatch(each -> page.contains("`" + each.getString("name") + "`"));
    }
}
