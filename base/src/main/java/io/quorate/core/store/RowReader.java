package io.quorate.core.store;

import java.util.Arrays;

/// Makes an object of a row, whose bytes may lie in a cache among those of other rows.
@FunctionalInterface
public interface RowReader<T> {
    /// @param row valid only during the call
    T read(Row row);

    /// The key and the value of a row, as parts of arrays that must be neither changed nor kept.
    final class Row {
        /// The beginning of the key, which the array lacks.
        private final byte[] prefix;

        private byte[] keyBytes = OrderedStore.ABSENT;
        private int keyFrom;
        private int keyTo;
        private byte[] valueBytes = OrderedStore.ABSENT;
        private int valueFrom;
        private int valueTo;

        /// True if the value is an array of its own, which never changes.
        private boolean isValueShared;

        public Row() {
            this(new byte[0]);
        }

        Row(byte[] prefix) {
            this.prefix = prefix;
        }

        /// Moves to a row of a page.
        public Row at(Page.Row row) {
            keyBytes = row.key().bytes();
            keyFrom = 0;
            keyTo = keyBytes.length;
            valueBytes = row.value();
            valueFrom = 0;
            valueTo = valueBytes.length;
            isValueShared = true;
            return this;
        }

        /// Moves to an array with many rows.
        void in(byte[] bytes) {
            keyBytes = bytes;
            valueBytes = bytes;
            isValueShared = false;
        }

        /// Moves to a row [in][#in] that array, whose value follows its key.
        void at(int from, int middle, int to) {
            keyFrom = from - prefix.length;
            keyTo = middle;
            valueFrom = middle;
            valueTo = to;
        }

        /// A copy of the key from an index on.
        public byte[] key(int from) {
            if (from >= prefix.length) return Arrays.copyOfRange(keyBytes, keyFrom + from, keyTo);
            byte[] key = Arrays.copyOfRange(prefix, from, keyTo - keyFrom);
            int rest = keyFrom + prefix.length;
            System.arraycopy(keyBytes, rest, key, prefix.length - from, keyTo - rest);
            return key;
        }

        /// The array with the key of an element, which begins at [#keyFrom()]. Its first [Key#ELEMENT_PREFIX] bytes
        /// may be missing there.
        public byte[] keyBytes() {
            return keyBytes;
        }

        public int keyFrom() {
            return keyFrom;
        }

        /// The value. It may be kept, but not changed.
        public byte[] value() {
            if (isValueShared) return valueBytes;
            return valueFrom == valueTo ? PackedPage.NO_BYTES : Arrays.copyOfRange(valueBytes, valueFrom, valueTo);
        }

        /// The array with the value, which begins at [#valueFrom()].
        public byte[] valueBytes() {
            return valueBytes;
        }

        public int valueFrom() {
            return valueFrom;
        }

        public int valueLength() {
            return valueTo - valueFrom;
        }

        public boolean hasValue(byte[] value) {
            return Arrays.equals(valueBytes, valueFrom, valueTo, value, 0, value.length);
        }

        /// True if the key is in front of another one with the same [#prefix].
        boolean isBelow(byte[] key) {
            int from = prefix.length;
            return Arrays.compareUnsigned(keyBytes, keyFrom + from, keyTo, key, from, key.length) < 0;
        }

        /// The row as one that may be kept.
        Page.Row copy() {
            return new Page.Row(new RowKey(key(0)), value(), valueLength());
        }

        /// Bytes of the key and the value.
        int bytes() {
            return keyTo - keyFrom + valueLength();
        }
    }
}
