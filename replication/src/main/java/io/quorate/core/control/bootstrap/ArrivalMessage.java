package io.quorate.core.control.bootstrap;

import io.quorate.core.codec.Fields;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.ChangeCodec;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Optional;

/// Messages between a node that is joining a cluster, or returning to it, and a member of it. Each has a frame of its
/// own. Those from kind 4 on need this release at the receiver.
///
/// ```
/// | 255 u8 | 1 u8                    asks how the cluster was formed
/// | 255 u8 | 2 u8 | change [| seed]  it was formed by this change
/// | 255 u8 | 3 u8                    unknown: the answering node joined later
/// | 255 u8 | 4 u8                    asks about a folder that is a copy
/// | 255 u8 | 5 u8 | flag             vouches for it
/// | 255 u8 | 6 u8 | run              the sender's progress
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

    /// Asks whether the sender's folder, which is a copy, may be used: see [Vouching].
    record Doubted() implements ArrivalMessage {}

    /// The answering node knows no later state of that folder.
    ///
    /// @param isDispensable whether the running nodes could rebuild the node that has asked
    record Vouched(boolean isDispensable) implements ArrivalMessage {}

    /// The sender's folder has durably recorded this progress.
    record Reached(FolderHistory.Run run) implements ArrivalMessage {}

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
                    case 2 -> new Told(Optional.of(Standing.founding(source)), Seed.rest(source));
                    case 3 -> new Told(Optional.empty());
                    case 4 -> new Doubted();
                    case 5 -> new Vouched(Fields.flag(source));
                    case 6 -> new Reached(FolderHistory.Run.decode(source));
                    default -> throw new MalformedException(what + " is no known kind of arrival message");
                });
    }

    /// Encodes the message as a frame.
    default byte[] encode() {
        var sink = new ByteSink(64);
        sink.putByte(KIND);
        switch (this) {
            case Asked _ -> sink.putByte(1);
            case Doubted _ -> sink.putByte(4);
            case Vouched(boolean isDispensable) -> {
                sink.putByte(5);
                sink.putByte(isDispensable ? 1 : 0);
            }
            case Reached(FolderHistory.Run run) -> {
                sink.putByte(6);
                run.encode(sink);
            }
            case Told(Optional<Change.Formed> founding, Optional<Seed> seed) -> {
                sink.putByte(founding.isPresent() ? 2 : 3);
                founding.ifPresent(formed -> ChangeCodec.encode(formed, sink));
                Seed.append(seed, sink);
            }
        }
        return sink.toByteArray();
    }
}
