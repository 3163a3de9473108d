package io.quorate.core.identity;

/// One shard of a node: the address of everything that nodes send each other.
///
/// @param number from 0. The first shard runs `system` and the failure detector
public record ShardId(NodeId node, int number) implements Comparable<ShardId> {
    public static final int FIRST = 0;

    /// Most shards of a node.
    public static final int COUNT_MAX = 64;

    /// Bits of a serial number below the shard's number: see [#firstSerial].
    private static final int SERIAL_BITS = 48;

    public static ShardId first(NodeId node) {
        return new ShardId(node, FIRST);
    }

    /// The shard of a node that has given out a serial number.
    public static ShardId ofSerial(NodeId node, long serial) {
        return new ShardId(node, (int) (serial >>> SERIAL_BITS));
    }

    /// The number after which this shard counts, so that no two shards of a process give the same name.
    public long firstSerial() {
        return (long) number << SERIAL_BITS;
    }

    /// The shard with the same number on another node.
    public ShardId on(NodeId other) {
        return new ShardId(other, number);
    }

    public boolean isFirst() {
        return number == FIRST;
    }

    /// True for another shard of the same node.
    public boolean isBeside(ShardId other) {
        return number != other.number && node.equals(other.node);
    }

    @Override
    public int compareTo(ShardId other) {
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return isFirst() ? node.toString() : node + "/" + number;
    }
}
