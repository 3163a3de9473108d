package io.quorate.core.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.commitlog.SegmentPool.SegmentFile;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SegmentReaderTest {
    private static final long SEQUENCE = 9;
    private static final int WINDOW_BYTES = 256 << 10;

    private final ReadDisk disk = new ReadDisk(new byte[3 * WINDOW_BYTES]);
    private final SegmentReader reader = disk.reader();

    /// @return a complete batch with one record
    private static byte[] batch(long firstLsn, int payloadBytes, long syncedLsn) {
        BatchBuilder builder = new BatchBuilder(1 << 20);
        builder.begin(firstLsn);
        builder.add(0, 1, 1, sink -> sink.putBytes(new byte[payloadBytes]), true);
        builder.finish(SEQUENCE, 0, syncedLsn);
        return Arrays.copyOf(builder.array(), builder.size());
    }

    private int put(int position, byte[] batch) {
        System.arraycopy(batch, 0, disk.file, position, batch.length);
        return position + batch.length;
    }

    @Test
    void aSegmentIsReadInWindowsEachOnce() {
        int end = 0;
        for (int lsn = 1; end < 2 * WINDOW_BYTES; lsn++) end = put(end, batch(lsn, 1_000, 0));

        long lsn = 1;
        long position = 0;
        for (BatchHeader header = reader.headerAt(0); header != null; header = reader.headerAt(position)) {
            assertThat(header.firstLsn()).isEqualTo(lsn);
            assertThat(reader.isIntact(position, header)).isTrue();
            assertThat(LogRecord.read(reader.records(position, header), lsn).payload())
                    .hasSize(1_000);
            lsn++;
            position += header.length();
        }
        assertThat(position).isEqualTo(end);
        assertThat(disk.reads).hasSize(3);
    }

    @Test
    void aBatchLargerThanTheWindowIsReadWhole() {
        int end = put(100, batch(1, WINDOW_BYTES + 1_000, 0));
        BatchHeader header = Objects.requireNonNull(reader.headerAt(100));
        assertThat(100 + header.length()).isEqualTo(end);
        assertThat(reader.isIntact(100, header)).isTrue();
    }

    @Test
    void aBatchMayEndWithTheFileAndNotBehindIt() {
        byte[] batch = batch(1, 10, 0);
        ReadDisk exactDisk = new ReadDisk(batch);
        SegmentReader exact = exactDisk.reader();
        BatchHeader header = Objects.requireNonNull(exact.headerAt(0));
        assertThat(exact.isIntact(0, header)).isTrue();
        assertThat(exactDisk.reads).hasSize(1);

        byte[] behindAnother = new byte[100 + batch.length - 1];
        System.arraycopy(batch, 0, behindAnother, 100, batch.length - 1);
        SegmentReader torn = new ReadDisk(behindAnother).reader();
        assertThat(torn.isIntact(100, header)).isFalse();
        ByteSource records = torn.records(100, header);
        assertThat(records.remaining()).isEqualTo(batch.length - 1 - BatchHeader.BYTES);
        assertThat(records.getInt()).as("bytes of the record").isEqualTo(3 + 10);
        assertThat(new ReadDisk(Arrays.copyOf(batch, BatchHeader.BYTES))
                        .reader()
                        .headerAt(0))
                .isEqualTo(header);
        assertThat(new ReadDisk(Arrays.copyOf(batch, BatchHeader.BYTES - 1))
                        .reader()
                        .headerAt(0))
                .isNull();
    }

    /// The synced LSN in a batch is found wherever the batch is: also across two windows, behind a byte that looks
    /// like the start of a batch, and at the end of the file.
    @Test
    void theNotesOfAHarmedSegmentAreFoundAtAnyPlace() {
        byte[] batch = batch(50, 10, 7);
        int last = disk.file.length - batch.length;
        for (int position : new int[] {
            0,
            1,
            WINDOW_BYTES - batch.length,
            WINDOW_BYTES - BatchHeader.BYTES - 1,
            WINDOW_BYTES - BatchHeader.BYTES,
            WINDOW_BYTES - BatchHeader.BYTES + 1,
            WINDOW_BYTES - 1,
            WINDOW_BYTES,
            last
        }) {
            Arrays.fill(disk.file, (byte) 0);
            put(position, batch);
            assertThat(disk.reader().highestSyncedLsn(0)).as("at " + position).isEqualTo(7);
            if (position > 0) disk.file[position - 1] = batch[0];
            assertThat(disk.reader().highestSyncedLsn(0)).as("at " + position).isEqualTo(7);
            assertThat(disk.reader().highestSyncedLsn(position))
                    .as("from " + position)
                    .isEqualTo(7);
            assertThat(disk.reader().highestSyncedLsn(position + 1)).isZero();
        }
    }

    @Test
    void theHighestNoteCountsAndHarmedOnesDoNot() {
        int end = put(0, batch(50, 10, 7));
        int third = put(end, batch(50, 10, 9));
        put(third, batch(50, 10, 8));
        assertThat(disk.reader().highestSyncedLsn(0)).isEqualTo(9);
        disk.file[third - 1]++;
        assertThat(disk.reader().highestSyncedLsn(0)).isEqualTo(8);
    }

    /// A file whose reads are recorded.
    private static final class ReadDisk implements Disk {
        private final byte[] file;
        private final List<Long> reads = new ArrayList<>();

        ReadDisk(byte[] file) {
            this.file = file;
        }

        SegmentReader reader() {
            return new SegmentReader(this, new SegmentFile(SegmentName.of(SEQUENCE), file.length), Rules.ALL);
        }

        @Override
        public byte[] read(String name, long position, int length) {
            assertThat(position + length)
                    .as("nothing is asked for behind the end")
                    .isLessThanOrEqualTo(file.length);
            reads.add(position);
            return Arrays.copyOfRange(file, (int) position, (int) position + length);
        }

        @Override
        public SortedMap<String, Long> list() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void create(String name, long bytes, Consumer<Outcome> then) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void write(
                String name,
                long position,
                byte[] bytes,
                int offset,
                int length,
                boolean sync,
                Consumer<Outcome> then) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void sync(String name, Consumer<Outcome> then) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void rename(String from, String to, Consumer<Outcome> then) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(String name, Consumer<Outcome> then) {
            throw new UnsupportedOperationException();
        }
    }
}
