package io.quorate.spark.write;

/// Takes changes. Those of one key follow each other.
interface Sink extends AutoCloseable {
    void add(Change change);

    /// Returns when the store has all changes.
    void finish();

    /// Releases the connection. Changes since the last [#finish] may or may not be written.
    @Override
    void close();
}
