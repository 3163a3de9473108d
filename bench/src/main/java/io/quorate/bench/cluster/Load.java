package io.quorate.bench.cluster;

/// The load of a row.
///
/// @param connections number of connections, each with one pipeline in flight
/// @param pipeline requests in a pipeline, at least 1
/// @param isByKey whether Quorate has `pipeline-order=key`
record Load(Operation operation, int connections, int pipeline, boolean isByKey) {
    Load(Operation operation, int connections, int pipeline) {
        this(operation, connections, pipeline, false);
    }

    /// A kind of request.
    enum Operation {
        /// Synced by a majority, or the closest equivalent of the store.
        WRITE,
        /// As [#WRITE], through nodes that may have to ask another one.
        WRITE_ANYWHERE,
        /// Held by a majority, and synced a second later.
        BUFFERED_WRITE,
        /// As [#BUFFERED_WRITE], through a Java client with one connection per node that all requests share.
        BUFFERED_WRITE_FROM_JAVA,
        /// Sees every write that was acknowledged before, if the store can guarantee that.
        READ,
        /// As [#READ], through nodes that may have to ask another one.
        READ_ANYWHERE,
        /// Without a leader: held by two of three replicas, and synced there.
        WRITE_W2_SYNCED,
        /// Without a leader: held by two of three replicas, and synced later.
        WRITE_W2,
        /// Without a leader: held by one of three replicas, and synced later.
        WRITE_W1,
        /// Without a leader: the newest value of two of three replicas.
        READ_R2,
        /// Without a leader: the value of one replica.
        READ_R1,
        /// Adds 1 to a counter, with the guarantee of [#WRITE_W2].
        INCREMENT,
        /// Adds a member to a set, with the guarantee of [#WRITE_W2].
        ADD_MEMBER,
        /// Takes a free lock and releases it, through a Java client; each step as durable as [#WRITE].
        LOCK,
        /// As [#READ_ANYWHERE], but sees only what its connection has written and seen: each node reads its own copy.
        CAUSAL_READ,
        /// Adds 1 to a counter, with the guarantee of [#WRITE].
        COUNT,
        /// As [#COUNT], under a new token of `ONCE`.
        COUNT_ONCE,
        /// Changes two keys in one transaction, with the guarantee of [#WRITE], through any node.
        TRANSFER,
        /// Reads ten keys at one moment, through any node.
        READ_TEN,
        /// Reads ten keys, each at some past moment, through any node.
        READ_TEN_EVENTUAL
    }
}
