package io.quorate.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.log.KeptEntries.Kept;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptEntriesTest {
    private final KeptEntries kept = new KeptEntries();
    private final List<Kept> expected = new ArrayList<>();

    private void add(Entry entry) {
        long lsn = 3 * entry.offset() + entry.epoch();
        kept.add(entry, lsn);
        expected.add(new Kept(entry, lsn));
    }

    private void addWrites(int count, int bytes) {
        for (int i = 0; i < count; i++) add(new Entry(new Position(1, kept.size() + 1), false, new byte[bytes]));
    }

    @Test
    void onlyEntriesWellBelowTheOffsetArePacked() {
        addWrites(200, 10);
        kept.packUpTo(100);
        assertThat(kept.entry(63)).isNotSameAs(expected.get(63).entry());
        assertThat(kept.entry(64)).isSameAs(expected.get(64).entry());
    }

    @Test
    void aLongPayloadIsNotCopied() {
        addWrites(100, PackedEntries.PAYLOAD_BYTES_MAX + 1);
        kept.packUpTo(100);
        assertThat(kept.entry(0)).isSameAs(expected.getFirst().entry());
    }

    @Test
    void aBlockLetsGoOfLongPayloadsThatWereReleased() {
        addWrites(PackedEntries.COUNT, PackedEntries.PAYLOAD_BYTES_MAX + 1);
        var block = new PackedEntries(expected);
        block.releaseBefore(5);
        assertThat(block.payloadBytes(4)).isZero();
        assertThat(block.entry(5)).isSameAs(expected.get(5).entry());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void generatedChangesLeaveTheSameEntriesAsInAList(long seed) {
        var random = new SplittableRandom(seed);
        long epoch = 1;
        long end = 0;
        for (int step = 0; step < 1_000; step++) {
            long somewhere = end - random.nextInt(-2, expected.size() + 3);
            switch (random.nextInt(8)) {
                case 0 -> {
                    kept.removeUpTo(somewhere);
                    expected.removeIf(one -> one.entry().offset() <= somewhere);
                }
                case 1 -> {
                    kept.removeAbove(somewhere);
                    expected.removeIf(one -> one.entry().offset() > somewhere);
                    end = Math.clamp(somewhere, 0, end);
                }
                case 2, 3 -> kept.packUpTo(random.nextBoolean() ? end : somewhere);
                case 4 -> add(Entry.opening(new Position(++epoch, ++end)));
                default -> {
                    for (int i = random.nextInt(100); i > 0; i--) add(write(new Position(epoch, ++end), random));
                }
            }
            assertSameEntries();
        }
        kept.clear();
        assertThat(kept.isEmpty()).isTrue();
    }

    private static Entry write(Position position, SplittableRandom random) {
        byte[] payload = new byte[random.nextInt(20) == 0 ? random.nextInt(1_020, 1_030) : random.nextInt(30)];
        random.nextBytes(payload);
        return new Entry(position, random.nextBoolean(), payload);
    }

    private void assertSameEntries() {
        List<String> found = new ArrayList<>();
        for (int i = 0; i < kept.size(); i++) {
            found.add(text(kept.entry(i), kept.position(i), kept.payloadBytes(i), kept.lsn(i)));
        }
        assertThat(found)
                .isEqualTo(expected.stream()
                        .map(one -> text(
                                one.entry(), one.entry().position(), one.entry().payload().length, one.lsn()))
                        .toList());
    }

    private static String text(Entry entry, Position position, int payloadBytes, long lsn) {
        return entry + " " + entry.kind() + " " + position + " " + payloadBytes + " " + lsn;
    }
}
