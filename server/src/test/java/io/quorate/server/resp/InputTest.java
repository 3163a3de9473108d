package io.quorate.server.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class InputTest {
    private static final String PIPELINE =
            request("GET", "a") + request("PING") + request("SET", "*2\r\n", "x".repeat(300)) + request("GET", "last");
    private static final List<String> KEYS = List.of("a", "*2\r\n", "last");

    private final Input input = new Input();

    private static String request(String... words) {
        var text = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words)
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        return text.toString();
    }

    private List<String> peek(String text, int requestsMax) {
        input.load(Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1)));
        List<String> shown = new ArrayList<>();
        input.peek(requestsMax, (bytes, from, to) -> {
            assertThat(to).isLessThanOrEqualTo(text.length());
            shown.add(new String(bytes, from, to - from, ISO_8859_1));
        });
        assertThat(input.consumed()).isZero();
        return shown;
    }

    @Test
    void theFirstArgumentsOfTheNextRequestsAreShown() {
        assertThat(peek(PIPELINE, 10)).isEqualTo(KEYS);
        assertThat(peek(PIPELINE, 3)).isEqualTo(KEYS.subList(0, 2));
        assertThat(peek("GET a\r\n" + PIPELINE, 10)).isEmpty();
    }

    @Test
    void nothingBehindTheEndOfTheInputIsShown() {
        for (int length = PIPELINE.length(); length >= 0; length--) {
            List<String> shown = peek(PIPELINE.substring(0, length), 10);
            assertThat(shown).isEqualTo(KEYS.subList(0, shown.size()));
        }
    }

    @Test
    void damagedInputShowsNoMoreWordsThanWereAskedFor() {
        var random = new Random(1);
        String marks = "*$-0129\r\n";
        for (int i = 0; i < 20_000; i++) {
            var text = new StringBuilder(PIPELINE);
            text.setCharAt(random.nextInt(80), marks.charAt(random.nextInt(marks.length())));
            assertThat(peek(text.toString(), 2)).hasSizeLessThanOrEqualTo(2);
        }
    }
}
