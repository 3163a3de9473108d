package io.quorate.core.once;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FingerprintTest {
    /// The SHA-1 of `x`.
    private static final String HASH = "11f6ad8ec52a2984abaafd7c3b516503785c2072";

    private static long of(String... lines) {
        var fingerprint = new Fingerprint();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            fingerprint.add(
                    0,
                    Command.named(words[0]).does(_ -> Reply.OK),
                    Stream.of(words)
                            .map(word -> word.getBytes(StandardCharsets.UTF_8))
                            .toArray(byte[][]::new));
        }
        return fingerprint.value();
    }

    @Test
    void theBordersAndTheOrderOfWordsCount() {
        assertThat(Stream.of(
                        of("set ab c"),
                        of("set a bc"),
                        of("set c ab"),
                        of("set ab c "),
                        of("incr a", "incr b"),
                        of("incr b", "incr a"),
                        of("incr a incr b")))
                .doesNotHaveDuplicates();
    }

    @Test
    void aScriptIsTheSameAsItsHash() {
        assertThat(of("eval x 1 k"))
                .isEqualTo(of("evalsha " + HASH + " 1 k"))
                .isEqualTo(of("evalsha " + HASH.toUpperCase(Locale.ROOT) + " 1 k"))
                .isNotEqualTo(of("eval y 1 k"))
                .isNotEqualTo(of("eval x 1 j"));
    }

    @Test
    void storedValuesNeverChange() {
        assertThat(of("incrby n 5")).isEqualTo(2668527633842732339L);
    }
}
