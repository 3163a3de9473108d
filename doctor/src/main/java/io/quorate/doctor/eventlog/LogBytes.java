package io.quorate.doctor.eventlog;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.ning.compress.lzf.LZFInputStream;
import com.ning.compress.lzf.util.ChunkDecoderFactory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4BlockInputStream;
import net.jpountz.lz4.LZ4Factory;
import org.xerial.snappy.SnappyError;
import org.xerial.snappy.SnappyInputStream;

/// The bytes of one file of a log, decompressed. The first bytes show the compression, whatever the name: no
/// library detects the stream formats that Spark uses for lz4, snappy and lzf.
///
/// The file of a running job ends within a compressed block. That is no error: the bytes end before the block.
final class LogBytes {
    private static final int MAGIC_BYTES = 8;
    private static final int TAR_MAGIC_END = 262;
    /// Most compressions around each other: Spark's own, and one by whoever sent the file.
    private static final int LAYERS_MAX = 2;

    private LogBytes() {}

    static Watched of(InputStream file) throws IOException {
        var bytes = new BufferedInputStream(file);
        for (int layer = 0; layer < LAYERS_MAX; layer++) bytes = unpacked(bytes);
        if (isTar(bytes)) throw new IOException("a tar archive: unpack it first");
        return new Watched(bytes);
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
        var packed = new Watched(bytes);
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

    /// A stream that is read in blocks.
    abstract static class Blocks extends InputStream {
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

    /// A stream that notes when its reader has asked for more bytes than there are.
    static final class Watched extends Blocks {
        private boolean hasEnded;

        Watched(InputStream source) {
            super(source);
        }

        boolean hasEnded() {
            return hasEnded;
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
        private final Watched packed;
        private boolean isCut;

        Unpacked(InputStream source, Watched packed) {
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
