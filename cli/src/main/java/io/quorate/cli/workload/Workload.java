package io.quorate.cli.workload;

import java.io.IOException;
import java.util.stream.Stream;

/// Operations on keys of their own, and the check of a promise. Several clients call [#step] at once.
public interface Workload {
    /// The promise.
    String name();

    /// Carries out one operation, and records its outcome.
    ///
    /// @throws IOException if the operation has failed, or its outcome is unknown
    void step(Session session) throws IOException;

    /// Judges, once all clients have ended. May be repeated.
    ///
    /// @throws IOException if the data cannot be read now
    Finding check(Session session) throws IOException;

    /// All keys that may have been written.
    Stream<String> keys();
}
