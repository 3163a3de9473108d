package io.quorate.core.log;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// The part of a log that a state contains: every entry up to `last`. The state stores its coverage together with its
/// rows and changes both atomically; a snapshot carries it.
///
/// @param last the last applied entry; [Position#START] for an empty state
/// @param history epochs of the log up to `last`; they tell entries cut from another log apart from truncated ones
/// @param sets replica sets that the log names up to `last`
/// @param time the partition's hybrid time: the highest at which an entry up to `last` was written
public record Coverage(Position last, EpochHistory history, ReplicaSets sets, long time) {
    /// Coverage of an empty state.
    public static final Coverage NOTHING = new Coverage(Position.START, EpochHistory.EMPTY, 0);

    /// Coverage of a log that names no replica sets.
    public Coverage(Position last, EpochHistory history, long time) {
        this(last, history, ReplicaSets.NONE, time);
    }

    /// Appends the encoded coverage to a sink.
    public void encode(ByteSink sink) {
        last.encode(sink);
        history.encode(sink);
        sets.encode(sink);
        sink.putVarint(time);
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are malformed, or `last` has another epoch than the history says
    public static Coverage decode(ByteSource source) {
        Position last = Position.decode(source);
        EpochHistory history = EpochHistory.decode(source);
        if (history.epochAt(last.offset()) != last.epoch()) {
            throw new MalformedException("a state up to " + last + " contradicts the log's epochs " + history);
        }
        return new Coverage(last, history, ReplicaSets.decode(source), source.getVarint());
    }
}
