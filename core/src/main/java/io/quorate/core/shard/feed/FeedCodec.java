package io.quorate.core.shard.feed;

import io.quorate.core.codec.Fields;
import io.quorate.core.store.FeedRows.Place;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;

/// The encoding of a [FeedMessage].
final class FeedCodec {
    private static final int ASK = 1;
    private static final int FOUND = 2;
    private static final int REFUSED = 3;
    private static final int NEWS = 4;
    private static final int SIZE = 5;
    private static final int CUT = 6;

    private FeedCodec() {}

    static void encode(FeedMessage message, ByteSink sink) {
        switch (message) {
            case FeedMessage.Ask ask -> {
                begin(ASK, message, sink).putLong(ask.id());
                put(ask.range(), sink);
                sink.putLong(ask.wanted());
                sink.putInt(ask.ageMillisMax());
                sink.putByte(ask.wantsNews() ? 1 : 0);
            }
            case FeedMessage.Found found -> {
                begin(FOUND, message, sink).putLong(found.id());
                put(found.marks(), sink);
                found.reached().encode(sink);
                sink.putVarint(found.events().size());
                for (Event event : found.events()) {
                    event.place().encode(sink);
                    sink.putSized(event.value());
                }
            }
            case FeedMessage.Refused refused -> {
                begin(REFUSED, message, sink).putLong(refused.id());
                sink.putText(refused.why());
            }
            case FeedMessage.News news -> begin(NEWS, message, sink).putLong(news.stamp());
            case FeedMessage.Size size -> size.sizes().encode(begin(SIZE, message, sink));
            case FeedMessage.Cut cut -> {
                begin(CUT, message, sink).putLong(cut.stamp());
                sink.putLong(cut.doomed());
            }
        }
    }

    private static ByteSink begin(int kind, FeedMessage message, ByteSink sink) {
        sink.putByte(kind);
        sink.putInt(message.feed());
        sink.putInt(message.partition());
        return sink;
    }

    private static void put(FeedMessage.Range range, ByteSink sink) {
        range.from().encode(sink);
        range.to().encode(sink);
        sink.putByte(range.skipsGap() ? 1 : 0);
        range.selection().encode(sink);
        sink.putInt(range.countMax());
        sink.putInt(range.bytesMax());
        sink.putByte(range.takesLarge() ? 1 : 0);
    }

    private static void put(FeedMessage.Marks marks, ByteSink sink) {
        sink.putLong(marks.closed());
        sink.putLong(marks.newest());
        sink.putLong(marks.trimmed());
        sink.putVarint(marks.spanVersion());
        sink.putText(marks.whyBehind());
    }

    /// @throws MalformedException if the bytes are no message
    static FeedMessage decode(ByteSource source) {
        int kind = source.getByte();
        int feed = source.getInt();
        int partition = source.getInt();
        return switch (kind) {
            case ASK ->
                new FeedMessage.Ask(
                        feed,
                        partition,
                        source.getLong(),
                        range(source),
                        source.getLong(),
                        source.getInt(),
                        source.getByte() == 1);
            case FOUND ->
                new FeedMessage.Found(
                        feed, partition, source.getLong(), marks(source), Place.decode(source), events(source));
            case REFUSED -> new FeedMessage.Refused(feed, partition, source.getLong(), source.getText());
            case NEWS -> new FeedMessage.News(feed, partition, source.getLong());
            case SIZE -> new FeedMessage.Size(feed, partition, Sizes.decode(source));
            case CUT -> new FeedMessage.Cut(feed, partition, source.getLong(), source.getLong());
            default -> throw new MalformedException("a message of change feeds of the unknown kind " + kind);
        };
    }

    private static FeedMessage.Range range(ByteSource source) {
        return new FeedMessage.Range(
                Place.decode(source),
                Place.decode(source),
                source.getByte() == 1,
                Selection.decode(source),
                source.getInt(),
                source.getInt(),
                source.getByte() == 1);
    }

    private static FeedMessage.Marks marks(ByteSource source) {
        return new FeedMessage.Marks(
                source.getLong(), source.getLong(), source.getLong(), source.getVarint(), source.getText());
    }

    private static List<Event> events(ByteSource source) {
        return Fields.list(source, 2 * Long.BYTES, from -> new Event(Place.decode(from), from.getSized()));
    }
}
