package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.sim.run.SeedResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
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

    private KnownSeeds() {}

    /// @param without runs a seed of the profile without a rule
    public static void assertCaught(String profile, Rule rule, BiFunction<Rule, Long, SeedResult> without) {
        String prefix = profile + "." + rule + "=";
        long known = lines().stream()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .findFirst()
                .orElse(1);
        assertThat(known).isBetween(1L, (long) SEEDS_MAX);
        OptionalLong catching = LongStream.concat(
                        LongStream.of(known),
                        LongStream.rangeClosed(1, SEEDS_MAX).filter(seed -> seed != known))
                .limit(TRIES)
                .filter(seed -> without.apply(rule, seed).violation().isPresent())
                .findFirst();
        String wayOut = Soak.isOn()
                ? "The simulator needs a likelier fault, or a sharper check"
                : "Run `./quorate test --renew-seeds`, and commit known-seeds.properties";
        assertThat(catching)
                .as("%s escaped in %d seeds of %s: %s. %s", rule, TRIES, profile, rule.mutation(), wayOut)
                .isPresent();
        if (Soak.isOn() && catching.getAsLong() != known) renew(prefix, catching.getAsLong());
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
