package io.quorate.core.command;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A command's reply, independent of the protocol version that carries it.
///
/// A type that RESP2 lacks is sent there as Redis sends it: a map as a flat array, a double as a bulk string, and so
/// on.
public sealed interface Reply {
    /// `+OK`.
    Reply OK = new Simple("OK");
    /// `+QUEUED`.
    Reply QUEUED = new Simple("QUEUED");
    /// No value: `$-1` in RESP2, `_` in RESP3.
    Reply NULL = new Null();
    /// No array: `*-1` in RESP2, `_` in RESP3.
    Reply NULL_ARRAY = new NullArray();
    /// The number 0.
    Reply ZERO = new Int(0);
    /// The number 1.
    Reply ONE = new Int(1);
    /// An array without elements.
    Reply EMPTY_ARRAY = new Array(List.of());

    /// A line without line breaks.
    record Simple(String text) implements Reply {}

    /// An error: its code, a space, and a message for people, as in `ERR syntax error`; without line breaks.
    record Error(String text) implements Reply {}

    /// A 64-bit signed number.
    record Int(long value) implements Reply {}

    /// Bytes: `length` of them from `offset` on. The array is never modified.
    record Bulk(byte[] bytes, int offset, int length) implements Reply {}

    /// No value.
    record Null() implements Reply {}

    /// No array.
    record NullArray() implements Reply {}

    /// Replies in order. The list may create its elements on demand, so that millions of them need not exist at once.
    record Array(List<Reply> elements) implements Reply {}

    /// A map: keys at even indices, values at odd ones.
    record Pairs(List<Reply> elements) implements Reply {}

    /// A set.
    record Members(List<Reply> elements) implements Reply {}

    /// Pairs, such as members with their scores: one flat array in RESP2, an array for each pair in RESP3.
    record Couples(List<Reply> elements) implements Reply {}

    /// Values by their keys, in turn: an array for each pair in RESP2, a map in RESP3.
    record ByKey(List<Reply> elements) implements Reply {}

    /// A double.
    record Real(double value) implements Reply {}

    /// A double whose digits the command chooses.
    record Decimal(String text) implements Reply {}

    /// True or false; 1 or 0 in RESP2.
    record Bool(boolean value) implements Reply {}

    /// Text with a format of three letters, `txt` or `mkd`; a bulk string in RESP2.
    record Verbatim(String format, String text) implements Reply {}

    /// A message outside the order of replies; RESP3 only.
    record Push(List<Reply> elements) implements Reply {}

    /// The same push for many clients, which is encoded once.
    ///
    /// A protocol encodes pushes of bulk strings in the same way in each of its versions, but for the first byte.
    final class Shared implements Reply {
        /// A longer push is not encoded ahead, which would copy a message for each pattern that it matches.
        public static final int ENCODED_BYTES_MAX = 4 * 1024;

        private final Push push;
        private final int clientCount;
        private final long bytes;
        private byte @Nullable [] encoded;

        /// @param push made of bulk strings
        /// @param clientCount number of clients that the push is for, at least 1
        public Shared(Push push, int clientCount) {
            this.push = push;
            this.clientCount = clientCount;
            bytes = ReplyCodec.bytesOf(array(push.elements()));
        }

        public Push push() {
            return push;
        }

        /// Approximate size of the push as it is sent.
        public long bytes() {
            return bytes;
        }

        /// Number of clients that share the memory of the push.
        public int clientCount() {
            return clientCount;
        }

        /// The push as the encoder writes it.
        ///
        /// @param encoder called the first time only
        public byte[] encoded(Function<Push, byte[]> encoder) {
            if (encoded == null) encoded = encoder.apply(push);
            return encoded;
        }
    }

    /// Several replies in a row, as to `SUBSCRIBE` with two channels: counted as one reply here.
    record Sequence(List<Reply> replies) implements Reply {}

    /// A reply that switches the connection to another protocol version, and is itself written in that version.
    record Switching(int protocol, Reply reply) implements Reply {}

    /// A reply after which the connection is closed.
    record Closing(Reply reply) implements Reply {}

    /// A reply that is not available yet; later requests of the connection wait behind it.
    ///
    /// Completed once, on the shard's thread.
    final class Later implements Reply {
        private @Nullable Supplier<Reply> maker;
        private @Nullable Reply reply;
        private Runnable whenComplete = () -> {};
        private @Nullable Runnable work;
        private Reply standIn = this;
        private boolean isPassed;
        private boolean isIdle;

        /// A reply to a command without keys that has taken its effect. The connection's next requests do not wait.
        public static Later passed() {
            var later = new Later();
            later.isPassed = true;
            return later;
        }

        /// A reply to a request that waits for the writes of others, and is no load meanwhile.
        public static Later idle() {
            var later = new Later();
            later.isIdle = true;
            return later;
        }

        /// True for a reply of [#idle].
        public boolean isIdle() {
            return isIdle;
        }

        /// True for a reply of [#passed].
        public boolean isPassed() {
            return isPassed;
        }

        /// A reply to work in another log, which must not begin before the run's own writes are acknowledged.
        ///
        /// @param work completes the reply in the end
        /// @param standIn the reply that `ONCE` stores while the outcome of the work is open
        public static Later deferred(Runnable work, Reply standIn) {
            var later = new Later();
            later.work = work;
            later.standIn = standIn;
            return later;
        }

        /// True for a reply whose [work][#deferred] has not begun.
        public boolean isDeferred() {
            return work != null;
        }

        /// Begins the deferred work, if there is any.
        public void begin() {
            Runnable due = work;
            work = null;
            if (due != null) due.run();
        }

        /// The [stand-in][#deferred] of a deferred reply; any other reply itself.
        public static Reply standInOf(Reply reply) {
            return reply instanceof Later later ? later.standIn : reply;
        }

        /// Completes with a reply.
        public void complete(Reply value) {
            complete(() -> value);
        }

        /// Completes with a reply that is built when [#reply()] is called: by the shard, which survives a fault in
        /// building it.
        public void complete(Supplier<Reply> made) {
            if (maker != null) throw new IllegalStateException("completed twice");
            maker = made;
            whenComplete.run();
        }

        /// True if the reply is available.
        public boolean isComplete() {
            return maker != null;
        }

        /// The reply.
        ///
        /// @throws IllegalStateException if it is not available yet
        public Reply reply() {
            if (maker == null) throw new IllegalStateException("the reply is not complete");
            if (reply == null) reply = maker.get();
            return reply;
        }

        /// Adds an action to run on completion.
        public void whenComplete(Runnable action) {
            Runnable earlier = whenComplete;
            whenComplete = () -> {
                earlier.run();
                action.run();
            };
        }
    }

    /// More work is left before there is a reply. Never leaves the shard.
    record Continued(Continuation rest) implements Reply {}

    /// The keys have no data for the command yet: the request waits for some, then runs again. Leaves the shard
    /// only if another node has forwarded the request: that node then waits.
    ///
    /// Only for a command that runs alone ([Execution#isAlone()]), and has written nothing: see [Blocking].
    ///
    /// @param rows head rows of the keys: a write to any of them may wake the request
    /// @param type wakes the request: data of this type ([io.quorate.core.store.Head]), or any change to a key if
    ///     it is
    ///     [#ANY_CHANGE]
    /// @param timeoutMillis longest wait, counted from the first run; 0 to wait for ever
    /// @param nothing the reply when the time is over
    /// @param arguments the request for the next runs, with its keys at the same places; empty if it does not
    ///     change
    record Blocked(List<byte[]> rows, int type, long timeoutMillis, Reply nothing, byte[][] arguments)
            implements Reply {
        /// In place of a type: the request also has to learn that a key was deleted or replaced.
        public static final int ANY_CHANGE = 0;
    }

    /// Elements that know their memory use, so that they need not be looked at one by one.
    interface Weighed {
        /// Memory that the elements take, bytes.
        long bytes();
    }

    /// An error.
    static Reply error(String text) {
        return new Error(text);
    }

    /// A number; the most common ones are shared.
    static Reply integer(long value) {
        return value == 0 ? ZERO : value == 1 ? ONE : new Int(value);
    }

    /// All of the bytes.
    static Reply bulk(byte[] bytes) {
        return new Bulk(bytes, 0, bytes.length);
    }

    /// Text as UTF-8.
    static Reply bulk(String text) {
        return bulk(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Replies in order.
    static Reply array(List<Reply> elements) {
        return new Array(elements);
    }

    /// Bulk strings in order, created while they are sent.
    static Reply bulks(List<byte[]> values) {
        return new Array(LazyReplies.bulks(values));
    }
}
