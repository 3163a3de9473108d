package io.quorate.cli.rdb;

import io.quorate.core.rdb.Crc64;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.Elements;
import io.quorate.core.rdb.Form;
import io.quorate.core.rdb.PackedStrings;
import io.quorate.core.wire.ByteSink;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// Writes an RDB file in the oldest version that has its forms. The file appears only when it is whole.
public final class RdbWriter implements Closeable {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int LENGTH_64 = 0x81;

    /// The server that is to load fields with deadlines. Neither reads the other's form of them.
    public enum Format {
        REDIS,
        VALKEY;

        /// As the command line has it.
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Format format;
    private final Path file;
    private final Path draft;
    private final FileChannel channel;
    private final OutputStream out;
    private final ByteSink small = new ByteSink(256);
    private int version = Dump.VERSION;
    private int database = -1;

    /// The position of the count of the open collection.
    private long countPosition;

    public RdbWriter(Path file, Format format) throws IOException {
        this.format = format;
        this.file = file;
        draft = Files.createTempFile(
                Objects.requireNonNull(file.toAbsolutePath().getParent()), ".export", ".rdb");
        channel = FileChannel.open(draft, StandardOpenOption.READ, StandardOpenOption.WRITE);
        draft.toFile().deleteOnExit();
        out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
        out.write(header());
    }

    private byte[] header() {
        return String.format(Locale.ROOT, version < Form.VALKEY ? "REDIS%04d" : "VALKEY%03d", version)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /// The servers that load the file, in words.
    public String readers() {
        if (version == Dump.VERSION) return "Redis from 7.0 on, and in Valkey";
        return format == Format.VALKEY
                ? "Valkey from 9 on, because fields expire"
                : "Redis from 7.4 on, because fields expire; for Valkey use --format valkey";
    }

    /// The form of a hash whose fields have deadlines.
    public Form timedHash() {
        return format == Format.VALKEY ? Form.HASH_OF_VALKEY : Form.HASH_WITH_TIMES;
    }

    /// @param payload of `FUNCTION DUMP`
    public void putLibraries(byte[] payload) throws IOException {
        out.write(payload, 0, payload.length - Dump.FOOTER_BYTES);
    }

    /// @param deadlineMillis negative if there is none
    /// @param payload of `DUMP`
    public void put(int number, String key, long deadlineMillis, byte[] payload) throws IOException {
        if (format == Format.VALKEY && payload[0] == Form.HASH_WITH_TIMES.code()) {
            putKey(number, key, deadlineMillis, Form.HASH_OF_VALKEY.code());
            putFieldsForValkey(Dump.of(payload).elements());
            return;
        }
        putKey(number, key, deadlineMillis, payload[0]);
        out.write(payload, 1, payload.length - 1 - Dump.FOOTER_BYTES);
    }

    private void putFieldsForValkey(Elements elements) throws IOException {
        var fields = new ByteSink(256);
        long count = 0;
        for (; elements.hasNext(); count++) {
            for (byte[] text : List.of(elements.next(), elements.next()))
                PackedStrings.putString(fields, text, 0, text.length);
            long millis = elements.deadlineMillis();
            fields.putLong(Long.reverseBytes(millis == Elements.NEVER ? -1 : millis));
        }
        PackedStrings.putLength(small, count);
        out.write(small.array(), 0, small.size());
        small.truncate(0);
        out.write(fields.array(), 0, fields.size());
    }

    private void putKey(int number, String key, long deadlineMillis, int form) throws IOException {
        if (number != database) {
            small.putByte(RdbReader.DATABASE);
            PackedStrings.putLength(small, number);
            database = number;
        }
        if (deadlineMillis >= 0) {
            small.putByte(RdbReader.DEADLINE_MILLIS);
            small.putLong(Long.reverseBytes(deadlineMillis));
        }
        if (form == Form.HASH_WITH_TIMES.code()) version = Dump.VERSION_WITH_TIMES;
        if (form == Form.HASH_OF_VALKEY.code()) version = Form.VALKEY;
        small.putByte(form);
        PackedStrings.putString(small, key.getBytes(StandardCharsets.ISO_8859_1), 0, key.length());
        out.write(small.array(), 0, small.size());
        small.truncate(0);
    }

    /// Begins a collection whose units follow by [#append], and whose count is known at its [end][#endCollection].
    ///
    /// @param prefix the bytes of the form in front of its count
    public void beginCollection(int number, String key, long deadlineMillis, Form form, byte[] prefix)
            throws IOException {
        putKey(number, key, deadlineMillis, form.code());
        out.write(prefix);
        out.write(LENGTH_64);
        out.flush();
        countPosition = channel.position();
        out.write(new byte[Long.BYTES]);
    }

    public void append(byte[] bytes, int from, int to) throws IOException {
        out.write(bytes, from, to - from);
    }

    public void endCollection(long count) throws IOException {
        out.flush();
        overwrite(countPosition, ByteBuffer.allocate(Long.BYTES).putLong(0, count));
    }

    private void overwrite(long position, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) channel.write(bytes, position + bytes.position());
    }

    /// Ends the file, and gives it its name.
    public void finish() throws IOException {
        out.write(RdbReader.END);
        out.flush();
        overwrite(0, ByteBuffer.wrap(header()));
        long checksum = 0;
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        for (channel.position(0); channel.read(buffer.clear()) > 0; )
            checksum = Crc64.add(checksum, buffer.array(), 0, buffer.position());
        overwrite(channel.size(), ByteBuffer.allocate(Long.BYTES).putLong(0, Long.reverseBytes(checksum)));
        channel.force(true);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(draft);
    }
}
