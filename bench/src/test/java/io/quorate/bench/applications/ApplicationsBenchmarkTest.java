package io.quorate.bench.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.bench.CapturedRunner;
import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.SAME_THREAD) // the tests install packages in the same folder
class ApplicationsBenchmarkTest {
    private static final Path SCRIPTS = Path.of(System.getProperty("quorate.root"), "bench/applications");
    private static final Duration BRIEF = Duration.ofMillis(50);

    private String output = "";

    @TempDir
    private Path folder;

    @Test
    void aLossBesideAnotherBuildIsShownAndDoesNotFailTheRun() throws Exception {
        var run = new CapturedRunner(folder);
        List<Aim> aims = ApplicationsBenchmark.aims(List.of(Layout.DEFAULT, Layout.BASELINE_ONE, Layout.REDIS));
        SequencedMap<String, Runner.Window> stores = new LinkedHashMap<>();
        stores.put(Layout.DEFAULT.title(), _ -> Sample.of(100));
        stores.put(Layout.BASELINE_ONE.title(), _ -> Sample.of(200));
        stores.put(Layout.REDIS.title(), _ -> Sample.of(400));
        run.runner.compare("jobs", Rounds.exactly(2), stores, aims);

        assertThat(run.finish()).isTrue();
        assertThat(run.report())
                .contains(
                        "| jobs | baseline-one | 200/s [200-200] | 0.50x [0.50-0.50] | no loss missed |",
                        "| jobs | redis | 400/s [400-400] | 0.25x [0.25-0.25] | - |");
        assertThat(ApplicationsBenchmark.aims(List.of(Layout.BASELINE_SPREAD, Layout.BASELINE_ONE)))
                .isEmpty();
    }

    @Test
    void anUnknownRowIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(SCRIPTS, "resque"))
                .withMessageStartingWith("--only: resque (must be one of bullmq, ");
    }

    @Test
    void aMissingApplicationIsLeftOut() throws Exception {
        assertThat(run(folder.resolve("missing"), "celery")).isFalse();
        assertThat(output).contains("celery is left out: run this command in a checkout");
    }

    @Test
    @Tag("batch")
    void everyApplicationRuns() throws Exception {
        boolean isGood = run(SCRIPTS, "bullmq,sidekiq,celery,index,multi,multi-32,mset,mget,set,pipe");
        assertThat(output).doesNotContain("left out", "ERROR").containsPattern("Sidekiq jobs \\| redis \\| [1-9]");
        assertThat(isGood).isTrue();
    }

    @Test
    @Tag("batch")
    void aWrongResultFailsTheWindow() throws Exception {
        assertThat(new Programs(SCRIPTS).prepare(ApplicationRow.INDEX)).isEmpty();
        try (var redis = ServerProcess.start(ServerCommand.REDIS, Durability.BUFFERED, folder);
                var client = new RespClient(redis.address().getPort());
                var index =
                        new Application(ApplicationRow.INDEX, redis.address().getPort(), options(SCRIPTS, "index"))) {
            assertThat(index.run(Duration.ZERO).operations()).isEqualTo(Application.CALLERS);
            client.call("DEL", "timeline");
            assertThatIOException().isThrownBy(() -> index.run(BRIEF)).withMessageContaining("post:0 was only in one");
        }
    }

    @Test
    @Tag("batch")
    void theScriptPassesTheTypeCheckAndTheLint() throws Exception {
        var programs = new Programs(SCRIPTS);
        assertThat(programs.prepare(ApplicationRow.SET)).isEmpty();
        assertThat(programs.succeeds("npm", "run", "check"))
                .as("npm run check in %s", SCRIPTS)
                .isTrue();
    }

    private boolean run(Path scripts, String rows) throws Exception {
        var run = new CapturedRunner(folder);
        boolean isGood = run.runner.run(new ApplicationsBenchmark(run.runner, options(scripts, rows)));
        output = run.report();
        return isGood;
    }

    private ApplicationsOptions options(Path scripts, String rows) {
        var plan = new Plan(Rounds.exactly(1), BRIEF, BRIEF, 1, 10, List.of(rows.split(",", -1)));
        return new ApplicationsOptions(scripts, Optional.empty(), "redis-server", List.of("redis"), plan, BRIEF, 0);
    }
}
