package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.run.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;

/// Checks that a simulation notices a rule that is switched off. Tests that use this class have the tag `rules`.
///
/// The seed that noticed it last time is tried first. A change of the code may change what a seed does. CI then tries
/// only a few others, while a [Soak] searches on and writes the new seed into `known-seeds.properties`.
public final class KnownSeeds {
    /// Number of seeds within which a planted bug must be caught.
    private static final int SEEDS_MAX = 500;

    private static final int TRIES = Soak.count(10, SEEDS_MAX);
    private static final Path FILE =
            Path.of(System.getProperty("quorate.root", ".."), "sim/src/test/resources/known-seeds.properties");

    /// Rules that few seeds catch, so that almost any change would start a long search. Each has a story in CI that
    /// fails without it.
    private static final Set<Rule> RARE = EnumSet.of(
            Rule.BUILT_FROM_ONE_STATE,
            Rule.CAUGHT_UP_BEFORE_COUNTING,
            Rule.CUT_SET_GIVES_WAY,
            Rule.EPOCH_CANCELS_MOVE,
            Rule.FREEZE_STOPS_READS,
            Rule.GRANT_IS_SAT_OUT,
            Rule.LOSS_SPARES_LATER_REQUESTS,
            Rule.NIL_WAITS_FOR_WHAT_IT_SAW,
            Rule.RETURNED_LEARNER_ANSWERS_ANEW,
            Rule.SESSION_KNOWS_TABLES,
            Rule.SKIPPED_METADATA_DOUBTS_LEARNER,
            Rule.SYNCED_DAMAGE_IS_REFUSED,
            Rule.TARGET_TAKES_TIME,
            Rule.UNFINISHED_IS_NOT_SWEPT,
            Rule.WATERMARK_BINDS_ALL_REPLICAS);

    private KnownSeeds() {}

    /// False for a rule whose seed only a [Soak] looks for.
    public static boolean isSought(Rule rule) {
        return Soak.isOn() || !RARE.contains(rule);
    }

    public static void assertCaught(String profile, Rule rule, Plan plan) {
        String prefix = profile + "." + rule + "=";
        long known = lines().stream()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .findFirst()
                .orElse(1);
        assertThat(known).isBetween(1L, (long) SEEDS_MAX);
        OptionalLong catching = LongStream.concat(
                        LongStream.of(known),
                        LongStream.rangeClosed(1, SEEDS_MAX).filter(each -> each != known))
                .limit(TRIES)
                .filter(each -> plan.runWithout(rule, each).violation().isPresent())
                .findFirst();
        String wayOut = Soak.isOn()
                ? "The simulator needs a likelier fault, or a sharper check"
                : "Run `./quorate test --renew-seeds`, and commit known-seeds.properties";
        assertThat(catching)
                .as("%s escaped in %d seeds of %s: %s. %s", rule, TRIES, profile, rule.mutation(), wayOut)
                .isPresent();
        long seed = catching.getAsLong();
        if (seed == known) return;
        assertThat(plan.run(seed).violation())
                .as("./quorate sim --profile %s --seed %d fails with all rules, too", profile, seed)
                .isEmpty();
        if (Soak.isOn()) renew(prefix, seed);
    }

    private static synchronized List<String> lines() {
        try {
            return new ArrayList<>(Files.readAllLines(FILE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static synchronized void renew(String prefix, long seed) {
        List<String> lines = lines();
        lines.removeIf(line -> line.startsWith(prefix));
        if (seed != 1) lines.add(prefix + seed);
        lines.sort(null);
        try {
            Files.write(FILE, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.out.println("known seed: " + prefix + seed);
    }
}
