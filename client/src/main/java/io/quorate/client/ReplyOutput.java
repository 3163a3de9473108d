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
    /// Lettuce does not pass this status on, wherever it stands: it only reports the end of a part without a value.
    private static final Reply QUEUED = Reply.of("QUEUED".getBytes(UTF_8));

    private final Deque<List<Reply>> open = new ArrayDeque<>(2);

    /// The value of the part that ends next, unless that is a list with elements.
    private Reply part = QUEUED;

    ReplyOutput() {
        super(ByteArrayCodec.INSTANCE, Reply.NIL);
    }

    @Override
    public void set(@Nullable ByteBuffer buffer) {
        part = buffer == null ? Reply.NIL : Reply.of(bytesOf(buffer));
    }

    @Override
    public void set(long number) {
        part = Reply.of(number);
    }

    @Override
    public void setError(ByteBuffer message) {
        part = Reply.failure(new String(bytesOf(message), UTF_8));
    }

    @Override
    public void multi(int count) {
        if (count > 0) open.push(new ArrayList<>(count));
        else part = count < 0 ? Reply.NIL : Reply.of(List.of());
    }

    /// @param depth number of lists around the part that has ended
    @Override
    public void complete(int depth) {
        Reply ended = open.size() > depth ? Reply.of(open.pop()) : part;
        part = QUEUED;
        if (open.isEmpty()) output = ended;
        else open.element().add(ended);
    }

    private static byte[] bytesOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }
}
