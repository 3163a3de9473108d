package io.quorate.doctor.eventlog;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.ning.compress.lzf.LZFInputStream;
import com.ning.compress.lzf.util.ChunkDecoderFactory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4BlockInputStream;
import net.jpountz.lz4.LZ4Factory;
import org.xerial.snappy.SnappyError;
import org.xerial.snappy.SnappyInputStream;

/// The characters of one file of a log. Compression and encoding are recognized by the first bytes, whatever the name.
///
/// The file of a running job ends within a compressed block. That is no error: the text ends before the block.
final class LogText extends Reader {
    private static final int MAGIC_BYTES = 8;
    private static final int TAR_MAGIC_END = 262;
    /// Most compressions around each other: Spark's own, and one by whoever sent the file.
    private static final int LAYERS_MAX = 2;

    private final Reader text;
    private boolean hasEnded;

    LogText(InputStream file) throws IOException {
        var bytes = new BufferedInputStream(file);
        for (int layer = 0; layer < LAYERS_MAX; layer++) bytes = unpacked(bytes);
        if (isTar(bytes)) throw new IOException("a tar archive: unpack it first");
        text = decoded(bytes);
    }

    /// True once a read has found the end of the text.
    boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int count = text.read(buffer, offset, length);
        hasEnded |= count < 0;
        return count;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    /// The first bytes in hexadecimal; they stay in the stream.
    private static String magic(BufferedInputStream bytes) throws IOException {
        bytes.mark(MAGIC_BYTES);
        byte[] first = bytes.readNBytes(MAGIC_BYTES);
        bytes.reset();
        return HexFormat.of().formatHex(first);
    }

    private static boolean isTar(BufferedInputStream bytes) throws IOException {
        bytes.mark(TAR_MAGIC_END);
        String first = new String(bytes.readNBytes(TAR_MAGIC_END), StandardCharsets.ISO_8859_1);
        bytes.reset();
        return first.endsWith("\0ustar");
    }

    private static BufferedInputStream unpacked(BufferedInputStream bytes) throws IOException {
        String magic = magic(bytes);
        var packed = new Packed(bytes);
        InputStream plain;
        if (magic.startsWith("28b52ffd")) plain = new ZstdInputStreamNoFinalizer(packed).setContinuous(true);
        else if (magic.startsWith("1f8b")) plain = new GZIPInputStream(packed);
        else if (magic.startsWith("4c5a34426c6f636b")) plain = lz4(packed);
        else if (magic.startsWith("82534e41505059")) plain = new SnappyInputStream(packed);
        else if (magic.startsWith("5a560")) plain = new LZFInputStream(ChunkDecoderFactory.safeInstance(), packed);
        else return bytes;
        return new BufferedInputStream(new Unpacked(plain, packed));
    }

    private static InputStream lz4(InputStream packed) {
        return LZ4BlockInputStream.newBuilder()
                .withDecompressor(LZ4Factory.safeInstance().safeDecompressor())
                .withStopOnEmptyBlock(false)
                .build(packed);
    }

    /// Bytes that are not valid in the encoding are replaced: old versions of Spark wrote names in that of the system.
    private static Reader decoded(BufferedInputStream bytes) throws IOException {
        String magic = magic(bytes);
        Charset charset = StandardCharsets.UTF_8;
        if (magic.startsWith("efbbbf")) bytes.skipNBytes(3);
        else if (magic.startsWith("fffe") || magic.startsWith("feff")) charset = StandardCharsets.UTF_16;
        else if (magic.startsWith("7b00")) charset = StandardCharsets.UTF_16LE;
        else if (magic.startsWith("007b")) charset = StandardCharsets.UTF_16BE;
        return new InputStreamReader(bytes, charset);
    }

    /// A stream that is read in blocks.
    private abstract static class Blocks extends InputStream {
        final InputStream source;

        Blocks(InputStream source) {
            this.source = source;
        }

        @Override
        public abstract int read(byte[] buffer, int offset, int length) throws IOException;

        @Override
        public final int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public final void close() throws IOException {
            source.close();
        }
    }

    /// Compressed bytes; notes when the library has asked for more than there are.
    private static final class Packed extends Blocks {
        private boolean hasEnded;

        Packed(InputStream source) {
            super(source);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = source.read(buffer, offset, length);
            hasEnded |= count < 0;
            return count;
        }

        @Override
        public int available() throws IOException {
            return source.available();
        }
    }

    /// The bytes of all whole blocks.
    private static final class Unpacked extends Blocks {
        private final Packed packed;
        private boolean isCut;

        Unpacked(InputStream source, Packed packed) {
            super(source);
            this.packed = packed;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
                return isCut ? -1 : source.read(buffer, offset, length);
            } catch (IOException | SnappyError | IndexOutOfBoundsException | IllegalArgumentException failure) {
                if (!packed.hasEnded) throw new IOException("damaged compression: " + failure.getMessage(), failure);
                isCut = true;
                return -1;
            }
        }
    }
}
