package io.quorate.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.migration.Ledger.Presence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerTest {
    private static final Way.End TARGET = new Way.End("target:1", "cluster", 0);
    private static final Way WAY = new Way(new Way.End("source:1", "process", 0), TARGET);

    @TempDir
    private Path folder;

    /// A source that has some keys, and a target on which all others remain.
    private record Having(Predicate<String> has, List<List<Copied>> dropped) implements Ledger.Judge {
        Having(Predicate<String> has) {
            this(has, new ArrayList<>());
        }

        @Override
        public List<Presence> atSource(List<String> keys) {
            return keys.stream()
                    .map(key -> has.test(key) ? Presence.THERE : Presence.DROPPED)
                    .toList();
        }

        @Override
        public List<Copied> remaining(List<List<Copied>> keys) {
            dropped.addAll(keys);
            return keys.stream().map(List::getLast).toList();
        }
    }

    private void add(Way way, Copied... keys) throws IOException {
        try (var ledger = Ledger.open(folder, way)) {
            ledger.add(List.of(keys));
        }
    }

    private List<List<Copied>> dropped(Way way, Predicate<String> has) throws IOException {
        var judge = new Having(has);
        try (var ledger = Ledger.open(folder, way)) {
            ledger.review(judge);
        }
        return judge.dropped();
    }

    @Test
    void aKeyHasAllItsValuesUntilAReviewKeepsTheLast() throws IOException {
        var first = new Copied("k", 1, 1);
        var second = new Copied("k", 2, 1);
        add(WAY, first, second);
        assertThat(dropped(WAY, _ -> false)).containsExactly(List.of(first, second));
        assertThat(dropped(WAY, _ -> false)).containsExactly(List.of(second));
    }

    @Test
    void aTornEntryIsCutOff() throws IOException {
        add(WAY, new Copied("before", 1, 1));
        Files.write(Ledger.ways(folder).firstKey().resolve("keys"), new byte[] {0, 0, 0}, StandardOpenOption.APPEND);
        add(WAY, new Copied("after", 1, 1));
        assertThat(dropped(WAY, _ -> false))
                .extracting(values -> values.getFirst().key())
                .containsExactly("before", "after");
    }

    @Test
    void aValueThatTwoSourcesHaveIsDroppedWithTheSecond() throws IOException {
        var other = new Way(new Way.End("other:1", "another", 0), TARGET);
        add(WAY, new Copied("k", 1, 1));
        add(other, new Copied("k", 1, 1));
        assertThat(dropped(WAY, _ -> false)).isEmpty();
        assertThat(dropped(other, _ -> false)).hasSize(1);
    }

    @Test
    void serversAreKnownByAddressOrIdentity() throws IOException {
        add(WAY, new Copied("k", 1, 1));
        var restarted = new Way(new Way.End("source:1", "next", 0), new Way.End("target:2", "cluster", 0));
        try (var ledger = Ledger.open(folder, restarted)) {
            assertThat(ledger.isNew()).isFalse();
            assertThat(ledger.isOfStranger(new Having(_ -> true))).isFalse();
            assertThat(ledger.isOfStranger(new Having(_ -> false))).isTrue();
        }
        assertThat(dropped(new Way(WAY.from().in(1), TARGET), _ -> false)).isEmpty();
    }

    @Test
    void manyKeysAreGroupedAPartAtATime() throws IOException {
        int count = 100_000;
        Copied[] keys = IntStream.range(0, 2 * count)
                .mapToObj(i -> new Copied("key:" + i % count, i, 1))
                .toArray(Copied[]::new);
        add(WAY, keys);
        List<Integer> sizes = new ArrayList<>();
        Path file = Ledger.ways(folder).firstKey().resolve("keys");
        CopiedFile.group(file, List.of(), folder, groups -> sizes.add(groups.size()));
        assertThat(sizes).allMatch(size -> size < count / 10);
        assertThat(dropped(WAY, key -> !key.endsWith("000")))
                .hasSize(99)
                .allMatch(values -> values.size() == 2 && values.getLast().digest() >= count);
    }
}
