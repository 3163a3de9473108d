package io.quorate.server.peer;

import io.netty.buffer.Unpooled;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// Feeds fuzzed bytes to the reader as frames of another node: they must be accepted or refused, with the same result
/// when they arrive in pieces. The same holds for the messages that a stranger may send before its proof.
public final class FrameReaderFuzz {
    private static final int BYTES_MAX = 4 << 20;
    /// Limits the length of a frame: long bodies test nothing more than short ones.
    private static final int LENGTH_MASK = 0x3f;

    private FrameReaderFuzz() {}

    /// @param data length of the pieces, then for each frame its kind, the length of its body and the body. The
    ///     header is computed, because a fuzzer never finds a valid checksum
    public static void fuzzerTestOneInput(byte[] data) {
        if (data.length == 0) return;
        byte[] frames = frames(data);
        List<String> whole = read(frames, frames.length);
        int pieceBytes = 1 + (data[0] & 0xff);
        List<String> inPieces = read(frames, pieceBytes);
        if (!whole.equals(inPieces)) {
            throw new AssertionError("cut after each " + pieceBytes + " bytes it is " + inPieces + ", whole " + whole);
        }
    }

    private static byte[] frames(byte[] data) {
        var sink = new ByteSink(2 * data.length + 64);
        sink.putBytes(Preamble.OURS.encode());
        var crc = new CRC32C();
        for (int at = 1; at + 2 <= data.length; ) {
            int kind = data[at++] & 0xff;
            int length = Math.min(data[at++] & LENGTH_MASK, data.length - at);
            byte[] header = new byte[Frames.HEADER_BYTES];
            Frames.head(header, crc, kind, data, at, length);
            sink.putBytes(header);
            sink.putBytes(Arrays.copyOfRange(data, at, at + length));
            at += length;
        }
        return sink.toByteArray();
    }

    /// The accepted frames, and the reason of the end if there is one.
    private static List<String> read(byte[] frames, int pieceBytes) {
        List<String> taken = new ArrayList<>();
        var reader = new FrameReader(BYTES_MAX);
        try {
            for (int from = 0; from < frames.length; from += pieceBytes) {
                var piece = Unpooled.wrappedBuffer(frames, from, Math.min(pieceBytes, frames.length - from));
                reader.read(
                        piece, (kind, body) -> taken.add(kind + ":" + Arrays.toString(body) + understood(kind, body)));
            }
        } catch (PeerRefusedException | MalformedException refused) {
            taken.add(String.valueOf(refused.getMessage()));
        }
        return taken;
    }

    /// Decodes a body, if its kind has a format of its own.
    private static String understood(int kind, byte[] body) {
        return switch (kind) {
            case FrameKind.HELLO -> Hello.decode(body).introduction().toString();
            case FrameKind.REFUSED -> PeerRefusal.decode(body).toString();
            case FrameKind.INTRODUCTION ->
                Introduction.decode(new ByteSource(body)).toString();
            default -> "";
        };
    }
}
