package io.quorate.server.peer;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.util.Native;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.log.NodeLog;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Compresses the frames of one connection with Zstandard. Each frame stands alone, because frames may be dropped.
///
/// ```
/// | length before compression u32 | compressed bytes |
/// ```
public final class Compression implements AutoCloseable {
    /// The fastest usual level: the connection's thread may be the shard's.
    private static final int LEVEL = 1;

    /// Shorter frames gain nothing.
    private static final int BYTES_MIN = 128;

    private @Nullable ZstdCompressCtx compressor;
    private @Nullable ZstdDecompressCtx expander;

    Compression() {}

    /// Loads the native library.
    ///
    /// @return false, after a warning, if this machine cannot run it
    public static boolean load() {
        try {
            Native.load();
            return true;
        } catch (LinkageError failure) {
            NodeLog.warn(
                    "peer.uncompressed",
                    "why",
                    failure,
                    "effect",
                    "links to other regions are not compressed (if the folder of temporary files has noexec, set QUORATE_JAVA_OPTS=-Djava.io.tmpdir=FOLDER)");
            return false;
        }
    }

    /// The compressed frame; null if it would be no shorter.
    byte @Nullable [] compress(byte[] frame) {
        if (frame.length < BYTES_MIN) return null;
        if (compressor == null) compressor = new ZstdCompressCtx().setLevel(LEVEL);
        var body = new byte[Integer.BYTES + Math.toIntExact(Zstd.compressBound(frame.length))];
        int length = Integer.BYTES
                + compressor.compressByteArray(
                        body, Integer.BYTES, body.length - Integer.BYTES, frame, 0, frame.length);
        ByteBuffer.wrap(body).putInt(frame.length);
        return length < frame.length ? Arrays.copyOf(body, length) : null;
    }

    /// @throws MalformedException if the bytes are no compressed frame, or it is longer than allowed
    byte[] expand(byte[] body, int lengthMax) {
        int length = body.length < Integer.BYTES ? -1 : ByteBuffer.wrap(body).getInt();
        if (length < 0 || length > lengthMax)
            throw new MalformedException(
                    "a compressed frame of " + length + " bytes (must be at most " + lengthMax + ")");
        if (expander == null) expander = new ZstdDecompressCtx();
        var frame = new byte[length];
        try {
            if (expander.decompressByteArray(frame, 0, length, body, Integer.BYTES, body.length - Integer.BYTES)
                    == length) return frame;
        } catch (ZstdException wrong) {
            throw new MalformedException("a damaged compressed frame: " + wrong.getMessage());
        }
        throw new MalformedException("a compressed frame that is shorter than it says");
    }

    /// Frees the native memory.
    @Override
    public void close() {
        if (compressor != null) compressor.close();
        if (expander != null) expander.close();
        compressor = null;
        expander = null;
    }
}
