package io.quorate.core.control.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.Soak;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MetadataStormTest {
    private static final int SEEDS_MAX = Soak.count(50, 500);
    /// Number of seeds within which a planted bug must be caught.
    private static final int MUTANT_SEEDS_MAX = 10;

    @Test
    @Tag("fast")
    @Tag("seeds")
    void noSequenceOfChangesBreaksARule() {
        for (long seed = 1; seed <= SEEDS_MAX; seed++) {
            assertThat(MetadataStorm.run(seed, Rules.ALL)).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void everyKindOfChangeIsMadeAndRefusedInTheStorm() {
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = 1; seed <= 50; seed++) MetadataStorm.run(seed, Rules.ALL, counts);
        List<String> kinds =
                Stream.of(Samples.kindsOfChange()).map(Class::getSimpleName).toList();
        assertThat(kinds)
                .filteredOn(kind -> !counts.containsKey(kind + " Changed"))
                .isEmpty();
        // The cluster is formed once, at the beginning, and settings can always be set.
        assertThat(kinds)
                .filteredOn(kind -> !counts.containsKey(kind + " Refused"))
                .containsExactlyInAnyOrder("Formed", "GatherModeSet", "PipelineOrderSet");
    }

    @Test
    void ofTwoChangesToOneVersionOfTheLibrariesTheSecondIsRefused() {
        var first = new Change.LibrariesChanged(0, 1, new TreeMap<>(), List.of(), 7);
        var second = new Change.LibrariesChanged(0, 1, new TreeMap<>(), List.of(), 8);
        LibraryList list = LibraryList.NONE.changed(first, Rules.ALL);
        assertThatThrownBy(() -> list.changed(second, Rules.ALL)).hasMessage("the libraries are at version 1, not 0");
        assertThat(list.changed(second, Rules.without(Rule.LIBRARIES_CHANGE_IN_TURN))
                        .wishes())
                .containsValues(7L, 8L);
    }

    @ParameterizedTest
    @EnumSource(
            value = Rule.class,
            names = {
                "EPOCHS_GROW",
                "EPOCH_NAMES_ONE_PROCESS",
                "ONE_REPLICA_AT_A_TIME",
                "NEVER_A_THIRD_SET",
                "NEWEST_EPOCH_ESTABLISHES",
                "REMOVED_NEVER_RETURNS",
                "TABLE_OPENS_AFTER_CLOSE",
                "LIBRARIES_CHANGE_IN_TURN"
            })
    void aDroppedRuleIsCaught(Rule rule) {
        assertThat(LongStream.rangeClosed(1, MUTANT_SEEDS_MAX))
                .as(rule.mutation())
                .anyMatch(seed -> MetadataStorm.run(seed, Rules.without(rule)).isPresent());
    }
}
