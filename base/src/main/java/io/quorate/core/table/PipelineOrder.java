package io.quorate.core.table;

import java.util.Locale;

/// The cluster's setting `pipeline-order`: which requests of a connection take effect in the order in which they were
/// sent.
public enum PipelineOrder {
    /// All requests to tables whose reads are linearizable.
    CONNECTION,

    /// The requests to one key. Requests to different partitions run side by side.
    KEY;

    /// The value as settings give it.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
