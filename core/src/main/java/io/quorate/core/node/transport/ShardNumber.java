package io.quorate.core.node.transport;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// The number of the shard that a frame is for: the frame's first message.
///
/// ```
/// | 252 u8 | length u32 | shard varint | fields of newer versions |
/// ```
///
/// A frame without a number is for shard 0. Programs of the first [io.quorate.core.identity.FeatureLevel] send no
/// number and skip it: shard 0 is their only one.
public final class ShardNumber {
    public static final int KIND = 252;

    /// The only shard of a node.
    public static final int ONLY = 0;

    private ShardNumber() {}

    /// Begins a frame.
    static void put(int shard, ByteSink frame) {
        frame.putByte(KIND);
        int lengthAt = frame.size();
        frame.putInt(0);
        frame.putVarint(shard);
        frame.setInt(lengthAt, frame.size() - lengthAt - Integer.BYTES);
    }

    /// Takes the number off a frame.
    ///
    /// @throws MalformedException if it is not a valid number
    public static long take(ByteSource frame) {
        if (frame.remaining() == 0 || frame.peekByte() != KIND) return ONLY;
        frame.getByte();
        long shard = frame.slice(frame.getInt()).getVarint();
        if (shard < 0) throw new MalformedException("shard " + shard);
        return shard;
    }
}
