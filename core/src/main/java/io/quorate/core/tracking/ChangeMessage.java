package io.quorate.core.tracking;

import io.quorate.core.codec.Fields;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;

/// The messages between nodes about changed keys. Each may be lost, repeated, delayed or reordered.
sealed interface ChangeMessage {
    /// Names a stream of changes: from one process to another, for one wish of the latter.
    ///
    /// @param from start of the process that sends the changes
    /// @param to start of the process that wants them
    /// @param wish number of that wish
    /// @param serial number of the stream among those that the first process has begun: it forgets streams of nodes
    ///     that
    ///     are silent
    record Name(long from, long to, long wish, long serial) {}

    /// Asks for all changes from now on; repeated as long as they are wanted.
    ///
    /// @param start start of the sender's process
    /// @param wish grows with each wish; 0 if changes are not wanted any more
    record Wish(long start, long wish) implements ChangeMessage {}

    /// Names changed keys.
    ///
    /// @param number of this message in the stream, from 1
    /// @param keys empty if any key may have changed
    record Changed(Name stream, long number, List<byte[]> keys) implements ChangeMessage {}

    /// Names the newest message of a stream, in case it was lost.
    record Newest(Name stream, long number) implements ChangeMessage {}

    int WISH = 1;
    int CHANGED = 2;
    int NEWEST = 3;

    /// Writes it to the end of a sink.
    default void encode(ByteSink sink) {
        switch (this) {
            case Wish(long start, long wish) -> {
                sink.putByte(WISH);
                sink.putVarint(start);
                sink.putVarint(wish);
            }
            case Changed(Name stream, long number, List<byte[]> keys) -> {
                sink.putByte(CHANGED);
                encode(stream, sink);
                sink.putVarint(number);
                sink.putVarint(keys.size());
                for (byte[] key : keys) sink.putSized(key);
            }
            case Newest(Name stream, long number) -> {
                sink.putByte(NEWEST);
                encode(stream, sink);
                sink.putVarint(number);
            }
        }
    }

    private static void encode(Name stream, ByteSink sink) {
        sink.putVarint(stream.from());
        sink.putVarint(stream.to());
        sink.putVarint(stream.wish());
        sink.putVarint(stream.serial());
    }

    /// @throws MalformedException if the bytes are no message
    static ChangeMessage decode(ByteSource source) {
        int code = source.getByte();
        return switch (code) {
            case WISH -> new Wish(source.getVarint(), source.getVarint());
            case CHANGED -> new Changed(name(source), source.getVarint(), Fields.list(source, 1, ByteSource::getSized));
            case NEWEST -> new Newest(name(source), source.getVarint());
            default -> throw new MalformedException("a message about changed keys of the unknown kind " + code);
        };
    }

    private static Name name(ByteSource source) {
        return new Name(source.getVarint(), source.getVarint(), source.getVarint(), source.getVarint());
    }
}
