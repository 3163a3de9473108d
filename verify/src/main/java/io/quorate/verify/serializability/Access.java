package io.quorate.verify.serializability;

/// One step of a transaction. Each key holds a list, which is empty at first.
public sealed interface Access {
    String key();

    /// Reads the whole list.
    record Read(String key) implements Access {
        @Override
        public String toString() {
            return "read(" + key + ")";
        }
    }

    /// Adds an element at the end of the list.
    ///
    /// @param element is appended to this key only once in the whole history, also by a retry
    record Append(String key, long element) implements Access {
        @Override
        public String toString() {
            return "append(" + key + ", " + element + ")";
        }
    }
}
