package io.quorate.core.route;

import static io.quorate.core.codec.Fields.natural;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// The messages between two routers. Each may be lost, duplicated, delayed or reordered.
sealed interface RouteMessage {
    LinkName link();

    /// Carries a request.
    ///
    /// @param taken number up to which answers were received
    /// @param number of the body, from 1; 0 if there is none
    record Asking(LinkName link, long taken, long number, byte[] body) implements RouteMessage {}

    /// Carries an answer.
    ///
    /// @param taken number up to which requests were received
    /// @param number of the body, from 1; 0 if there is none
    record Answering(LinkName link, long taken, long number, byte[] body) implements RouteMessage {}

    /// Answers a request on a link that the receiver does not know, or has closed.
    record Closed(LinkName link) implements RouteMessage {}

    int ASKING = 1;
    int ANSWERING = 2;
    int CLOSED = 3;

    /// Writes it to the end of a sink.
    default void encode(ByteSink sink) {
        switch (this) {
            case Asking asking -> encode(sink, ASKING, asking.taken(), asking.number(), asking.body());
            case Answering answering ->
                encode(sink, ANSWERING, answering.taken(), answering.number(), answering.body());
            case Closed _ -> encode(sink, CLOSED, 0, 0, new byte[0]);
        }
    }

    private void encode(ByteSink sink, int kind, long taken, long number, byte[] body) {
        sink.putByte(kind);
        sink.putVarint(link().origin().start());
        sink.putVarint(link().target().start());
        sink.putVarint(link().number());
        sink.putVarint(taken);
        sink.putVarint(number);
        sink.putBytes(body);
    }

    /// Reads a message up to the end of a source.
    ///
    /// @throws MalformedException if the bytes are no message
    static RouteMessage decode(ShardId from, ShardId to, ByteSource source) {
        int kind = source.getByte();
        long originStart = start(source);
        long targetStart = start(source);
        boolean isAsking = kind == ASKING;
        ShardId origin = isAsking ? from : to;
        ShardId target = isAsking ? to : from;
        var link = new LinkName(
                new ProcessId(origin.node(), originStart),
                origin.number(),
                new ProcessId(target.node(), targetStart),
                target.number(),
                natural(source));
        long taken = natural(source);
        long number = natural(source);
        byte[] body = source.getBytes(source.remaining());
        return switch (kind) {
            case ASKING -> new Asking(link, taken, number, body);
            case ANSWERING -> new Answering(link, taken, number, body);
            case CLOSED -> new Closed(link);
            default -> throw new MalformedException("a message between routers of the unknown kind " + kind);
        };
    }

    private static long start(ByteSource source) {
        long start = natural(source);
        if (start == 0) throw new MalformedException("a process of start 0");
        return start;
    }
}
