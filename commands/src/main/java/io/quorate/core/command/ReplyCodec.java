package io.quorate.core.command;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;

/// Encodes replies for other nodes and for rows, independently of the client's protocol version.
///
/// Replies about a connection cannot be encoded: commands with such replies name no key, and are never forwarded.
public final class ReplyCodec {
    private static final int SIMPLE = 1;
    private static final int ERROR = 2;
    private static final int INT = 3;
    private static final int BULK = 4;
    private static final int NULL = 5;
    private static final int NULL_ARRAY = 6;
    private static final int ARRAY = 7;
    private static final int PAIRS = 8;
    private static final int MEMBERS = 9;
    private static final int REAL = 10;
    private static final int BOOL = 11;
    private static final int VERBATIM = 12;
    private static final int COUPLES = 13;
    /// Only nodes that know blocking commands forward them, so older ones never get this kind.
    private static final int BLOCKED = 17;
    private static final int DECIMAL = 14;
    private static final int BY_KEY = 15;

    /// More levels than any reply has: scripts answer up to 100.
    private static final int DEPTH_MAX = 128;

    /// The kind of a reply with its length or its number, on average.
    private static final long ELEMENT_BYTES = 4;

    private ReplyCodec() {}

    /// @throws IllegalArgumentException if a reply is about a connection, or has more levels than [#decode] takes
    public static void encode(Reply reply, ByteSink sink) {
        encode(reply, sink, 0);
    }

    private static void encode(Reply reply, ByteSink sink, int depth) {
        if (depth > DEPTH_MAX) throw new IllegalArgumentException("a reply of more than " + DEPTH_MAX + " levels");
        switch (reply) {
            case Reply.Simple(String text) -> {
                sink.putByte(SIMPLE);
                sink.putText(text);
            }
            case Reply.Error(String text) -> {
                sink.putByte(ERROR);
                sink.putText(text);
            }
            case Reply.Int(long value) -> {
                sink.putByte(INT);
                sink.putSignedVarint(value);
            }
            case Reply.Bulk bulk -> {
                sink.putByte(BULK);
                sink.putVarint(bulk.length());
                sink.putBytes(bulk.bytes(), bulk.offset(), bulk.length());
            }
            case Reply.Null _ -> sink.putByte(NULL);
            case Reply.NullArray _ -> sink.putByte(NULL_ARRAY);
            case Reply.Array(List<Reply> elements) -> encode(ARRAY, elements, sink, depth);
            case Reply.Pairs(List<Reply> elements) -> encode(PAIRS, elements, sink, depth);
            case Reply.Members(List<Reply> elements) -> encode(MEMBERS, elements, sink, depth);
            case Reply.Couples(List<Reply> elements) -> encode(COUPLES, elements, sink, depth);
            case Reply.ByKey(List<Reply> elements) -> encode(BY_KEY, elements, sink, depth);
            case Reply.Real(double value) -> {
                sink.putByte(REAL);
                sink.putLong(Double.doubleToLongBits(value));
            }
            case Reply.Decimal(String text) -> {
                sink.putByte(DECIMAL);
                sink.putText(text);
            }
            case Reply.Bool(boolean value) -> {
                sink.putByte(BOOL);
                sink.putByte(value ? 1 : 0);
            }
            case Reply.Verbatim(String format, String text) -> {
                sink.putByte(VERBATIM);
                sink.putText(format);
                sink.putText(text);
            }
            case Reply.Blocked blocked -> {
                sink.putByte(BLOCKED);
                sink.putByte(blocked.type());
                sink.putVarint(blocked.timeoutMillis());
                encode(blocked.nothing(), sink, depth + 1);
                sink.putVarint(blocked.rows().size());
                for (byte[] row : blocked.rows()) sink.putSized(row);
                sink.putVarint(blocked.arguments().length);
                for (byte[] argument : blocked.arguments()) sink.putSized(argument);
            }
            case Reply.Push _,
                    Reply.Shared _,
                    Reply.Sequence _,
                    Reply.Switching _,
                    Reply.Closing _,
                    Reply.Later _,
                    Reply.Continued _ ->
                throw new IllegalArgumentException("a reply that is about a connection: "
                        + reply.getClass().getSimpleName());
        }
    }

    private static void encode(int kind, List<Reply> elements, ByteSink sink, int depth) {
        sink.putByte(kind);
        sink.putVarint(elements.size());
        for (Reply element : elements) encode(element, sink, depth + 1);
    }

    /// About the size of an encoded reply, without encoding it.
    public static long bytesOf(Reply reply) {
        return ELEMENT_BYTES
                + switch (reply) {
                    case Reply.Simple(String text) -> text.length();
                    case Reply.Error(String text) -> text.length();
                    case Reply.Verbatim(String _, String text) -> text.length();
                    case Reply.Bulk bulk -> bulk.length();
                    case Reply.Array(List<Reply> elements) -> bytesOf(elements);
                    case Reply.Pairs(List<Reply> elements) -> bytesOf(elements);
                    case Reply.Members(List<Reply> elements) -> bytesOf(elements);
                    case Reply.Couples(List<Reply> elements) -> bytesOf(elements);
                    case Reply.ByKey(List<Reply> elements) -> bytesOf(elements);
                    default -> 0;
                };
    }

    private static long bytesOf(List<Reply> elements) {
        long bytes = 0;
        for (Reply element : elements) bytes += bytesOf(element);
        return bytes;
    }

    /// @throws MalformedException if the bytes are no reply
    public static Reply decode(ByteSource source) {
        return decode(source, 0);
    }

    private static Reply decode(ByteSource source, int depth) {
        if (depth > DEPTH_MAX) throw new MalformedException("a reply of more than " + DEPTH_MAX + " levels");
        int kind = source.getByte();
        return switch (kind) {
            case SIMPLE -> simple(source.getText());
            case ERROR -> Reply.error(source.getText());
            case INT -> Reply.integer(source.getSignedVarint());
            case BULK -> Reply.bulk(source.getSized());
            case NULL -> Reply.NULL;
            case NULL_ARRAY -> Reply.NULL_ARRAY;
            case ARRAY -> Reply.array(elements(source, depth));
            case PAIRS -> new Reply.Pairs(elements(source, depth));
            case MEMBERS -> new Reply.Members(elements(source, depth));
            case COUPLES -> new Reply.Couples(elements(source, depth));
            case BY_KEY -> new Reply.ByKey(elements(source, depth));
            case REAL -> new Reply.Real(Double.longBitsToDouble(source.getLong()));
            case DECIMAL -> new Reply.Decimal(source.getText());
            case BOOL -> new Reply.Bool(source.getByte() == 1);
            case VERBATIM -> new Reply.Verbatim(source.getText(), source.getText());
            case BLOCKED -> {
                int type = source.getByte();
                long timeoutMillis = source.getVarint();
                Reply nothing = decode(source, depth + 1);
                yield new Reply.Blocked(List.of(sized(source)), type, timeoutMillis, nothing, sized(source));
            }
            default -> throw new MalformedException("a reply of the unknown kind " + kind);
        };
    }

    private static byte[][] sized(ByteSource source) {
        var all = new byte[source.getCount(1)][];
        for (int i = 0; i < all.length; i++) all[i] = source.getSized();
        return all;
    }

    private static Reply simple(String text) {
        Reply simple = new Reply.Simple(text);
        return simple.equals(Reply.OK) ? Reply.OK : simple;
    }

    private static List<Reply> elements(ByteSource source, int depth) {
        int count = source.getCount(1);
        List<Reply> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) elements.add(decode(source, depth + 1));
        return elements;
    }
}
