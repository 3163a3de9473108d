package io.quorate.core.control;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Optional;

/// Messages between a node that is joining a cluster and a member of it. Each has a frame of its own.
///
/// ```
/// | 255 u8 | 1 u8                    asks how the cluster was formed
/// | 255 u8 | 2 u8 | change [| seed]  it was formed by this change
/// | 255 u8 | 3 u8                    unknown: the answering node joined later
/// ```
public sealed interface ArrivalMessage {
    /// First byte of these frames, which no message of replicas or control planes begins with.
    int KIND = 255;

    private static boolean isOne(byte[] frame) {
        return frame.length > 0 && (frame[0] & 0xff) == KIND;
    }

    /// Asks how the cluster was formed.
    record Asked() implements ArrivalMessage {}

    /// The change that formed the cluster; empty if the answering node does not know it.
    ///
    /// @param seed the backup with which the cluster has begun
    record Told(Optional<Change.Formed> founding, Optional<Seed> seed) implements ArrivalMessage {
        /// An answer without a backup.
        public Told(Optional<Change.Formed> founding) {
            this(founding, Optional.empty());
        }
    }

    /// Reads a frame; empty if it contains another kind of message.
    ///
    /// @throws MalformedException if the frame is malformed
    static Optional<ArrivalMessage> decode(byte[] frame) {
        if (!isOne(frame)) return Optional.empty();
        var source = new ByteSource(frame);
        source.getByte();
        int what = source.getByte();
        return Optional.of(
                switch (what) {
                    case 1 -> new Asked();
                    case 2 -> new Told(Optional.of(founding(source)), Seed.rest(source));
                    case 3 -> new Told(Optional.empty());
                    default -> throw new MalformedException(what + " is no known kind of arrival message");
                });
    }

    private static Change.Formed founding(ByteSource source) {
        if (ChangeCodec.decode(source) instanceof Change.Formed formed) return formed;
        throw new MalformedException("the first change of a cluster does not form it");
    }

    /// Encodes the message as a frame.
    default byte[] encode() {
        var sink = new ByteSink(64);
        sink.putByte(KIND);
        switch (this) {
            case Asked _ -> sink.putByte(1);
            case Told(Optional<Change.Formed> founding, Optional<Seed> seed) -> {
                sink.putByte(founding.isPresent() ? 2 : 3);
                founding.ifPresent(formed -> ChangeCodec.encode(formed, sink));
                Seed.append(seed, sink);
            }
        }
        return sink.toByteArray();
    }
}
