package io.quorate.core.route;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.forwarding.Route;
import java.util.List;

/// An unanswered request of a client.
final class Pending {
    /// Memory that a request takes beside its arguments.
    private static final int REQUEST_BYTES = 128;
    /// Most bytes of a message in front of the requests.
    private static final int MESSAGE_BYTES = 128;
    /// Most bytes of a character of the user's name.
    private static final int CHARACTER_BYTES_MAX = 3;
    /// Bytes of the length of an argument, and of their number, at most.
    private static final int VARINT_BYTES_MAX = 5;

    final Route.Asked asked;
    final long bytes;
    /// Until when the request is offered to the current leader.
    long untilNanos;
    /// The reply for the client if the request is given up: why it was not carried out.
    Reply refusal;
    /// The epoch whose leader refused the request last; 0 if none did.
    long refusedEpoch;
    /// When the request may be offered to that leader again.
    long againNanos;
    /// True if the request was last sent to a nearer copy, and not to the leader.
    boolean isAtCopy;

    /// True once a nearer copy has had its chance.
    boolean needsLeader;

    /// Number of leaders that never answered.
    int lostCount;

    /// The epoch for which the request was sent.
    long sentEpoch;
    /// The version of the partition's span for which the request was sent.
    long spanVersion;

    /// Number of the request in its session.
    long number;
    long sentNanos;
    /// Bytes that the link counts: also the sources of scripts that the message has carried.
    long sentBytes;
    /// Since when that epoch is known to be over; 0 if it is not.
    long overNanos;

    Pending(Route.Asked asked, long untilNanos) {
        this.asked = asked;
        this.untilNanos = untilNanos;
        refusal = asked.refusal();
        long sum = REQUEST_BYTES;
        for (byte[][] request : asked.requests()) for (byte[] argument : request) sum += argument.length;
        bytes = sum;
    }

    /// Stands in the client's queue for the end of all watches.
    static Pending unwatching() {
        return new Pending(
                new Route.Asked(User.ANONYMOUS, -1, List.of(), false, Route.Watch.NONE, Reply.OK, _ -> {}),
                Long.MAX_VALUE);
    }

    /// Upper bound on the bytes of the request as a message to another node.
    long messageBytesMax() {
        long sum =
                MESSAGE_BYTES + (long) CHARACTER_BYTES_MAX * asked.user().name().length();
        for (byte[][] request : asked.requests()) {
            sum += VARINT_BYTES_MAX;
            for (byte[] argument : request) sum += VARINT_BYTES_MAX + (long) argument.length;
        }
        for (int i = 0; i < asked.scripts().size(); i++)
            sum += asked.scripts().get(i).memoryBytes();
        return sum;
    }

    boolean isUnwatching() {
        return asked.requests().isEmpty();
    }

    boolean is(Route.Watch watch) {
        return asked.watch() == watch;
    }
}
