package io.quorate.spark.store;

import java.util.Locale;

/// The values of the option `row`.
public enum RowKind {
    /// A hash, with a field for each column.
    HASH,
    /// A string with one object of JSON.
    JSON,
    /// An entry of a stream.
    STREAM;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
