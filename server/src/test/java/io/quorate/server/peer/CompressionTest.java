package io.quorate.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class CompressionTest {
    private static final byte[] JSON = "{\"status\":\"paid\"}".repeat(100).getBytes(StandardCharsets.UTF_8);

    @AutoClose
    private final Compression compression = new Compression();

    @Test
    void aFrameComesBackAsItWas() {
        byte[] body = Objects.requireNonNull(compression.compress(JSON));
        assertThat(body).hasSizeLessThan(JSON.length / 10);
        assertThat(compression.expand(body, JSON.length)).isEqualTo(JSON);
    }

    @Test
    void shortAndRandomFramesStayAsTheyAre() {
        var noise = new byte[4_096];
        new SplittableRandom(1).nextBytes(noise);
        assertThat(compression.compress(noise)).isNull();
        assertThat(compression.compress(new byte[100])).isNull();
    }

    @Test
    void aFrameThatIsCutOrTooLongIsRefused() {
        byte[] body = Objects.requireNonNull(compression.compress(JSON));
        assertThatThrownBy(() -> compression.expand(body, JSON.length - 1)).isInstanceOf(MalformedException.class);
        for (int length = 0; length < body.length; length++) {
            byte[] cut = Arrays.copyOf(body, length);
            assertThatThrownBy(() -> compression.expand(cut, JSON.length)).isInstanceOf(MalformedException.class);
        }
    }
}
