package io.quorate.core.route;

import java.time.Duration;

/// Timeouts and memory bounds of a router.
///
/// @param patience how long a request that was not carried out is offered to the current leader, before the
///     client gets
///     an error
/// @param silence how long a process that owes answers may send nothing at all before it is given up
/// @param answerWithin how long one answer may take, even if its process sends other messages
/// @param reignOverAfter how long a deposed leader may take to report the outcome of a request
/// @param bytesMax most bytes of unanswered requests of all clients
/// @param linkBytesMax most bytes of requests, and of answers, under way between two processes
/// @param messageBytesMax the longest request, and the longest answer, that nodes send to each other, bytes
public record RouteConfig(
        Duration patience,
        Duration silence,
        Duration answerWithin,
        Duration reignOverAfter,
        long bytesMax,
        long linkBytesMax,
        long messageBytesMax) {
    /// The longest frame between nodes has 256 MiB, and up to 1 MiB of other messages may lie in front of this
    /// one.
    private static final long MESSAGE_BYTES_MAX = 254L << 20;

    /// A failover takes about a second, and clients give up after some more. The memory is that of a few of the
    /// largest requests. Less may be under way between two processes than their connection queues: it drops what
    /// exceeds its bound, and the loss would be noticed late.
    public static final RouteConfig DEFAULT = new RouteConfig(
            Duration.ofSeconds(3),
            Duration.ofSeconds(3),
            Duration.ofSeconds(60),
            Duration.ofMillis(500),
            256L << 20,
            16L << 20);

    /// With the longest messages that a frame has room for.
    public RouteConfig(
            Duration patience,
            Duration silence,
            Duration answerWithin,
            Duration reignOverAfter,
            long bytesMax,
            long linkBytesMax) {
        this(patience, silence, answerWithin, reignOverAfter, bytesMax, linkBytesMax, MESSAGE_BYTES_MAX);
    }

    public RouteConfig {
        check("patience", patience);
        check("silence", silence);
        check("answerWithin", answerWithin);
        check("reignOverAfter", reignOverAfter);
        if (bytesMax < 1 || linkBytesMax < 1 || messageBytesMax < 1) {
            throw new IllegalArgumentException("bytesMax: " + bytesMax + ", linkBytesMax: " + linkBytesMax
                    + ", messageBytesMax: " + messageBytesMax + " (must be above 0)");
        }
    }

    /// The limits of each of a node's shards.
    public RouteConfig sharedBy(int shardCount) {
        return new RouteConfig(
                patience,
                silence,
                answerWithin,
                reignOverAfter,
                Math.max(bytesMax / shardCount, 2 * linkBytesMax),
                linkBytesMax / Math.min(shardCount, 4),
                messageBytesMax);
    }

    private static void check(String name, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(name + ": " + value + " (must be above 0)");
        }
    }
}
