package io.quorate.core.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.commitlog.SegmentPool.SegmentFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SegmentPoolTest {
    private static final int SEGMENT_BYTES = 4_096;

    private final AskedDisk disk = new AskedDisk();
    private final Told told = new Told();

    private SegmentPool pool(SegmentFile... leftovers) {
        SegmentPool pool = new SegmentPool(disk, Appender.SMALL, 10, List.of(leftovers), told);
        pool.work();
        return pool;
    }

    private static SegmentFile file(long sequence, long bytes) {
        return new SegmentFile(SegmentName.of(sequence), bytes);
    }

    private static String create(long sequence, long bytes) {
        return "create " + SegmentName.of(sequence) + " " + bytes;
    }

    private static String recycle(long from, long to) {
        return "rename " + SegmentName.of(from) + " " + SegmentName.of(to);
    }

    @Test
    void oneThingAtATimeIsAskedOfTheDiskAndNumbersFollowEachOther() {
        SegmentPool pool = pool(file(1, SEGMENT_BYTES), file(2, SEGMENT_BYTES), file(3, SEGMENT_BYTES));
        String delete = "delete " + SegmentName.of(3);
        for (String asked : List.of(recycle(1, 10), recycle(2, 11), delete, create(12, 2 * SEGMENT_BYTES))) {
            pool.want(SEGMENT_BYTES + 1);
            pool.work();
            assertThat(disk.asked).containsExactly(asked);
            disk.done();
        }
        assertThat(disk.asked).isEmpty();
    }

    @Test
    void aSpareOfExactlyTheSizeWillDo() {
        SegmentPool pool = pool();
        disk.done();
        assertThat(pool.has(SEGMENT_BYTES)).isTrue();
        assertThat(pool.has(SEGMENT_BYTES + 1)).isFalse();
        assertThat(pool.take(SEGMENT_BYTES)).isEqualTo(file(10, SEGMENT_BYTES));
        assertThat(disk.asked).as("the next is made at once").containsExactly(create(11, SEGMENT_BYTES));
    }

    @Test
    void aBatchThatKeepsGrowingGetsItsSegment() {
        SegmentPool pool = pool();
        disk.done();
        long bytes = 10L * SEGMENT_BYTES;
        for (int made = 0; made < 2; made++) {
            pool.want(bytes);
            bytes += SEGMENT_BYTES;
            pool.want(bytes);
            disk.done();
        }
        assertThat(pool.has(bytes)).isTrue();
        assertThat(disk.asked).isEmpty();
    }

    @Test
    void aFullDiskIsToldAndADeletedFileMakesRoom() {
        SegmentPool pool = pool();
        disk.answer(new Disk.Outcome.NoSpace("full"));
        assertThat(pool.isFull()).isTrue();
        assertThat(told.changes).isEqualTo(1);
        assertThat(disk.asked).isEmpty();

        pool.retire(new Segment(SegmentName.of(5), 3 * SEGMENT_BYTES, 1));
        assertThat(disk.asked).containsExactly("delete " + SegmentName.of(5));
        disk.done();
        assertThat(pool.isFull()).isFalse();
        assertThat(disk.asked).containsExactly(create(11, SEGMENT_BYTES));
    }

    @Test
    void aFileThatCouldNotBeRenamedForWantOfSpaceIsTriedAgain() {
        SegmentPool pool = pool(file(1, SEGMENT_BYTES));
        disk.answer(new Disk.Outcome.NoSpace("full"));
        pool.retry();
        assertThat(disk.asked).containsExactly(recycle(1, 11));
        disk.done();
        assertThat(pool.take(1)).isEqualTo(file(11, SEGMENT_BYTES));
    }

    @Test
    void aDiskThatFailsIsToldForEachOperation() {
        pool();
        disk.answer(new Disk.Outcome.Failed("broken"));
        pool(file(1, SEGMENT_BYTES));
        disk.answer(new Disk.Outcome.Failed("broken"));
        pool(file(1, 1));
        disk.answer(new Disk.Outcome.Failed("broken"));
        assertThat(told.failures).containsExactly("broken", "broken", "broken");
    }

    private static final class Told implements SegmentPool.Owner {
        private final List<String> failures = new ArrayList<>();
        private int changes;

        @Override
        public void poolChanged() {
            changes++;
        }

        @Override
        public void recycled(String from, String to) {}

        @Override
        public void poolFailed(String why) {
            failures.add(why);
        }
    }

    /// A disk that completes an operation when the test asks for it.
    private static final class AskedDisk implements Disk {
        private final List<String> asked = new ArrayList<>();
        private final Deque<Consumer<Outcome>> waiting = new ArrayDeque<>();

        void done() {
            answer(new Outcome.Done());
        }

        void answer(Outcome outcome) {
            asked.removeFirst();
            waiting.remove().accept(outcome);
        }

        private void ask(String what, Consumer<Outcome> then) {
            asked.add(what);
            waiting.add(then);
        }

        @Override
        public void create(String file, long bytes, Consumer<Outcome> then) {
            ask("create " + file + " " + bytes, then);
        }

        @Override
        public void rename(String from, String to, Consumer<Outcome> then) {
            ask("rename " + from + " " + to, then);
        }

        @Override
        public void delete(String file, Consumer<Outcome> then) {
            ask("delete " + file, then);
        }

        @Override
        public SortedMap<String, Long> list() {
            return new TreeMap<>();
        }

        @Override
        public byte[] read(String file, long position, int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void write(
                String file,
                long position,
                byte[] bytes,
                int offset,
                int length,
                boolean sync,
                Consumer<Outcome> then) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void sync(String file, Consumer<Outcome> then) {
            throw new UnsupportedOperationException();
        }
    }
}
