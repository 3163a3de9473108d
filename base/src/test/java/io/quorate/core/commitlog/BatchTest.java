package io.quorate.core.commitlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.wire.ByteSink;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class BatchTest {
    private final BatchBuilder builder = new BatchBuilder(4_096);

    private static byte[] bytes(BatchBuilder batch) {
        return Arrays.copyOf(batch.array(), batch.size());
    }

    /// Existing logs have this format, so it must not change.
    @Test
    void theBytesOnDiskAreThese() {
        builder.begin(7);
        builder.add(1, 2, 3, sink -> sink.putBytes(new byte[] {(byte) 0xab}), true);
        int crc = builder.finish(5, 0x01020304, 6);
        assertThat(HexFormat.of().formatHex(bytes(builder)))
                .isEqualTo("514c4231" + HexFormat.of().toHexDigits(crc) + "00000034" + "0000000000000005"
                        + "0000000000000007" + "00000001" + "01020304" + "0000000000000006" + "00000004" + "010203ab");
        assertThat(crc).as("CRC-32C from the length on").isEqualTo(0xd45faa5f);
    }

    @Test
    void aNewBatchIsEmpty() {
        assertThat(builder.isEmpty()).isTrue();
        assertThat(builder.size()).isEqualTo(BatchHeader.BYTES);
        assertThat(builder.lastLsn()).isZero();
    }

    @Test
    void anEncoderThatThrowsAddsNothingToTheLastBatchEither() {
        builder.add(0, 1, 1, sink -> sink.putInt(7), true);
        int size = builder.size();
        assertThatThrownBy(() -> builder.add(
                        0,
                        1,
                        2,
                        sink -> {
                            sink.putLong(-1);
                            throw new IllegalStateException("too large");
                        },
                        true))
                .isInstanceOf(IllegalStateException.class);
        int crc = builder.finish(1, 0, 0);
        assertThat(builder.size()).isEqualTo(size);
        assertThat(BatchHeader.checksum(builder.array(), 0, size)).isEqualTo(crc);
    }

    @Test
    void anUnusuallyLargeBatchKeepsNoMemory() {
        builder.add(0, 1, 1, sink -> sink.putBytes(new byte[100_000]), true);
        builder.release();
        assertThat(builder.array()).hasSizeLessThanOrEqualTo(4_096);
        builder.begin(2);
        builder.add(0, 1, 1, sink -> sink.putBytes(new byte[100_000]), true);
        builder.begin(3);
        assertThat(builder.array()).hasSizeLessThanOrEqualTo(4_096);
        assertThat(new BatchBuilder(1 << 20).array())
                .as("grows when it is needed")
                .hasSize(64 << 10);
    }

    @Test
    void aHeaderOfImpossibleNumbersIsNone() {
        assertThat(read(BatchHeader.BYTES, 1, 1, 0, 0)).isTrue();
        assertThat(read(BatchHeader.BYTES - 1, 1, 1, 0, 0)).as("a length").isFalse();
        assertThat(read(BatchHeader.BYTES, -1, 1, 0, 0)).as("a segment").isFalse();
        assertThat(read(BatchHeader.BYTES, 1, 0, 0, -1)).as("a first record").isFalse();
        assertThat(read(BatchHeader.BYTES, 1, 1, -1, 0))
                .as("a number of records")
                .isFalse();
        assertThat(read(BatchHeader.BYTES, 1, 1, 0, -1)).as("a synced record").isFalse();
        assertThat(read(BatchHeader.BYTES, 1, 5, 0, 4)).isTrue();
        assertThat(read(BatchHeader.BYTES, 1, 5, 0, 5))
                .as("synced before it was written")
                .isFalse();
    }

    private static boolean read(int length, long segment, long firstLsn, int recordCount, long syncedLsn) {
        ByteSink sink = new ByteSink(BatchHeader.BYTES);
        BatchHeader.reserve(sink);
        BatchHeader.fill(sink, segment, firstLsn, recordCount, 0, syncedLsn);
        sink.setInt(8, length);
        return BatchHeader.read(sink.array(), 0) != null;
    }
}
