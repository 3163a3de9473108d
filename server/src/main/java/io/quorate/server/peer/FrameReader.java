package io.quorate.server.peer;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.zip.CRC32C;

/// Splits the input of a connection into frames, and joins the parts of long bodies.
///
/// Each step needs more bytes or moves on. The bytes of a body are copied once, from the socket's buffer into the
/// array that is passed on. Every length is checked before it is used, and memory for a long body is allocated as its
/// bytes arrive.
final class FrameReader {
    /// Receives the frames.
    interface Sink {
        /// @param body belongs to the receiver from now on
        /// @throws RefusedException if the frame is refused: no more input is read
        void take(int kind, byte[] body) throws PeerRefusedException;
    }

    /// Initial memory for a longer body; it grows as bytes arrive.
    private static final int ROOM_AT_FIRST = 1 << 20;

    private static final byte[] NOTHING = {};

    private final CRC32C crc = new CRC32C();
    private final byte[] preamble = new byte[Preamble.BYTES];
    private int preambleBytes;
    private final byte[] header = new byte[Frames.HEADER_BYTES];
    private int headerBytes;
    /// The array that the frame's body is read into: a new one, or the long body of which it is a part.
    private byte[] body = NOTHING;

    private int bodyFrom;
    private int bodyBytes;
    private int length;
    private int lengthMax;

    /// The received part of the long body, whose announced length is `longLength`; 0 if none is announced.
    private byte[] longBody = NOTHING;

    private int longBytes;
    private int longLength;
    private int longKind;

    /// @param lengthMax longest accepted body until [#allow]
    FrameReader(int lengthMax) {
        this.lengthMax = lengthMax;
    }

    /// Changes the longest accepted body, from the next frame on.
    void allow(int newLengthMax) {
        lengthMax = newLengthMax;
    }

    /// Reads all bytes of a buffer.
    ///
    /// @throws RefusedException if they are not valid frames: no more may be read
    void read(ByteBuf bytes, Sink sink) throws PeerRefusedException {
        while (bytes.isReadable()) {
            if (preambleBytes < Preamble.BYTES) {
                readPreamble(bytes);
            } else if (headerBytes < Frames.HEADER_BYTES) {
                readHeader(bytes);
                if (headerBytes == Frames.HEADER_BYTES && length == 0) end(sink);
            } else {
                int count = Math.min(bytes.readableBytes(), length - bodyBytes);
                bytes.readBytes(body, bodyFrom + bodyBytes, count);
                bodyBytes += count;
                if (bodyBytes == length) end(sink);
            }
        }
    }

    private void readPreamble(ByteBuf bytes) throws PeerRefusedException {
        int count = Math.min(bytes.readableBytes(), Preamble.BYTES - preambleBytes);
        bytes.readBytes(preamble, preambleBytes, count);
        preambleBytes += count;
        Preamble.check(preamble, preambleBytes);
    }

    private void readHeader(ByteBuf bytes) throws PeerRefusedException {
        int count = Math.min(bytes.readableBytes(), Frames.HEADER_BYTES - headerBytes);
        bytes.readBytes(header, headerBytes, count);
        headerBytes += count;
        if (headerBytes < Frames.HEADER_BYTES) return;
        length = Frames.length(header);
        check(length, Math.min(lengthMax, Frames.PART_BYTES_MAX));
        bodyBytes = 0;
        if (Frames.kind(header) == FrameKind.PART) {
            body = roomForPart();
            bodyFrom = longBytes;
        } else {
            body = length == 0 ? NOTHING : new byte[length];
            bodyFrom = 0;
        }
    }

    private static void check(int length, int lengthMax) throws PeerRefusedException {
        if (length >= 0 && length <= lengthMax) return;
        throw malformed(
                "a frame of " + Integer.toUnsignedString(length) + " bytes (must be at most " + lengthMax + ")");
    }

    private static PeerRefusedException malformed(String what) {
        return new PeerRefusedException(PeerRefusal.Reason.MALFORMED, what);
    }

    private byte[] roomForPart() throws PeerRefusedException {
        long needed = (long) longBytes + length;
        if (length == 0 || needed > longLength) {
            throw malformed("a part of " + length + " bytes, but only " + (longLength - longBytes) + " are missing");
        }
        if (needed > longBody.length) {
            long room = Math.max(ROOM_AT_FIRST, 2L * longBody.length);
            longBody = Arrays.copyOf(longBody, (int) Math.min(longLength, Math.max(needed, room)));
        }
        return longBody;
    }

    private void end(Sink sink) throws PeerRefusedException {
        if (!Frames.isIntact(header, crc, body, bodyFrom, length)) {
            throw malformed("a frame of " + length + " bytes with a wrong checksum");
        }
        byte[] whole = body;
        body = NOTHING;
        headerBytes = 0;
        switch (Frames.kind(header)) {
            case FrameKind.LONG -> announced(whole);
            case FrameKind.PART -> {
                longBytes += length;
                if (longBytes < longLength) return;
                longBody = NOTHING;
                longBytes = 0;
                longLength = 0;
                sink.take(longKind, whole);
            }
            default -> sink.take(Frames.kind(header), whole);
        }
    }

    private void announced(byte[] announcement) throws PeerRefusedException {
        if (longLength > 0) throw malformed("a long frame before the end of another one");
        if (announcement.length != Frames.ANNOUNCEMENT_BYTES) {
            throw malformed("an announcement of " + announcement.length + " bytes");
        }
        int announced = Frames.announcedLength(announcement);
        if (announced == 0) throw malformed("a long frame without a body");
        check(announced, lengthMax);
        longLength = announced;
        longKind = Frames.announcedKind(announcement);
    }
}
