package io.quorate.core.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeldScriptsTest {
    private final HeldScripts held = new HeldScripts();

    private String hold(long connection, int number, int length) {
        return held.hold(connection, (number + " ".repeat(length)).getBytes(UTF_8))
                .hash();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 1 << 20, 9 << 20})
    void aConnectionWithEverNewScriptsDisplacesOnlyItsOwn(int length) {
        List<String> others =
                IntStream.range(0, 50).mapToObj(i -> hold(1, i, 10_000)).toList();
        String first = hold(2, -1, length);
        for (int i = 0; i <= HeldScripts.BYTES_MAX / length; i++) {
            hold(2, i, length);
            assertThat(held.bytes()).isLessThanOrEqualTo(HeldScripts.BYTES_MAX);
        }
        assertThat(held.find(first)).isNull();
        assertThat(others).allMatch(hash -> held.find(1, hash) != null);

        held.release(1);
        held.release(2);
        assertThat(held.bytes()).isZero();
    }

    @Test
    void aSourceIsStoredOnceUntilItsLastConnectionCloses() {
        String hash = hold(1, 0, 100);
        long bytes = held.bytes();
        assertThat(held.find(2, hash)).isNull();
        hold(2, 0, 100);
        assertThat(held.bytes()).isEqualTo(bytes);

        held.release(1);
        assertThat(held.find(2, hash)).isNotNull();
        held.release(2);
        assertThat(held.find(hash)).isNull();
    }
}
