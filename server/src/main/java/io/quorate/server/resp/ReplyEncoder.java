package io.quorate.server.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplySize;
import io.quorate.core.command.number.RealText;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the replies of one connection, in order and in pieces.
///
/// Replies wait here as objects, and become bytes only when [#write] has a buffer for them: an array of millions of
/// elements, or a value of many megabytes, is sent as fast as the client reads and never exists twice.
public final class ReplyEncoder {
    /// The protocol version of a connection before `HELLO`.
    public static final int FIRST_PROTOCOL = 2;
    private static final byte[] NO_BYTES = new byte[0];
    private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.ISO_8859_1);

    /// @param bytes see [ReplySize]
    private record Waiting(Reply reply, long bytes) {}

    /// The commonest reply takes no object of its own.
    private static final Waiting WAITING_OK = new Waiting(Reply.OK, ReplySize.of(Reply.OK));

    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /// The innermost array that is partly written.
    private @Nullable OpenArray open;

    private int protocol = FIRST_PROTOCOL;
    /// True if the current reply is the last one of the connection.
    private boolean isLast;
    private boolean isClosing;
    /// Estimated size of the waiting replies and of the current one.
    private long waitingBytes;
    private long currentBytes;
    /// The part of the shared messages among them that counts for other clients.
    private long sharedBytes;
    /// The bulk string that is partly written; the rest is from [#bulkPosition] to [#bulkEnd], without the line end.
    private byte[] bulk = NO_BYTES;
    private int bulkPosition;
    private int bulkEnd;
    private boolean owesLineEnd;

    /// Adds a reply after the earlier ones.
    @SuppressWarnings("ReferenceEquality") // an equal reply only takes the longer way
    public void add(Reply reply) {
        Waiting added = reply == Reply.OK ? WAITING_OK : new Waiting(reply, ReplySize.of(reply));
        waiting.add(added);
        waitingBytes += added.bytes();
        if (reply instanceof Reply.Shared shared) sharedBytes += othersBytes(shared);
    }

    private static long othersBytes(Reply.Shared shared) {
        long bytes = shared.bytes();
        return bytes - bytes / shared.clientCount();
    }

    /// True if all added replies are written.
    public boolean isIdle() {
        return waiting.isEmpty() && open == null && !owesLineEnd && isLast == isClosing;
    }

    /// True if the last reply of the connection is written; nothing is written after it.
    public boolean isClosing() {
        return isClosing;
    }

    /// The protocol version that is written now.
    public int protocol() {
        return protocol;
    }

    /// Estimated size of the replies that are not written yet.
    public long waitingBytes() {
        return waitingBytes;
    }

    /// As [#waitingBytes()], but messages that are shared with other clients count whole.
    public long unreadBytes() {
        return waitingBytes + sharedBytes;
    }

    /// Writes waiting replies until the buffer has grown by about `bytesMax` bytes or none are left.
    public void write(ByteBuf buffer, int bytesMax) {
        var out = new RespWriter(buffer, bytesMax);
        while (out.room() > 0 && !isClosing) {
            if (owesLineEnd) {
                writeRest(out);
            } else if (open != null) {
                writeElements(open, out);
            } else if (isLast) {
                isClosing = true;
            } else {
                waitingBytes -= currentBytes;
                currentBytes = 0;
                Waiting next = waiting.poll();
                if (next == null) break;
                currentBytes = next.bytes();
                if (next.reply() instanceof Reply.Shared shared) sharedBytes -= othersBytes(shared);
                if (!writeWhole(next.reply(), out)) begin(next.reply(), out);
            }
        }
        out.flush();
        if (isIdle()) {
            waitingBytes = 0;
            currentBytes = 0;
        }
    }

    /// Writes elements of the innermost array, up to one that is not written whole.
    private void writeElements(OpenArray array, RespWriter out) {
        array.writeStrings(out);
        while (array.hasNext()) {
            if (out.room() <= 0) return;
            Reply next = array.next();
            if (writeWhole(next, out)) continue;
            begin(next, out);
            return;
        }
        open = array.outer;
    }

    /// Writes the commonest replies, those that fit.
    ///
    /// @return false if nothing is written
    private boolean writeWhole(Reply reply, RespWriter out) {
        if (reply instanceof Reply.Bulk value && value.length() <= out.room()) {
            out.bulk(value.bytes(), value.offset(), value.length());
        } else if (reply instanceof Reply.Int(long number)) {
            out.header(':', number);
        } else if (reply instanceof Reply.Simple(String text)) {
            writeSimple(text, out);
        } else if (reply instanceof Reply.Real real && RealText.isInteger(real.value())) {
            if (isThree()) out.header(',', (long) real.value());
            else out.bulk((long) real.value());
        } else {
            return false;
        }
        return true;
    }

    private void begin(Reply reply, RespWriter out) {
        switch (reply) {
            case Reply.Int number -> out.header(':', number.value());
            case Reply.Array array -> beginElements('*', 1, array.elements(), out);
            case Reply.Simple simple -> writeSimple(simple.text(), out);
            case Reply.Error error -> writeLine('-', error.text(), out);
            case Reply.Bulk value -> {
                out.header('$', value.length());
                beginBytes(value.bytes(), value.offset(), value.length());
            }
            case Reply.Real real -> writeReal(RealText.of(real.value()), out);
            case Reply.Null _ -> writeNull('$', out);
            case Reply.NullArray _ -> writeNull('*', out);
            case Reply.Pairs pairs -> beginElements(isThree() ? '%' : '*', isThree() ? 2 : 1, pairs.elements(), out);
            case Reply.Couples(List<Reply> flat) -> beginElements('*', 1, isThree() ? arraysOfTwo(flat) : flat, out);
            case Reply.ByKey byKey -> {
                if (isThree()) beginElements('%', 2, byKey.elements(), out);
                else beginElements('*', 1, arraysOfTwo(byKey.elements()), out);
            }
            case Reply.Members members -> beginElements(isThree() ? '~' : '*', 1, members.elements(), out);
            case Reply.Push push -> beginElements(isThree() ? '>' : '*', 1, push.elements(), out);
            case Reply.Shared shared when shared.bytes() > Reply.Shared.ENCODED_BYTES_MAX -> begin(shared.push(), out);
            case Reply.Shared shared -> {
                byte[] bytes = shared.encoded(push -> {
                    out.flush();
                    return encode(push);
                });
                out.type(isThree() ? '>' : '*');
                beginBytes(bytes, 0, bytes.length);
            }
            case Reply.Decimal decimal -> writeReal(decimal.text(), out);
            case Reply.Bool(boolean value) -> {
                if (isThree()) out.line('#', value ? "t" : "f");
                else out.header(':', value ? 1 : 0);
            }
            case Reply.Verbatim verbatim -> beginVerbatim(verbatim, out);
            case Reply.Sequence(List<Reply> replies) -> open = new OpenArray(replies, open);
            case Reply.Switching switching -> {
                protocol = switching.protocol();
                begin(switching.reply(), out);
            }
            case Reply.Closing closing -> {
                isLast = true;
                begin(closing.reply(), out);
            }
            case Reply.Continued _, Reply.Blocked _ -> throw new IllegalStateException("the reply is not complete yet");
            case Reply.Later later -> begin(later.reply(), out);
        }
    }

    /// A push of bulk strings without its first byte, which depends on the protocol version, and its last line end.
    private static byte[] encode(Reply.Push push) {
        var encoder = new ReplyEncoder();
        encoder.add(push);
        ByteBuf out = Unpooled.buffer();
        encoder.write(out, Integer.MAX_VALUE / 2);
        return ByteBufUtil.getBytes(out, 1, out.readableBytes() - 1 - Short.BYTES);
    }

    /// Pairs of elements as arrays, created while they are written.
    private static List<Reply> arraysOfTwo(List<Reply> elements) {
        return new AbstractList<>() {
            @Override
            public Reply get(int index) {
                return Reply.array(List.of(elements.get(2 * index), elements.get(2 * index + 1)));
            }

            @Override
            public int size() {
                return elements.size() / 2;
            }
        };
    }

    private boolean isThree() {
        return protocol >= 3;
    }

    /// @param each number of elements that count as one
    private void beginElements(char type, int each, List<Reply> elements, RespWriter out) {
        int count = elements.size();
        out.header(type, count / each);
        if (count > 0) open = new OpenArray(elements, open);
    }

    private void beginVerbatim(Reply.Verbatim verbatim, RespWriter out) {
        String text = isThree() ? verbatim.format() + ":" + verbatim.text() : verbatim.text();
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.header(isThree() ? '=' : '$', bytes.length);
        beginBytes(bytes, 0, bytes.length);
    }

    private void beginBytes(byte[] bytes, int offset, int length) {
        bulk = bytes;
        bulkPosition = offset;
        bulkEnd = offset + length;
        owesLineEnd = true;
    }

    private void writeRest(RespWriter out) {
        int count = Math.min(out.room(), bulkEnd - bulkPosition);
        out.bytes(bulk, bulkPosition, count);
        bulkPosition += count;
        if (bulkPosition < bulkEnd) return;
        out.lineEnd();
        owesLineEnd = false;
        bulk = NO_BYTES;
    }

    private static void writeSimple(String text, RespWriter out) {
        if (text.equals("OK")) out.bytes(OK, 0, OK.length);
        else writeLine('+', text, out);
    }

    /// Writes a line. Line breaks in the text would end the reply early, so they become spaces, as in Redis.
    private static void writeLine(char type, String text, RespWriter out) {
        out.line(type, text.replace('\r', ' ').replace('\n', ' '));
    }

    /// @param type that of the missing value, in version 2
    private void writeNull(char type, RespWriter out) {
        if (isThree()) out.line('_', "");
        else out.header(type, -1);
    }

    private void writeReal(String text, RespWriter out) {
        if (isThree()) writeLine(',', text, out);
        else out.bulk(text.getBytes(StandardCharsets.US_ASCII), 0, text.length());
    }

    /// Drops all replies that are not written yet, because the connection is closed.
    public void drop() {
        waiting.clear();
        open = null;
        bulk = NO_BYTES;
        owesLineEnd = false;
        waitingBytes = 0;
        currentBytes = 0;
        sharedBytes = 0;
    }

    /// Sets the version of the protocol, before the first reply.
    public void beginWith(int version) {
        protocol = version;
    }
}
