package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.rule.Rule;
import io.quorate.sim.run.SeedResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.stream.LongStream;

/// Checks that a simulation notices a rule that is switched off.
///
/// The seed that noticed it last time is tried first, which saves minutes. A change of the code may change what a seed
/// does. Then all seeds are tried, and the new line for `known-seeds.properties` is printed.
public final class KnownSeeds {
    /// Number of seeds within which a planted bug must be caught.
    private static final int SEEDS_MAX = 500;

    private static final Properties KNOWN = load();

    private KnownSeeds() {}

    private static Properties load() {
        try (InputStream file = KnownSeeds.class.getResourceAsStream("/known-seeds.properties")) {
            var known = new Properties();
            known.load(Objects.requireNonNull(file));
            return known;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param without runs a seed of the profile without a rule
    public static void assertCaught(String profile, Rule rule, BiFunction<Rule, Long, SeedResult> without) {
        String name = profile + "." + rule;
        long known = Long.parseLong(KNOWN.getProperty(name, "1"));
        assertThat(known).isBetween(1L, (long) SEEDS_MAX);
        OptionalLong catching = LongStream.concat(
                        LongStream.of(known),
                        LongStream.rangeClosed(1, SEEDS_MAX).filter(seed -> seed != known))
                .filter(seed -> without.apply(rule, seed).violation().isPresent())
                .findFirst();
        assertThat(catching)
                .as("escaped in %d seeds: %s", SEEDS_MAX, rule.mutation())
                .isPresent();
        if (catching.getAsLong() != known) System.out.println("known seed: " + name + "=" + catching.getAsLong());
    }
}
