package io.quorate.core.bulk;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A row is encoded when it is read, and its deadlines are checked later. Replies are written as text: see
/// [PageWriter].
class HeadEncoderTest {
    private static final long DEADLINE = 1_000;

    /// The rest of a head row with the one field `f`, whose value is `v`.
    private static final byte[] ONE_FIELD = bytes("\0\1\2\1f\1v");

    @Test
    void aKeyThatExpiresAfterItWasEncodedIsLeftOut() {
        Head string = Head.string(bytes("v"), DEADLINE);
        assertThat(reply(string, DEADLINE)).isEqualTo("\1\1k\1v");
        assertThat(reply(string, DEADLINE + 1)).isEmpty();
        Head hash = Head.collection(Head.HASH, DEADLINE, Head.NO_GENERATION, ONE_FIELD);
        assertThat(reply(hash, DEADLINE)).isEqualTo("\2\1k\1\1f\1v");
        assertThat(reply(hash, DEADLINE + 1)).isEmpty();
    }

    @Test
    void aHashWhoseFieldExpiresAfterItWasEncodedIsLeftToTheClient() {
        Head hash = Head.hashWithTimes(Head.NO_DEADLINE, 7, DEADLINE, new byte[] {1});
        assertThat(reply(hash, DEADLINE, "NOVALUES")).isEqualTo("\3\1k");
        assertThat(reply(hash, DEADLINE + 1, "NOVALUES")).isEqualTo("\4\1k\4hash\0");
    }

    @Test
    void aLargeStringIsLeftToTheClientUnlessOnlyItsKeyIsAskedFor() {
        Head large = Head.string(new byte[HeadEncoder.ROW_BYTES_MAX]);
        assertThat(reply(large, 0)).isEqualTo("\4\1k\6string\0");
        assertThat(reply(large, 0, "NOVALUES")).isEqualTo("\1\1k\0");
    }

    /// The rows of the reply for the key `k`.
    private static String reply(Head head, long nowMillis, String... options) {
        byte[] token = new Token(
                        0,
                        1,
                        0,
                        1,
                        0,
                        false,
                        new Selection("", Selection.ANY),
                        Token.Cut.NONE,
                        KeySpan.ALL,
                        0,
                        false,
                        GatheredKeys.Side.ALL)
                .encoded();
        byte[][] arguments = Stream.concat(
                        Stream.of(bytes("BULK"), bytes("READ"), token, bytes("0")),
                        Stream.of(options).map(HeadEncoderTest::bytes))
                .toArray(byte[][]::new);
        PageRequest request = PageRequest.of(arguments);
        var encoder = new HeadEncoder(new KeyMatcher(request, List.of()), request, DataCommands.TYPES, false);
        byte[] key = bytes("\0".repeat(Key.HEAD_PREFIX) + "k");
        List<Page.Row> rows = new ArrayList<>();
        new Scan(new RowKey(key), RowKey.startOf(RowKey.END_OF_DATA_SPACES), 1, encoder).keep(key, head.row(), rows);
        var sink = new ByteSink(0);
        encoder.copy(rows.getFirst(), millis -> millis < nowMillis, (_, _) -> null, new PageWriter(request, sink));
        return new String(sink.toByteArray(), ISO_8859_1);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
