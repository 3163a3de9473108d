package io.quorate.core.identity;

/// A value that one node writes and others read.
public interface Versioned {
    /// The [FeatureLevel] that a program needs to read the value. Values added after the first release override
    /// this.
    default int levelNeeded() {
        return FeatureLevel.FIRST;
    }
}
