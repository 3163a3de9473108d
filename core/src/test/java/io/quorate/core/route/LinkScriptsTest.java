package io.quorate.core.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.identity.User;
import io.quorate.core.shard.request.ScriptSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkScriptsTest {
    private static final ScriptSource SMALL = new ScriptSource("small", new byte[1_000]);
    private static final ScriptSource OTHER = new ScriptSource("other", new byte[1]);
    private static final ScriptSource LARGE = new ScriptSource("large", new byte[LinkScripts.BYTES_MAX]);

    private final LinkScripts.Encoder encoder = new LinkScripts.Encoder();
    private final LinkScripts.Decoder decoder = new LinkScripts.Decoder();

    private byte[] pass(ScriptSource... scripts) {
        List<byte[][]> requests = List.<byte[][]>of(new byte[][] {{'x'}});
        byte[] message = new Ask(1, 1, 0, 0, requests, User.DEFAULT, 0, List.of(scripts), true).encoded(encoder);
        assertThat(Ask.decode(message, decoder).scripts()).zipSatisfy(List.of(scripts), (got, sent) -> {
            assertThat(got.hash()).isEqualTo(sent.hash());
            assertThat(got.bytes()).isEqualTo(sent.bytes());
        });
        return message;
    }

    @Test
    void aFewScriptsTooManyDoNotMakeEveryRequestCarryItsSource() {
        int carriedCount = 0;
        for (int i = 0; i < 4_000; i++)
            if (pass(new ScriptSource("s" + i % 40, new byte[30_000])).length > 30_000) carriedCount++;
        assertThat(carriedCount).isLessThan(700);
    }

    @Test
    void aSourcePassesOnceUntilTheLinkIsFull() {
        pass(SMALL, LARGE);
        assertThat(pass(LARGE, SMALL)).hasSizeLessThan(30);
        pass(new ScriptSource("unkept", new byte[LinkScripts.UNKEPT_BYTES_MAX]));
        pass(SMALL, OTHER);
        assertThat(pass(SMALL)).hasSizeGreaterThan(1_000);
        assertThat(pass(SMALL, OTHER)).hasSizeLessThan(30);
    }

    @Test
    void theNumberOfAnUnknownScriptIsRefused() {
        pass(SMALL);
        byte[] second = pass(SMALL);
        assertThatThrownBy(() -> Ask.decode(second)).isInstanceOf(MalformedException.class);
    }
}
