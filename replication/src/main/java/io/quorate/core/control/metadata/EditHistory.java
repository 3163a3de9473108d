package io.quorate.core.control.metadata;

import java.util.OptionalLong;

/// A part of the metadata that is changed by compare-and-set on its version, and that remembers its newest changes.
public interface EditHistory {
    long version();

    /// The wish of the change that has replaced a version; empty if it is too long ago.
    OptionalLong wishAfter(long replaced);
}
