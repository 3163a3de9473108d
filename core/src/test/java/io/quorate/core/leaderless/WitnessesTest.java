package io.quorate.core.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.merge.Stamp;
import io.quorate.core.store.Head;
import io.quorate.core.store.RowKey;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class WitnessesTest {
    private static final byte[] NAME = bytes("name");

    private final Witnesses witnesses = new Witnesses(4_096);

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Cell cell(int valueLength) {
        var stamp = new Stamp(2, new ProcessId(new NodeId(1), 1));
        return Dotted.EMPTY.put(stamp, new byte[valueLength], 0);
    }

    @Test
    void anElementIsFoundUnderItsKeyAndType() {
        var key = new KeyRows(bytes("key"));
        assertThat(witnesses.of(key, Head.SET)).isNull();
        witnesses.saw(key.element(Head.SET, NAME), cell(0));
        assertThat(witnesses.of(key, Head.SET)).isEqualTo(key.element(Head.SET, NAME));
        assertThat(witnesses.of(key, Head.HASH)).isNull();
        assertThat(witnesses.of(new KeyRows(bytes("other")), Head.SET)).isNull();
    }

    @Test
    void stringsDeadlinesAndWhatIsLargeAreNotRemembered() {
        var key = new KeyRows(bytes("key"));
        witnesses.saw(key.string(), cell(1));
        witnesses.saw(key.deadline(), cell(1));
        witnesses.saw(key.element(Head.HASH, NAME), cell(1_000));
        witnesses.saw(key.element(Head.HASH, new byte[100]), cell(1));
        for (int type = 0; type <= Head.SORTED_SET; type++)
            assertThat(witnesses.of(key, type)).isNull();
    }

    @Test
    void theOldestGiveWayToNewOnes() {
        for (int i = 0; i < 1_000; i++) {
            var key = new KeyRows(bytes("key" + i));
            witnesses.saw(key.element(Head.SET, bytes("name" + i)), cell(0));
            assertThat(witnesses.of(key, Head.SET)).isNotNull();
        }
        int known = 0;
        for (int i = 0; i < 1_000; i++) {
            var key = new KeyRows(bytes("key" + i));
            RowKey witness = witnesses.of(key, Head.SET);
            if (witness == null) continue;
            assertThat(witness).isEqualTo(key.element(Head.SET, bytes("name" + i)));
            known++;
        }
        assertThat(known).isEqualTo(64);
    }
}
