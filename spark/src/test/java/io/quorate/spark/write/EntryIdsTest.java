package io.quorate.spark.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The bounds of the entries that wait for their ids.
class EntryIdsTest {
    private final List<Change> written = new ArrayList<>();

    private final EntryIds ids = new EntryIds(new Sink() {
        @Override
        public void add(Change change) {
            written.add(change);
        }

        @Override
        public void finish() {}

        @Override
        public void close() {}
    });

    private static Change entry(int valueBytes) {
        return new Change(
                "s".getBytes(UTF_8), List.of("f".getBytes(UTF_8), new byte[valueBytes]), List.of(), List.of());
    }

    @Test
    void tooManyEntriesOfOneMillisecondAreRefused() {
        Change entry = entry(1);
        for (int i = 0; i < 200_000; i++) ids.add(entry, 7_000, "");
        assertThatThrownBy(() -> ids.add(entry, 7_999, "")).hasMessageContaining("have the millisecond 7;");
    }

    @Test
    void theBytesAreCountedForEachMillisecond() {
        Change entry = entry(1 << 20);
        for (int millis = 1; millis <= 2; millis++) {
            for (int i = 0; i < 63; i++) ids.add(entry, millis * 1_000L, "");
        }
        assertThat(written).hasSize(63);
        assertThatThrownBy(() -> ids.add(entry, 2_000, "")).hasMessageContaining("64 MiB have the millisecond 2;");
    }
}
