package io.quorate.core.shard;

import io.quorate.core.command.Reply;
import io.quorate.core.log.HeldReply;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A reply in its connection's line. It leaves when it is released and all replies before it have left.
///
/// [ReplyGate] keeps the order of the line. The log of the partition decides when a reply is released: by
/// [io.quorate.core.log.HeldReplies] above a replica, by [DurableReplies] on a single node.
final class Held extends HeldReply {
    private final boolean wrote;
    private Reply reply;
    private boolean isReleased;
    private boolean isNotDone;
    /// The request's receipt; null if the request was refused or names no key.
    private @Nullable Receipt receipt;

    private boolean isWithReceipt;
    private boolean isReceipt;
    private boolean isSessionToken;
    private boolean isWithoutReceipt;

    /// Null if no log holds the reply back.
    private @Nullable Connection connection;

    private long seen;
    /// Null unless a replica's log holds the reply back.
    private @Nullable Request request;

    private long sinceNanos;

    private Held(Reply reply, boolean wrote, boolean isReleased) {
        this.reply = reply;
        this.wrote = wrote;
        this.isReleased = isReleased;
    }

    /// A reply that waits only for those before it.
    static Held released(Reply reply) {
        return new Held(reply, false, true);
    }

    /// A reply that waits for [#release()], [#refuse] or [#replaceWith].
    ///
    /// @param wrote whether its command may have written, so that after a failure its outcome is uncertain
    static Held waiting(Reply reply, boolean wrote) {
        return new Held(reply, wrote, false);
    }

    /// Stands for a reply: the receipt of the command before it.
    static Held receiptOfTheLast() {
        Held held = released(Reply.NULL);
        held.isReceipt = true;
        return held;
    }

    /// Stands for a reply: the token of the session, once the replies before it have left.
    static Held sessionToken() {
        Held held = released(Reply.NULL);
        held.isSessionToken = true;
        return held;
    }

    /// Adds what a log needs to know in order to release the reply.
    ///
    /// @param newest record or entry that the request has read or written
    Held at(Connection itsConnection, long newest) {
        connection = itsConnection;
        seen = newest;
        return this;
    }

    /// Adds the request, for its receipt and for figures.
    ///
    /// @param nowNanos monotonic time
    Held of(Request itsRequest, long nowNanos) {
        request = itsRequest;
        sinceNanos = nowNanos;
        return this;
    }

    Connection connection() {
        return Objects.requireNonNull(connection);
    }

    Request request() {
        return Objects.requireNonNull(request);
    }

    /// Newest record or entry that the request has read or written.
    long seen() {
        return seen;
    }

    /// Monotonic time since when a replica's log holds the reply back.
    long sinceNanos() {
        return sinceNanos;
    }

    /// Adds the receipt of the request.
    ///
    /// @param isAnswered whether the client gets the receipt together with the reply
    Held got(Receipt what, boolean isAnswered) {
        receipt = what;
        isWithReceipt = isAnswered;
        return this;
    }

    /// Marks a request that several partitions have carried out: it has no receipt.
    Held withoutReceipt() {
        isWithoutReceipt = true;
        return this;
    }

    boolean isWithoutReceipt() {
        return isWithoutReceipt;
    }

    @Nullable
    Receipt receipt() {
        return receipt;
    }

    boolean isWithReceipt() {
        return isWithReceipt;
    }

    boolean isReceipt() {
        return isReceipt;
    }

    boolean isSessionToken() {
        return isSessionToken;
    }

    Reply reply() {
        return reply;
    }

    /// True if nothing was done, and another node, or this one later, may carry the request out.
    boolean isNotDone() {
        return isNotDone;
    }

    boolean isReleased() {
        return isReleased;
    }

    /// True if the command may have written.
    boolean wrote() {
        return wrote;
    }

    /// Lets the reply leave in its turn.
    void release() {
        isReleased = true;
    }

    /// Releases a refusal instead of the reply: nothing was done.
    Held refuse(Reply refusal) {
        replaceWith(refusal);
        isNotDone = true;
        return this;
    }

    /// Releases another reply instead.
    void replaceWith(Reply other) {
        reply = other;
        isReleased = true;
    }
}
