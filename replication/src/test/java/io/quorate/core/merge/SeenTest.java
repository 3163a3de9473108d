package io.quorate.core.merge;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SeenTest {
    private static Seen any(SplittableRandom random) {
        Seen seen = Seen.NONE;
        for (int i = random.nextInt(12); i > 0; i--) {
            seen = seen.and(new Stamp(random.nextInt(1, 40), new ProcessId(new NodeId(random.nextInt(1, 20)), 1)));
        }
        return seen;
    }

    /// The bound must not make replicas differ.
    @Test
    @Tag("slow")
    void mergingKeepsItsLawsWithManyWriters() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 50_000; i++) {
            Seen a = any(random);
            Seen b = any(random);
            Seen c = any(random);
            assertThat(a.and(b).and(c)).isEqualTo(a.and(b.and(c)));
            assertThat(a.and(b)).isEqualTo(b.and(a));
            assertThat(a.and(b).and(b)).isEqualTo(a.and(b));
            assertThat(a.and(b).size()).isLessThanOrEqualTo(Seen.WRITERS_MAX);
        }
    }
}
