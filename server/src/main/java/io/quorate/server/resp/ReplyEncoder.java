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
import java.util.Iterator;
import java.util.List;

/// Writes the replies of one connection, in order and in pieces.
///
/// Replies wait here as objects, and become bytes only when [#write] has a buffer for them: an array of millions of
/// elements, or a value of many megabytes, is sent as fast as the client reads and never exists twice.
public final class ReplyEncoder {
    /// The protocol version of a connection before `HELLO`.
    public static final int FIRST_PROTOCOL = 2;
    private static final byte[] NO_BYTES = new byte[0];
    private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.ISO_8859_1);
    private static final int LINE_END = '\r' << Byte.SIZE | '\n';
    /// Room for the digits of a long with a sign as a bulk string.
    private static final int HEADER_BYTES_MAX = 28;

    private final Deque<Reply> waiting = new ArrayDeque<>();
    /// The arrays that are partly written, the innermost first.
    private final Deque<Iterator<Reply>> open = new ArrayDeque<>();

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

    private final byte[] header = new byte[HEADER_BYTES_MAX];

    /// Adds a reply after the earlier ones.
    public void add(Reply reply) {
        waiting.add(reply);
        waitingBytes += ReplySize.of(reply);
        if (reply instanceof Reply.Shared shared) sharedBytes += othersBytes(shared);
    }

    private static long othersBytes(Reply.Shared shared) {
        long bytes = shared.bytes();
        return bytes - bytes / shared.clientCount();
    }

    /// True if all added replies are written.
    public boolean isIdle() {
        return waiting.isEmpty() && open.isEmpty() && !owesLineEnd && isLast == isClosing;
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
    public void write(ByteBuf out, int bytesMax) {
        int end = out.writerIndex() + bytesMax;
        while (out.writerIndex() < end && !isClosing) {
            if (owesLineEnd) {
                writeRest(out, end - out.writerIndex());
            } else if (!open.isEmpty()) {
                writeElements(open.peek(), out, end);
            } else if (isLast) {
                isClosing = true;
            } else {
                waitingBytes -= currentBytes;
                currentBytes = 0;
                Reply next = waiting.poll();
                if (next == null) return;
                if (next instanceof Reply.Bulk value && writeWhole(value, out, end)) {
                    waitingBytes -= ReplySize.of(value);
                    continue;
                }
                currentBytes = waiting.isEmpty() ? waitingBytes : ReplySize.of(next);
                if (next instanceof Reply.Shared shared) sharedBytes -= othersBytes(shared);
                begin(next, out, end);
            }
        }
        if (isIdle()) {
            waitingBytes = 0;
            currentBytes = 0;
        }
    }

    /// Writes elements of the innermost array, up to one that is not a whole bulk string.
    private void writeElements(Iterator<Reply> elements, ByteBuf out, int end) {
        while (elements.hasNext()) {
            Reply next = elements.next();
            if (next instanceof Reply.Bulk value && writeWhole(value, out, end)) continue;
            begin(next, out, end);
            return;
        }
        open.pop();
    }

    private void begin(Reply reply, ByteBuf out, int end) {
        switch (reply) {
            case Reply.Simple simple -> writeSimple(simple.text(), out);
            case Reply.Error error -> writeLine('-', error.text(), out);
            case Reply.Int number -> writeHeader(':', number.value(), out);
            case Reply.Bulk value -> beginBulk(value, out, end);
            case Reply.Null _ -> out.writeCharSequence(isThree() ? "_\r\n" : "$-1\r\n", StandardCharsets.US_ASCII);
            case Reply.NullArray _ -> out.writeCharSequence(isThree() ? "_\r\n" : "*-1\r\n", StandardCharsets.US_ASCII);
            case Reply.Array array -> beginElements('*', array.elements().size(), array.elements(), out);
            case Reply.Pairs pairs -> {
                int count = pairs.elements().size();
                beginElements(isThree() ? '%' : '*', isThree() ? count / 2 : count, pairs.elements(), out);
            }
            case Reply.Couples couples -> {
                List<Reply> elements = isThree() ? arraysOfTwo(couples.elements()) : couples.elements();
                beginElements('*', elements.size(), elements, out);
            }
            case Reply.ByKey byKey -> {
                List<Reply> elements = isThree() ? byKey.elements() : arraysOfTwo(byKey.elements());
                beginElements(isThree() ? '%' : '*', byKey.elements().size() / 2, elements, out);
            }
            case Reply.Members members ->
                beginElements(isThree() ? '~' : '*', members.elements().size(), members.elements(), out);
            case Reply.Push push ->
                beginElements(isThree() ? '>' : '*', push.elements().size(), push.elements(), out);
            case Reply.Shared shared
            when shared.bytes() > Reply.Shared.ENCODED_BYTES_MAX -> begin(shared.push(), out, end);
            case Reply.Shared shared -> {
                out.writeByte(isThree() ? '>' : '*');
                byte[] bytes = shared.encoded(ReplyEncoder::encode);
                beginBytes(bytes, 0, bytes.length, out, end);
            }
            case Reply.Real(double value) when RealText.isInteger(value) -> writeReal((long) value, out);
            case Reply.Real real -> writeReal(RealText.of(real.value()), out);
            case Reply.Decimal decimal -> writeReal(decimal.text(), out);
            case Reply.Bool bool -> writeBool(bool.value(), out);
            case Reply.Verbatim verbatim -> beginVerbatim(verbatim, out, end);
            case Reply.Sequence sequence -> open.push(sequence.replies().iterator());
            case Reply.Switching switching -> {
                protocol = switching.protocol();
                begin(switching.reply(), out, end);
            }
            case Reply.Closing closing -> {
                isLast = true;
                begin(closing.reply(), out, end);
            }
            case Reply.Continued _, Reply.Blocked _ -> throw new IllegalStateException("the reply is not complete yet");
            case Reply.Later later -> {
                Reply completed = later.reply();
                if (completed == null) throw new IllegalStateException("the reply is not complete yet");
                begin(completed, out, end);
            }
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
                return Reply.array(elements.subList(2 * index, 2 * index + 2));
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

    private void beginElements(char type, int count, List<Reply> elements, ByteBuf out) {
        writeHeader(type, count, out);
        if (!elements.isEmpty()) open.push(elements.iterator());
    }

    /// Writes the commonest reply straight into the buffer's array, without the checks of three calls of the buffer.
    ///
    /// @return false if nothing is written, because there is no array or too little room
    private boolean writeWhole(Reply.Bulk value, ByteBuf out, int end) {
        int room = Math.min(end - out.writerIndex(), out.writableBytes());
        if (value.length() > room - HEADER_BYTES_MAX || !out.hasArray()) return false;
        byte[] array = out.array();
        int at = out.arrayOffset() + out.writerIndex();
        for (int i = fillHeader('$', value.length()); i < HEADER_BYTES_MAX; i++) array[at++] = header[i];
        System.arraycopy(value.bytes(), value.offset(), array, at, value.length());
        at += value.length();
        array[at++] = '\r';
        array[at++] = '\n';
        out.writerIndex(at - out.arrayOffset());
        return true;
    }

    private void beginBulk(Reply.Bulk value, ByteBuf out, int end) {
        writeHeader('$', value.length(), out);
        beginBytes(value.bytes(), value.offset(), value.length(), out, end);
    }

    private void beginVerbatim(Reply.Verbatim verbatim, ByteBuf out, int end) {
        byte[] text = verbatim.text().getBytes(StandardCharsets.UTF_8);
        if (isThree()) {
            writeHeader('=', text.length + 4L, out);
            out.writeCharSequence(verbatim.format(), StandardCharsets.US_ASCII);
            out.writeByte(':');
        } else {
            writeHeader('$', text.length, out);
        }
        beginBytes(text, 0, text.length, out, end);
    }

    private void beginBytes(byte[] bytes, int offset, int length, ByteBuf out, int end) {
        if (length <= end - out.writerIndex()) {
            out.writeBytes(bytes, offset, length);
            out.writeShort(LINE_END);
            return;
        }
        bulk = bytes;
        bulkPosition = offset;
        bulkEnd = offset + length;
        owesLineEnd = true;
    }

    private void writeRest(ByteBuf out, int room) {
        int count = Math.min(room, bulkEnd - bulkPosition);
        out.writeBytes(bulk, bulkPosition, count);
        bulkPosition += count;
        if (bulkPosition < bulkEnd) return;
        out.writeShort(LINE_END);
        owesLineEnd = false;
        bulk = NO_BYTES;
    }

    private void writeSimple(String text, ByteBuf out) {
        if (text.equals("OK")) out.writeBytes(OK);
        else writeLine('+', text, out);
    }

    /// Writes a line. Line breaks in the text would end the reply early, so they become spaces, as in Redis.
    private static void writeLine(char type, String text, ByteBuf out) {
        out.writeByte(type);
        out.writeBytes(text.replace('\r', ' ').replace('\n', ' ').getBytes(StandardCharsets.UTF_8));
        out.writeShort(LINE_END);
    }

    private void writeReal(long number, ByteBuf out) {
        int at = fillHeader(',', number);
        if (!isThree()) {
            int length = HEADER_BYTES_MAX - Short.BYTES - ++at;
            at = fillHeader('$', length, at);
        }
        out.writeBytes(header, at, HEADER_BYTES_MAX - at);
    }

    private void writeReal(String text, ByteBuf out) {
        if (isThree()) {
            writeLine(',', text, out);
        } else {
            writeHeader('$', text.length(), out);
            out.writeCharSequence(text, StandardCharsets.US_ASCII);
            out.writeShort(LINE_END);
        }
    }

    private void writeBool(boolean value, ByteBuf out) {
        if (isThree()) out.writeCharSequence(value ? "#t\r\n" : "#f\r\n", StandardCharsets.US_ASCII);
        else writeHeader(':', value ? 1 : 0, out);
    }

    private void writeHeader(char type, long number, ByteBuf out) {
        int at = fillHeader(type, number);
        out.writeBytes(header, at, HEADER_BYTES_MAX - at);
    }

    /// Puts a line at the end of [#header], and returns its start.
    private int fillHeader(char type, long number) {
        return fillHeader(type, number, HEADER_BYTES_MAX);
    }

    /// As above, in front of an index.
    private int fillHeader(char type, long number, int end) {
        int at = end;
        header[--at] = '\n';
        header[--at] = '\r';
        // Counts below zero, because the smallest long has no positive counterpart.
        long rest = number < 0 ? number : -number;
        do {
            header[--at] = (byte) ('0' - rest % 10);
            rest /= 10;
        } while (rest != 0);
        if (number < 0) header[--at] = '-';
        header[--at] = (byte) type;
        return at;
    }

    /// Drops all replies that are not written yet, because the connection is closed.
    public void drop() {
        waiting.clear();
        open.clear();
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
