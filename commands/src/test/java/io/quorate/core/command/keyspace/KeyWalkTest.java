package io.quorate.core.command.keyspace;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.Course;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Transcript;
import io.quorate.core.partition.HashSlot;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyWalkTest {
    private static final byte[] KEY = "k".repeat(1_000).getBytes(US_ASCII);

    /// Two partitions that both have all slots.
    private static final class Two implements Layout {
        @Override
        public int partitionOf(byte[] key) {
            return 1;
        }

        @Override
        public List<Area> areas() {
            return List.of(new Area(1, 0, HashSlot.COUNT), new Area(2, 0, HashSlot.COUNT));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"KEYS *", "CLUSTER GETKEYSINSLOT %slot 100"})
    void aListingOfSeveralPartitionsIsBoundedAsAWhole(String line) {
        assertThat(walk(line, 11_000)).isEqualTo(Reply.array(Collections.nCopies(10, Reply.bulk(KEY))));
        assertThat(Transcript.print(walk(line, 9_000)))
                .isEqualTo("(error) ERR the keys that match take more than 9000 bytes of memory: use SCAN");
    }

    /// Each partition has five keys.
    private static Reply walk(String line, long bytesMax) {
        Course.Maker maker = line.startsWith("KEYS") ? KeyWalk.listing(bytesMax) : KeyWalk.listingOfSlot(bytesMax);
        Course walk = maker.of(Transcript.arguments(line.replace("%slot", "" + HashSlot.of(KEY))), new Two(), 0);
        Reply page = Reply.array(
                List.of(Reply.bulk(new byte[] {'0'}), Reply.array(Collections.nCopies(5, Reply.bulk(KEY)))));
        Course.Step step = walk.next(List.of());
        while (step instanceof Course.Step.Ask(List<Course.Part> parts))
            step = walk.next(Collections.nCopies(parts.size(), page));
        return ((Course.Step.Answer) step).reply();
    }
}
