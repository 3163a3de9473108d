package io.quorate.core.merge;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The laws of merging, over cells from random histories. Each history is checked against a model on its way.
class DottedLawsTest {
    private static final int SEEDS = 200;
    private static final int STEPS = 150;
    private static final int TRIPLES = 100;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergingKeepsItsLaws(boolean hasContexts) {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(brokenLaw(Dotted::merge, seed, hasContexts))
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void countersThatAreMergedByAddingBreakALaw() {
        BinaryOperator<Dotted> adding = (cell, other) -> {
            Stamp next = new Stamp(Long.MAX_VALUE, Cells.writer(9, 1));
            Dotted merged = cell.merge(other);
            return merged.newest().equals(next)
                    ? merged
                    : merged.add(next, other.amount().orElse(BigDecimal.ZERO));
        };
        assertThat(brokenLaw(adding, 0, false)).isPresent();
    }

    private static Optional<String> brokenLaw(BinaryOperator<Dotted> merge, long seed, boolean hasContexts) {
        List<Dotted> cells = new History(seed, hasContexts).run(STEPS).cells();
        var random = new SplittableRandom(seed);
        for (int i = 0; i < TRIPLES; i++) {
            Optional<String> broken =
                    Cells.brokenLaw(merge, any(cells, random), any(cells, random), any(cells, random));
            if (broken.isPresent()) return broken;
        }
        return merged(merge, cells).equals(merged(merge, shuffled(cells, random)))
                ? Optional.empty()
                : Optional.of("order and repetition do not matter");
    }

    private static Dotted merged(BinaryOperator<Dotted> merge, List<Dotted> cells) {
        return cells.stream().reduce(Dotted.EMPTY, merge);
    }

    /// All cells, some of them twice, in another order.
    private static List<Dotted> shuffled(List<Dotted> cells, SplittableRandom random) {
        var shuffled = new ArrayList<Dotted>();
        for (Dotted cell : cells) shuffled.add(random.nextInt(shuffled.size() + 1), cell);
        for (int i = 0; i < 10; i++) shuffled.add(any(cells, random));
        return shuffled;
    }

    private static Dotted any(List<Dotted> cells, SplittableRandom random) {
        return cells.get(random.nextInt(cells.size()));
    }
}
