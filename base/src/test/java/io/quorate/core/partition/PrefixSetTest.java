package io.quorate.core.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PrefixSetTest {
    private final SplittableRandom random = new SplittableRandom(1);

    private String text(int lengthMin, int lengthMax) {
        return random.ints(random.nextInt(lengthMin, lengthMax + 1), 0, 5)
                .mapToObj(i -> "ab{}ÿ".substring(i, i + 1))
                .collect(Collectors.joining());
    }

    @Test
    void aKeyIsMatchedByThePartThatDecidesItsSlot() {
        for (int round = 0; round < 5_000; round++) {
            List<String> prefixes =
                    Stream.generate(() -> text(1, 3)).limit(random.nextInt(8)).toList();
            PrefixSet set = PrefixSet.NONE.with(prefixes, round % 2 == 0 ? GatherMode.AUTO : GatherMode.MANUAL);
            byte[] key = KeySpan.bytes(text(0, 12));
            String name = PrefixSet.nameOf(key);
            assertThat(HashSlot.of(KeySpan.bytes(name))).isEqualTo(HashSlot.of(key));
            assertThat(set.hasKey(key)).isEqualTo(prefixes.stream().anyMatch(name::startsWith));
        }
    }

    @Test
    void theNamesWithAPrefixAreAnInterval() {
        for (int round = 0; round < 5_000; round++) {
            String prefix = text(1, 3);
            String name = text(0, 5);
            assertThat(prefix.compareTo(name) <= 0
                            && KeySpan.isBelow(name, PrefixSet.behind(prefix).orElse("")))
                    .isEqualTo(name.startsWith(prefix));
        }
    }

    @Test
    void aShorterPrefixReplacesOnlyAutomaticOnes() {
        PrefixSet set =
                PrefixSet.NONE.with(List.of("q:a", "r"), GatherMode.AUTO).with(List.of("q:b", "r"), GatherMode.MANUAL);
        assertThat(set.with(List.of("q:"), GatherMode.AUTO)).hasToString("{q:=AUTO, q:b=MANUAL, r=MANUAL}");
    }
}
