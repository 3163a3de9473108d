package io.quorate.core.merge;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.Digests;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// The values that a client was shown, so that its next write replaces exactly those.
///
/// As a text, which clients return unread: `| stamps | crc32c u32 |` in URL-safe Base64.
public final class Context {
    private static final int CHECKSUM_BYTES = Integer.BYTES;

    /// For each writer the stamp of its newest value that was shown, ascending by writer.
    private final Stamp[] shown;

    Context(Stamp[] shown) {
        this.shown = shown;
    }

    /// The highest time in this context, 0 if it is empty. A write that uses the context needs a higher stamp.
    public long newest() {
        long newest = 0;
        for (Stamp stamp : shown) newest = Math.max(newest, stamp.time());
        return newest;
    }

    /// A cell in which the shown values are replaced.
    ///
    /// @param at time of the write that replaces them
    Part[] replaced(long at) {
        var parts = new Part[shown.length];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = new Part(shown[i].writer(), shown[i].time(), at, Register.NONE, Sum.NONE);
        }
        return parts;
    }

    /// This context as printable ASCII.
    public byte[] encode() {
        var sink = new ByteSink(CHECKSUM_BYTES + shown.length * (Stamp.BYTES_MIN + 1));
        for (Stamp stamp : shown) stamp.encode(sink);
        sink.putInt(Digests.crc32c(sink.array(), 0, sink.size()));
        return Base64.getUrlEncoder().withoutPadding().encode(sink.toByteArray());
    }

    /// Reads what [#encode] returned.
    ///
    /// @throws MalformedException if the text is not a context, or was changed
    public static Context decode(byte[] text) {
        byte[] bytes = bytes(text);
        int length = bytes.length - CHECKSUM_BYTES;
        if (length < 0 || new ByteSource(bytes, length, CHECKSUM_BYTES).getInt() != Digests.crc32c(bytes, 0, length)) {
            throw new MalformedException("not a context, or one that was changed");
        }
        var source = new ByteSource(bytes, 0, length);
        var shown = new Stamp[length / Stamp.BYTES_MIN];
        int count = 0;
        ProcessId last = null;
        while (source.remaining() > 0) {
            Stamp stamp = Stamp.decode(source);
            if (last != null && Stamp.order(last, stamp.writer()) >= 0) {
                throw new MalformedException("a context with writers out of order");
            }
            last = stamp.writer();
            shown[count++] = stamp;
        }
        return new Context(Arrays.copyOf(shown, count));
    }

    private static byte[] bytes(byte[] text) {
        try {
            return Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("not a context: " + e.getMessage());
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Context context && Arrays.equals(shown, context.shown);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(shown);
    }

    @Override
    public String toString() {
        return Arrays.toString(shown);
    }
}
