package io.quorate.core.command.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CollidingKeys;
import io.quorate.core.command.Course;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.ScanPart;
import io.quorate.core.store.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `SCAN` over partitions whose leaders use exact places instead of cursors, as leaders of every version do.
class ClusterCursorTest {
    private static final int PARTITIONS = 8;
    /// Each range of slots has two partitions, as with two placement classes.
    private static final int SLOTS = 2 * 16_384 / PARTITIONS;

    private final List<List<Key>> partitions = new ArrayList<>();

    /// A partition with all slots, as those of tables with `partition=one`.
    private boolean hasWhole;

    private final Layout layout = new Layout() {
        @Override
        public int partitionOf(byte[] key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Area> areas() {
            List<Area> areas = new ArrayList<>();
            if (hasWhole) areas.add(new Area(PARTITIONS, 0, 16_384));
            for (int i = 0; i < PARTITIONS; i++) areas.add(new Area(i, i / 2 * SLOTS, SLOTS));
            return areas;
        }
    };

    ClusterCursorTest() {
        for (int i = 0; i <= PARTITIONS; i++) partitions.add(new ArrayList<>());
    }

    private void put(byte[] bytes, int number) {
        Key key = Key.of(bytes);
        boolean isInWhole = hasWhole && number % 3 == 0;
        partitions
                .get(isInWhole ? PARTITIONS : key.slot() / SLOTS * 2 + number % 2)
                .add(key);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 10, 1_000})
    void eachKeyIsGivenOnceAndEveryCursorIsExactAsAFloatingPointNumber(int count) {
        assertThat(largestCursor(count)).isLessThan(1L << 53);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 10, 1_000})
    void aPartitionWithAllSlotsIsReadTogetherWithTheOthers(int count) {
        hasWhole = true;
        assertThat(largestCursor(count)).isLessThan(1L << 53);
    }

    /// Scans all keys and checks that each is returned once.
    private long largestCursor(int count) {
        int number = 0;
        // First about 40 keys of one slot share a cursor, then 2.
        for (byte[] key : CollidingKeys.near(300, ScanCursor.STEP / 40)) put(key, number++);
        for (byte[] key : CollidingKeys.near(500, ScanCursor.STEP / 2 + 1).subList(300, 500)) put(key, number++);
        for (int i = 0; i < 300; i++) put(Numbers.bytes(i), number++);
        for (List<Key> keys : partitions) keys.sort((one, other) -> Long.compare(placeOf(one), placeOf(other)));
        List<String> seen = new ArrayList<>();
        long largest = 0;
        String cursor = "0";
        do {
            byte[][] request = {bytes("SCAN"), bytes(cursor), bytes("COUNT"), bytes("" + count)};
            Course course = ClusterCursor.of(request, layout, 1);
            Course.Step step = course.next(List.of());
            while (step instanceof Course.Step.Ask(List<Course.Part> parts)) {
                step = course.next(parts.stream().map(this::answer).toList());
            }
            ScanPart page = ScanPart.of(((Course.Step.Answer) step).reply());
            largest = Math.max(largest, page.next());
            cursor = "" + page.next();
            for (Reply key : page.keys()) seen.add(new String(ScanPart.bytes(key), StandardCharsets.ISO_8859_1));
        } while (!cursor.equals("0"));
        assertThat(seen).hasSize(number).doesNotHaveDuplicates();
        return largest;
    }

    /// The reply of a leader: the requested number of keys from a place on, and the place of the next key.
    private Reply answer(Course.Part part) {
        byte[][] request = part.request();
        long from = Numbers.unsigned(request[1]);
        long count = Numbers.unsigned(request[request.length - 1]);
        List<Key> keys = partitions.get(part.partition());
        List<Reply> found = new ArrayList<>();
        for (Key key : keys) {
            if (placeOf(key) < from) continue;
            if (found.size() == count) return page(placeOf(key), found);
            found.add(Reply.bulk(key.bytes()));
        }
        return page(0, found);
    }

    private static Reply page(long next, List<Reply> found) {
        return Reply.array(List.of(Reply.bulk(Numbers.bytes(next)), Reply.array(found)));
    }

    private static long placeOf(Key key) {
        return Key.placeOf(key.head());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
