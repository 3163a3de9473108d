package io.quorate.core.commitlog;

import io.quorate.core.commitlog.SegmentPool.SegmentFile;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSource;
import org.jspecify.annotations.Nullable;

/// Reads a segment through a window, so that memory does not depend on its size.
final class SegmentReader {
    /// Size of the window, which grows for larger batches.
    private static final int WINDOW_BYTES = 256 << 10;

    private final Disk disk;
    private final SegmentFile file;
    private final Rules rules;
    private final long sequence;
    private byte[] window = new byte[0];
    private long windowStart;

    SegmentReader(Disk disk, SegmentFile file, Rules rules) {
        this.disk = disk;
        this.file = file;
        this.rules = rules;
        sequence = SegmentName.sequence(file.name());
    }

    SegmentFile file() {
        return file;
    }

    long sequence() {
        return sequence;
    }

    /// The header at a position; null if the bytes there cannot be one.
    @Nullable
    BatchHeader headerAt(long position) {
        return load(position, BatchHeader.BYTES) ? BatchHeader.read(window, (int) (position - windowStart)) : null;
    }

    /// True if the batch with this header is complete and undamaged.
    boolean isIntact(long position, BatchHeader header) {
        if (!load(position, header.length())) return false;
        return !rules.hold(Rule.CHECKSUM_IS_VERIFIED)
                || BatchHeader.checksum(window, (int) (position - windowStart), header.length()) == header.crc();
    }

    /// The records of a batch, as far as the file contains them.
    ByteSource records(long position, BatchHeader header) {
        int length = (int) Math.min(header.length(), file.bytes() - position);
        load(position, length);
        int from = (int) (position - windowStart) + BatchHeader.BYTES;
        return new ByteSource(window, from, length - BatchHeader.BYTES);
    }

    /// Searches the rest of the file, from a position on, for intact batches from its current use. Returns the
    /// highest LSN that one of them notes as synced; 0 if there is none. Examines every byte, because damage may
    /// have destroyed the lengths that lead from batch to batch.
    long highestSyncedLsn(long from) {
        long highest = 0;
        long position = from;
        while (load(position, BatchHeader.BYTES)) {
            int at = nextMagic((int) (position - windowStart));
            position = windowStart + at;
            if (at > window.length - BatchHeader.BYTES) continue; // the next window covers it
            BatchHeader header = BatchHeader.read(window, at);
            if (header != null
                    && header.segment() == sequence
                    && header.syncedLsn() > highest
                    && isIntact(position, header)) {
                highest = header.syncedLsn();
            }
            position++;
        }
        return highest;
    }

    /// The next position in the window with the first byte of a batch. If there is none, the first position without
    /// room for a header. A separate loop, because it runs over whole segments at each start.
    private int nextMagic(int from) {
        byte first = (byte) (BatchHeader.MAGIC >>> 24);
        int at = from;
        while (at <= window.length - BatchHeader.BYTES && window[at] != first) at++;
        return at;
    }

    /// Moves the window to cover these bytes; false if the file ends before.
    private boolean load(long position, int length) {
        if (position + length > file.bytes()) return false;
        if (windowStart <= position && position + length <= windowStart + window.length) return true;
        window = disk.read(
                file.name(), position, (int) Math.min(Math.max(length, WINDOW_BYTES), file.bytes() - position));
        windowStart = position;
        return window.length >= length;
    }
}
