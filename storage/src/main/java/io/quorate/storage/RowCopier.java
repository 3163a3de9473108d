package io.quorate.storage;

import java.util.Arrays;
import org.rocksdb.RocksIterator;

/// Copies keys and values out of an iterator through one buffer: an array that native code allocates costs more than
/// the second copy. For one thread.
final class RowCopier {
    /// Longest key or value that goes through the buffer.
    private static final int BYTES_MAX = 1_024;

    private final byte[] room = new byte[BYTES_MAX];

    byte[] key(RocksIterator iterator) {
        int length = iterator.key(room);
        return length <= room.length ? Arrays.copyOf(room, length) : iterator.key();
    }

    byte[] value(RocksIterator iterator) {
        int length = iterator.value(room);
        return length <= room.length ? Arrays.copyOf(room, length) : iterator.value();
    }
}
