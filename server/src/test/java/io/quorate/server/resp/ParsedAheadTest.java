package io.quorate.server.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ParsedAheadTest {
    private static final RequestLimits LIMITS = new RequestLimits(1_024, 1 << 20, 1 << 16, 1 << 20);
    private static final String PING = "*1\r\n$4\r\nPING\r\n";

    private static ByteBuf bytes(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1));
    }

    private static List<String> decode(boolean isTrusted, String... pieces) throws ProtocolException {
        var decoder = new RequestDecoder(LIMITS, isTrusted);
        var input = new Input();
        List<String> requests = new ArrayList<>();
        for (String piece : pieces) {
            input.load(bytes(piece), ParsedAhead.of(bytes(piece), new Input(), LIMITS));
            for (byte[][] request; (request = decoder.next(input)) != null; )
                requests.add(String.join(
                        " ",
                        Stream.of(request)
                                .map(word -> new String(word, ISO_8859_1))
                                .toList()));
        }
        return requests;
    }

    @Test
    void aValueThatLooksLikeRequestsStaysAValueWhereverTheInputIsCut() throws ProtocolException {
        String value = PING + PING;
        String all =
                PING + "*2\r\n$4\r\nECHO\r\n$" + value.length() + "\r\n" + value + "\r\n" + PING + "TIME\r\n" + PING;
        for (int cut = 0; cut <= all.length(); cut++) {
            assertThat(decode(true, all.substring(0, cut), all.substring(cut)))
                    .containsExactly("PING", "ECHO " + value, "PING", "TIME", "PING");
        }
    }

    @Test
    void theLimitsBeforeALoginHoldForParsedRequests() throws ProtocolException {
        String many = "*11\r\n" + "$1\r\na\r\n".repeat(11);
        assertThat(decode(true, many)).hasSize(1);
        assertThatThrownBy(() -> decode(false, many)).isInstanceOf(ProtocolException.class);
    }

    @Test
    void theDecoderDoesNotParseThemAgain() throws ProtocolException {
        var input = new Input();
        input.load(bytes(PING), ParsedAhead.of(bytes(PING.replace("PING", "TIME")), new Input(), LIMITS));
        assertThat(new RequestDecoder(LIMITS, true).next(input)).isEqualTo(new byte[][] {"TIME".getBytes(ISO_8859_1)});
    }
}
