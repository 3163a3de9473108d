package io.quorate.core.log;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;
import java.util.List;

/// An entry of a partition's log.
///
/// @param isEarly whether its reply may leave before the entry is committed (`ack=leader` or `durability=buffered`);
///     the loss ledger lists such an entry if it is cut
/// @param payload content, encoded as its kind requires; not copied
public record Entry(Position position, Kind kind, boolean isEarly, byte[] payload) {
    /// Purpose of an entry.
    public enum Kind {
        /// A write set.
        EFFECTS,
        /// Empty: the first entry of a leader in its epoch.
        OPENING,
        /// The replica set from this entry on, in a partition that keeps its replica set in its own log.
        REPLICA_SET
    }

    private static final int EFFECTS_TAG = 0;
    private static final int EARLY_EFFECTS_TAG = 1;
    private static final int OPENING_TAG = 2;
    private static final int REPLICA_SET_TAG = 3;

    private static final byte[] NOTHING = new byte[0];

    /// An entry with a write set.
    public Entry(Position position, boolean isEarly, byte[] payload) {
        this(position, Kind.EFFECTS, isEarly, payload);
    }

    /// The first entry of a leader in its epoch.
    static Entry opening(Position position) {
        return new Entry(position, Kind.OPENING, false, NOTHING);
    }

    /// The entry that puts a replica set in force.
    static Entry replicaSet(Position position, List<NodeId> nodes) {
        var sink = new ByteSink(1 + NodeId.BYTES * nodes.size());
        Fields.put(sink, nodes, NodeId::encode);
        return new Entry(position, Kind.REPLICA_SET, false, sink.toByteArray());
    }

    /// True if the entry only opens an epoch.
    public boolean isOpening() {
        return kind == Kind.OPENING;
    }

    /// The nodes named by an entry of the kind `REPLICA_SET`.
    ///
    /// @throws MalformedException if the payload is not a replica set
    List<NodeId> replicaSet() {
        return ReplicaSets.decodeNodes(new ByteSource(payload));
    }

    public long epoch() {
        return position.epoch();
    }

    /// Offset in the log, counted from 1.
    public long offset() {
        return position.offset();
    }

    /// Appends the encoded entry, without its position, to a sink.
    void encode(ByteSink sink) {
        sink.putByte(
                switch (kind) {
                    case EFFECTS -> isEarly ? EARLY_EFFECTS_TAG : EFFECTS_TAG;
                    case OPENING -> OPENING_TAG;
                    case REPLICA_SET -> REPLICA_SET_TAG;
                });
        sink.putSized(payload);
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not an entry
    static Entry decode(Position position, ByteSource source) {
        int tag = source.getByte();
        Kind kind = switch (tag) {
            case EFFECTS_TAG, EARLY_EFFECTS_TAG -> Kind.EFFECTS;
            case OPENING_TAG -> Kind.OPENING;
            case REPLICA_SET_TAG -> Kind.REPLICA_SET;
            default -> throw new MalformedException("unknown kind of log entry: " + tag);
        };
        var entry = new Entry(position, kind, tag == EARLY_EFFECTS_TAG, source.getSized());
        if (kind == Kind.REPLICA_SET) entry.replicaSet();
        return entry;
    }

    /// Entries with equal texts are equal, except for collisions of the payloads' 32-bit hashes.
    @Override
    public String toString() {
        return position
                + (isEarly ? "early" : "")
                + switch (kind) {
                    case EFFECTS -> ":" + Arrays.hashCode(payload);
                    case OPENING -> "";
                    case REPLICA_SET -> ":" + replicaSet();
                };
    }
}
