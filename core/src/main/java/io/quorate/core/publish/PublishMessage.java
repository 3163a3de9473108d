package io.quorate.core.publish;

import io.quorate.core.codec.Fields;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;

/// The messages between the exchanges of two nodes. Each may be lost, repeated, delayed or reordered.
sealed interface PublishMessage {
    /// Number of the sender's current process among those of its node.
    long start();

    /// Carries a published message.
    ///
    /// @param position total size of the messages for the receiver so far, this one included
    /// @param isOfYourClient true if a client of the receiver has published it, through a request that the sender
    ///     has
    ///     carried out: the receiver takes it to all subscribers
    record Published(long start, long position, boolean isOfYourClient, Kind kind, byte[] channel, byte[] payload)
            implements PublishMessage {
        private static final int OVERHEAD_BYTES = 32;

        static long bytes(byte[] channel, byte[] payload) {
            return OVERHEAD_BYTES + (long) channel.length + payload.length;
        }
    }

    /// Says up to which position messages have arrived.
    ///
    /// @param ofStart start of the process that has sent them
    /// @param gapEnd the position at which the newest gap ends; 0 if there was none
    record Taken(long start, long ofStart, long position, long gapEnd) implements PublishMessage {}

    /// Tells how many subscribers the sender's clients are to some topics.
    ///
    /// @param number of these reports to the receiver, from 1
    /// @param isFirst true if all earlier reports are void
    record Counted(long start, long number, boolean isFirst, List<Count> counts) implements PublishMessage {}

    /// Says up to which report the sender counts the receiver's subscribers.
    ///
    /// @param ofStart start of the process that has sent the report
    record Known(long start, long ofStart, long number) implements PublishMessage {}

    /// Names the newest report and the newest message, in case they were lost.
    ///
    /// @param position that of the newest message for the receiver; 0 if there was none, or the sender does not say
    /// @param ageNanos the time since that message was published
    /// @param isLast true if the sender stops in order, and has sent all its messages
    record Reported(long start, long number, long position, long ageNanos, boolean isLast) implements PublishMessage {}

    /// Asks for a new first report, because one was lost.
    record Lost(long start) implements PublishMessage {}

    /// Asks for the events of the keys that the receiver leads.
    ///
    /// @param letters the `notify-keyspace-events` of the sender's configuration
    record Wished(long start, String letters) implements PublishMessage {}

    /// Number of subscribers of a topic; 0 if there are none any more.
    record Count(Kind kind, Topic topic, long count) {}

    int PUBLISHED = 1;
    int TAKEN = 2;
    int COUNTED = 3;
    int REPORTED = 4;
    int LOST = 5;
    int WISHED = 6;
    int KNOWN = 7;

    /// Writes it to the end of a sink.
    default void encode(ByteSink sink) {
        switch (this) {
            case Published published -> {
                begin(sink, PUBLISHED);
                sink.putVarint(published.position());
                sink.putByte(published.isOfYourClient() ? 1 : 0);
                sink.putByte(published.kind().code());
                sink.putSized(published.channel());
                sink.putBytes(published.payload());
            }
            case Taken taken -> {
                begin(sink, TAKEN);
                sink.putVarint(taken.ofStart());
                sink.putVarint(taken.position());
                sink.putVarint(taken.gapEnd());
            }
            case Counted counted -> {
                begin(sink, COUNTED);
                sink.putVarint(counted.number());
                sink.putByte(counted.isFirst() ? 1 : 0);
                sink.putVarint(counted.counts().size());
                for (Count each : counted.counts()) {
                    sink.putByte(each.kind().code());
                    sink.putSized(each.topic().bytes());
                    sink.putVarint(each.count());
                }
            }
            case Reported reported -> {
                begin(sink, REPORTED);
                sink.putVarint(reported.number());
                sink.putVarint(reported.position());
                sink.putVarint(reported.ageNanos());
                sink.putByte(reported.isLast() ? 1 : 0);
            }
            case Known known -> {
                begin(sink, KNOWN);
                sink.putVarint(known.ofStart());
                sink.putVarint(known.number());
            }
            case Lost _ -> begin(sink, LOST);
            case Wished wished -> {
                begin(sink, WISHED);
                sink.putText(wished.letters());
            }
        }
    }

    private void begin(ByteSink sink, int code) {
        sink.putByte(code);
        sink.putVarint(start());
    }

    /// Reads a message up to the end of a source.
    ///
    /// @throws MalformedException if the bytes are no message
    static PublishMessage decode(ByteSource source) {
        int code = source.getByte();
        long start = source.getVarint();
        return switch (code) {
            case PUBLISHED -> {
                long position = source.getVarint();
                boolean isOfYourClient = source.getByte() == 1;
                Kind kind = kind(source);
                byte[] channel = source.getSized();
                yield new Published(
                        start, position, isOfYourClient, kind, channel, source.getBytes(source.remaining()));
            }
            case TAKEN -> new Taken(start, source.getVarint(), source.getVarint(), appended(source));
            case COUNTED -> {
                long number = source.getVarint();
                boolean isFirst = source.getByte() == 1;
                List<Count> counts = Fields.list(
                        source, 3, from -> new Count(kind(from), new Topic(from.getSized()), from.getVarint()));
                yield new Counted(start, number, isFirst, counts);
            }
            case REPORTED ->
                new Reported(start, source.getVarint(), appended(source), appended(source), appended(source) == 1);
            case KNOWN -> new Known(start, source.getVarint(), source.getVarint());
            case LOST -> new Lost(start);
            case WISHED -> new Wished(start, source.getText());
            default -> throw new MalformedException("a message between exchanges of the unknown kind " + code);
        };
    }

    /// A field that the last release does not send.
    private static long appended(ByteSource source) {
        return source.remaining() > 0 ? source.getVarint() : 0;
    }

    private static Kind kind(ByteSource source) {
        int code = source.getByte();
        for (Kind kind : Kind.values()) if (kind.code() == code) return kind;
        throw new MalformedException("a subscription of the unknown kind " + code);
    }
}
