package io.quorate.core.node.transport;

import io.quorate.core.identity.ShardId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// The shards between which a frame travels: the frame's first message.
///
/// ```
/// | 252 u8 | length u32 | receiver varint | sender varint, unless both are 0 | fields of newer versions |
/// ```
///
/// A frame without numbers is between the first shards.
public record ShardNumber(int to, int from) {
    public static final int KIND = 252;

    /// The numbers of a frame between first shards.
    public static final ShardNumber FIRST = new ShardNumber(ShardId.FIRST, ShardId.FIRST);

    /// Begins a frame.
    public void put(ByteSink frame) {
        frame.putByte(KIND);
        int lengthAt = frame.size();
        frame.putInt(0);
        frame.putVarint(to);
        if (!equals(FIRST)) frame.putVarint(from);
        frame.setInt(lengthAt, frame.size() - lengthAt - Integer.BYTES);
    }

    /// Takes the numbers off a frame.
    ///
    /// @throws MalformedException if they are not valid
    public static ShardNumber take(ByteSource frame) {
        if (frame.remaining() == 0 || frame.peekByte() != KIND) return FIRST;
        frame.getByte();
        ByteSource numbers = frame.slice(frame.getInt());
        return new ShardNumber(number(numbers), numbers.remaining() > 0 ? number(numbers) : ShardId.FIRST);
    }

    /// The shard that a frame is for.
    ///
    /// @throws MalformedException as [#take]
    public static int receiverOf(byte[] frame) {
        return take(new ByteSource(frame)).to();
    }

    /// A number that no node has stays one.
    private static int number(ByteSource source) {
        long shard = source.getVarint();
        if (shard < 0) throw new MalformedException("shard " + shard);
        return (int) Math.min(shard, ShardId.COUNT_MAX);
    }
}
