package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.CommandOutput;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds a [Reply] from the parts that Lettuce decodes (RESP2). An error is a reply like any other.
final class ReplyOutput extends CommandOutput<byte[], byte[], Reply> {
    /// Lettuce does not pass this reply on.
    private static final Reply QUEUED = Reply.of("QUEUED".getBytes(UTF_8));

    private record OpenList(List<Reply> elements, int count) {}

    private final Deque<OpenList> open = new ArrayDeque<>(2);

    ReplyOutput() {
        super(ByteArrayCodec.INSTANCE, QUEUED);
    }

    @Override
    public void set(@Nullable ByteBuffer buffer) {
        add(buffer == null ? Reply.NIL : Reply.of(bytesOf(buffer)));
    }

    @Override
    public void set(long number) {
        add(Reply.of(number));
    }

    @Override
    public void setError(ByteBuffer message) {
        add(Reply.failure(new String(bytesOf(message), UTF_8)));
    }

    @Override
    public void multi(int count) {
        if (count > 0) open.push(new OpenList(new ArrayList<>(count), count));
        else add(count < 0 ? Reply.NIL : Reply.of(List.of()));
    }

    private void add(Reply reply) {
        OpenList list = open.peek();
        if (list == null) {
            output = reply;
            return;
        }
        list.elements().add(reply);
        if (list.elements().size() == list.count()) add(Reply.of(open.pop().elements()));
    }

    private static byte[] bytesOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
