package io.quorate.core.partition;

/// The cluster's setting `gather`, and the origin of a gathered prefix. The names are part of the encoding.
public enum GatherMode {
    /// The cluster chooses prefixes by the requests that it sees.
    AUTO,
    /// Only `GATHER ADD` and `GATHER REMOVE` change them.
    MANUAL
}
