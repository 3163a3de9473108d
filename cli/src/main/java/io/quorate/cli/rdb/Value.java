package io.quorate.cli.rdb;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A value of an RDB file: one payload, or for a large collection several of the same form, in a temporary file.
///
/// The first piece of a large stream has only its groups, and the last only its marks.
public final class Value implements Closeable {
    /// Takes the pieces of a value in order.
    public interface Reader {
        void take(byte[] payload) throws IOException;
    }

    private final List<byte[]> first = new ArrayList<>(1);
    private final List<byte[]> last = new ArrayList<>(0);
    private @Nullable FileChannel middle;

    /// The payload of the whole value; empty if it has pieces.
    public Optional<byte[]> whole() {
        return middle == null && last.isEmpty() ? Optional.of(first.getFirst()) : Optional.empty();
    }

    public void forEachPiece(Reader reader) throws IOException {
        for (byte[] piece : first) reader.take(piece);
        if (middle != null) {
            var in = new DataInputStream(Channels.newInputStream(middle.position(0)));
            while (middle.position() < middle.size()) reader.take(in.readNBytes(in.readInt()));
        }
        for (byte[] piece : last) reader.take(piece);
    }

    void addFirst(byte[] payload) {
        first.add(payload);
    }

    void add(byte[] payload, Path folder) throws IOException {
        if (middle == null) {
            middle = FileChannel.open(
                    Files.createTempFile(folder, "value", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        var out = new DataOutputStream(Channels.newOutputStream(middle));
        out.writeInt(payload.length);
        out.write(payload);
    }

    void addLast(byte[] payload) {
        last.add(payload);
    }

    @Override
    public void close() throws IOException {
        if (middle != null) middle.close();
    }
}
