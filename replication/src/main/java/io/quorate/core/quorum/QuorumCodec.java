package io.quorate.core.quorum;

import io.quorate.core.codec.Fields;
import io.quorate.core.merge.Stamp;
import io.quorate.core.quorum.QuorumMessage.Answer;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Item;
import io.quorate.core.quorum.QuorumMessage.Part;
import io.quorate.core.quorum.QuorumMessage.Question;
import io.quorate.core.quorum.QuorumMessage.Reason;
import io.quorate.core.quorum.QuorumMessage.Reply;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;
import java.util.Optional;

/// The encoded form of messages: `| kind u8 | id varint | content |`, and for a question its version in front of the
/// content.
public final class QuorumCodec {
    private static final int STORE = 1;
    private static final int READ = 2;
    private static final int ROWS = 3;
    private static final int COMPARE = 4;
    private static final int LOOK = 5;
    private static final int VERSION = 6;
    private static final int FLOOR = 7;
    private static final int SYNC = 8;
    private static final int FORGET = 9;
    private static final int HAS = 10;
    private static final int FEW = 11;
    private static final int CHANGE = 12;
    private static final int CLOSED = 13;
    private static final int NOW = 14;

    private static final int DONE = 101;
    private static final int SAME = 102;
    private static final int FOUND = 103;
    private static final int SUMS = 104;
    private static final int ITEMS = 105;
    private static final int PARTS = 106;
    private static final int REFUSED = 107;
    private static final int KNOWN = 108;
    private static final int PROMISED = 109;
    private static final int EQUAL = 110;
    private static final int THERE = 111;
    private static final int MISSING = 112;
    private static final int TIME = 113;

    private QuorumCodec() {}

    /// Appends an encoded message to a sink.
    public static void encode(QuorumMessage message, ByteSink sink) {
        switch (message) {
            case Question question -> {
                sink.putByte(kindOf(question.ask()));
                sink.putVarint(question.id());
                sink.putVarint(question.version());
                encode(question.ask(), sink);
            }
            case Answer answer -> {
                sink.putByte(kindOf(answer.reply()));
                sink.putVarint(answer.id());
                encode(answer.reply(), sink);
            }
        }
    }

    private static int kindOf(Ask ask) {
        return switch (ask) {
            case Ask.Store _ -> STORE;
            case Ask.Read _ -> READ;
            case Ask.Rows _ -> ROWS;
            case Ask.Compare _ -> COMPARE;
            case Ask.Look _ -> LOOK;
            case Ask.Version _ -> VERSION;
            case Ask.Floor _ -> FLOOR;
            case Ask.Sync _ -> SYNC;
            case Ask.Forget _ -> FORGET;
            case Ask.Closed _ -> CLOSED;
            case Ask.Now _ -> NOW;
            case Ask.Has _ -> HAS;
            case Ask.Few _ -> FEW;
            case Ask.Change _ -> CHANGE;
        };
    }

    private static int kindOf(Reply reply) {
        return switch (reply) {
            case Reply.Done _ -> DONE;
            case Reply.Same _ -> SAME;
            case Reply.Equal _ -> EQUAL;
            case Reply.Found _ -> FOUND;
            case Reply.Sums _ -> SUMS;
            case Reply.Items _ -> ITEMS;
            case Reply.Parts _ -> PARTS;
            case Reply.Refused _ -> REFUSED;
            case Reply.Known _ -> KNOWN;
            case Reply.Promised _ -> PROMISED;
            case Reply.Time _ -> TIME;
            case Reply.Has(boolean isThere) -> isThere ? THERE : MISSING;
        };
    }

    private static void encode(Ask ask, ByteSink sink) {
        switch (ask) {
            case Ask.Store(Reason reason, Rowset rows) -> {
                sink.putByte(code(reason));
                rows.encode(sink);
            }
            case Ask.Read(RowKey from, RowKey to, int rowsMax, long digest) -> {
                Fields.putRow(from, sink);
                Fields.putRow(to, sink);
                sink.putVarint(rowsMax);
                sink.putLong(digest);
            }
            case Ask.Rows(List<RowKey> rows) -> Fields.put(sink, rows, Fields::putRow);
            case Ask.Few(List<RowKey> rows, long digest) -> {
                Fields.put(sink, rows, Fields::putRow);
                sink.putLong(digest);
            }
            case Ask.Change(List<RowKey> others, long digest, Rowset rows) -> {
                Fields.put(sink, others, Fields::putRow);
                sink.putLong(digest);
                rows.encode(sink);
            }
            case Ask.Compare(long digest) -> sink.putLong(digest);
            case Ask.Look(RowKey from, RowKey to) -> {
                Fields.putRow(from, sink);
                Fields.putRow(to, sink);
            }
            case Ask.Version _, Ask.Now _ -> {}
            case Ask.Sync(long time, long start) -> {
                sink.putLong(time);
                sink.putVarint(start);
            }
            case Ask.Floor(long time) -> sink.putLong(time);
            case Ask.Forget(long stable) -> sink.putLong(stable);
            case Ask.Closed(long time) -> sink.putLong(time);
            case Ask.Has(RowKey row, Stamp stamp) -> {
                Fields.putRow(row, sink);
                stamp.encode(sink);
            }
        }
    }

    private static void encode(Reply reply, ByteSink sink) {
        switch (reply) {
            case Reply.Done(Optional<Stamp> higher) -> Fields.put(sink, higher, Stamp::encode);
            case Reply.Same _ -> {}
            case Reply.Equal(Marks marks) -> marks.encode(sink);
            case Reply.Found(Rowset rows, Optional<RowKey> end) -> {
                rows.encode(sink);
                Fields.put(sink, end, Fields::putRow);
            }
            case Reply.Sums(List<Long> digests, Marks marks) -> {
                Fields.put(sink, digests, (digest, to) -> to.putLong(digest));
                marks.encode(sink);
            }
            case Reply.Items(List<Item> items) ->
                Fields.put(sink, items, (item, to) -> {
                    Fields.putRow(item.row(), to);
                    to.putLong(item.digest());
                });
            case Reply.Parts(List<Part> parts) ->
                Fields.put(sink, parts, (part, to) -> {
                    Fields.putRow(part.from(), to);
                    to.putLong(part.digest());
                });
            case Reply.Refused(String why) -> sink.putText(why);
            case Reply.Time(long time) -> sink.putLong(time);
            case Reply.Promised(long start) -> sink.putVarint(start);
            case Reply.Known(Marks marks) -> marks.encode(sink);
            case Reply.Has _ -> {}
        }
    }

    /// Decodes what [#encode(QuorumMessage, ByteSink)] wrote.
    ///
    /// @throws MalformedException if the bytes are not a message
    public static QuorumMessage decode(ByteSource source) {
        int kind = source.getByte();
        long id = source.getVarint();
        if (kind >= DONE) return new Answer(id, reply(kind, source));
        long version = source.getVarint();
        return new Question(id, version, ask(kind, source));
    }

    private static Ask ask(int kind, ByteSource source) {
        return switch (kind) {
            case STORE -> new Ask.Store(reason(source.getByte()), Rowset.decode(source));
            case READ -> {
                RowKey from = Fields.row(source);
                RowKey to = end(from, source);
                yield new Ask.Read(from, to, positive(source), source.getLong());
            }
            case ROWS -> new Ask.Rows(Fields.list(source, 1, Fields::row));
            case FEW -> new Ask.Few(Fields.list(source, 1, Fields::row), source.getLong());
            case CHANGE -> new Ask.Change(Fields.list(source, 1, Fields::row), source.getLong(), Rowset.decode(source));
            case COMPARE -> new Ask.Compare(source.getLong());
            case LOOK -> {
                RowKey from = Fields.row(source);
                yield new Ask.Look(from, end(from, source));
            }
            case VERSION -> new Ask.Version();
            case FLOOR -> new Ask.Floor(source.getLong());
            case SYNC -> new Ask.Sync(source.getLong(), source.getVarint());
            case FORGET -> new Ask.Forget(source.getLong());
            case NOW -> new Ask.Now();
            case CLOSED -> new Ask.Closed(source.getLong());
            case HAS -> new Ask.Has(Fields.row(source), Stamp.decode(source));
            default -> throw new MalformedException("kind of question " + kind);
        };
    }

    private static Reply reply(int kind, ByteSource source) {
        return switch (kind) {
            case DONE -> new Reply.Done(source.getByte() == 0 ? Optional.empty() : Optional.of(Stamp.decode(source)));
            case SAME -> new Reply.Same();
            case EQUAL -> new Reply.Equal(Marks.decode(source));
            case THERE, MISSING -> new Reply.Has(kind == THERE);
            case FOUND -> {
                Rowset rows = Rowset.decode(source);
                yield new Reply.Found(rows, source.getByte() == 0 ? Optional.empty() : Optional.of(Fields.row(source)));
            }
            case SUMS -> new Reply.Sums(Fields.list(source, Long.BYTES, ByteSource::getLong), Marks.decode(source));
            case ITEMS ->
                new Reply.Items(
                        Fields.list(source, 1 + Long.BYTES, each -> new Item(Fields.row(each), each.getLong())));
            case PARTS ->
                new Reply.Parts(
                        Fields.list(source, 1 + Long.BYTES, each -> new Part(Fields.row(each), each.getLong())));
            case REFUSED -> new Reply.Refused(source.getText());
            case TIME -> new Reply.Time(source.getLong());
            case PROMISED -> new Reply.Promised(source.getVarint());
            case KNOWN -> new Reply.Known(Marks.decode(source));
            default -> throw new MalformedException("kind of answer " + kind);
        };
    }

    private static int code(Reason reason) {
        return switch (reason) {
            case WRITE -> 0;
            case FINAL -> 1;
            case REPAIR -> 2;
            case READ -> 3;
        };
    }

    private static Reason reason(int code) {
        return switch (code) {
            case 0 -> Reason.WRITE;
            case 1 -> Reason.FINAL;
            case 2 -> Reason.REPAIR;
            case 3 -> Reason.READ;
            default -> throw new MalformedException("reason " + code);
        };
    }

    private static RowKey end(RowKey from, ByteSource source) {
        RowKey end = Fields.row(source);
        if (from.compareTo(end) > 0) throw new MalformedException("a range that ends before it begins");
        return end;
    }

    private static int positive(ByteSource source) {
        long value = source.getVarint();
        if (value < 1 || value > Integer.MAX_VALUE) throw new MalformedException("number " + value);
        return (int) value;
    }
}
