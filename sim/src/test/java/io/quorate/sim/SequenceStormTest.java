package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.command.ComparisonSeed;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.run.SeedResult;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random sequences, which other tests compare with Redis, on a node that crashes, whose disk fails and whose other
/// clients are busy.
@Tag("slow")
@Tag("seeds")
class SequenceStormTest {
    private static final int SEEDS = Soak.count(20, 100);

    @Test
    void sequencesAreAnsweredInAStormAsIfThereWereNone() {
        var seeds = new SplittableRandom(ComparisonSeed.FIRST);
        int answered = 0;
        int unknown = 0;
        for (int i = 0; i < SEEDS; i++) {
            long seed = seeds.nextLong();
            var script = new SequenceScript(seed);
            SeedResult result = new World(seed, Rules.ALL, script).run(seed);
            assertThat(result.violation()).as("seed %d", seed).isEmpty();
            assertThat(script.violation()).as("seed %d", seed).isEmpty();
            answered += script.answeredCount();
            unknown += script.unknownCount();
        }
        assertThat(answered).isGreaterThan(50 * SEEDS);
        assertThat(unknown).isPositive();
    }

    @Test
    void aNodeThatForgetsWhatItHasAnsweredIsCaught() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            var script = new SequenceScript(seed);
            SeedResult _ = new World(seed, Rules.without(Rule.REPLAY_UNFLUSHED), script).run(seed);
            if (script.violation().isPresent()) return;
        }
        throw new AssertionError("not caught in " + SEEDS + " seeds");
    }
}
