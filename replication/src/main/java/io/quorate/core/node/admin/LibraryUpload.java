package io.quorate.core.node.admin;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.ChangeCodec;
import io.quorate.core.control.metadata.LibraryList;
import io.quorate.core.wire.ByteSink;
import java.util.Arrays;
import java.util.function.Consumer;

/// Proposes one change of libraries: as a whole, or in pieces, each once the metadata has the one before.
final class LibraryUpload {
    /// Largest size of the sources in one entry. A leader whose followers take longer for an entry than an election
    /// time-out is deposed.
    static final int ENTRY_BYTES_MAX = 16 << 20;

    /// A piece has a quarter of that size: a third of a second at 100 Mbit/s.
    private static final int PIECES_PER_ENTRY = 4;

    /// A proposal is repeated at this pace, 8 MB a second, so that copies of a large one do not fill the connection.
    private static final long NANOS_PER_BYTE = 125;

    /// Time without a new piece after which another node's upload counts as abandoned. The log holds only one.
    private static final long ABANDONED_NANOS = 3_000_000_000L;

    private final Change.LibrariesChanged change;
    private final long bytes;
    private final int pieceBytes;
    /// The encoded change; empty if it is proposed as a whole.
    private final byte[] encoded;

    /// The upload that the metadata had last.
    private LibraryList.Upload seen = LibraryList.Upload.NONE;
    /// Time from which the next proposal is due.
    private long dueNanos;

    /// @param isCut whether the change is proposed in pieces
    LibraryUpload(Change.LibrariesChanged change, boolean isCut, int entryBytesMax, long nowNanos) {
        this.change = change;
        bytes = LibraryList.bytesOf(change.written().values());
        pieceBytes = entryBytesMax / PIECES_PER_ENTRY;
        encoded = isCut ? encode() : new byte[0];
        dueNanos = nowNanos;
    }

    private byte[] encode() {
        var sink = new ByteSink(Math.toIntExact(bytes + pieceBytes));
        ChangeCodec.encode(change, sink);
        return sink.toByteArray();
    }

    /// Time that the pieces may take in addition to the usual time limit: 4 MB a second.
    long extraNanos() {
        return 2 * NANOS_PER_BYTE * encoded.length;
    }

    /// Makes the next proposal, if it is due.
    ///
    /// @param upload the upload in the newest metadata
    void advance(LibraryList.Upload upload, long nowNanos, Consumer<Change> proposer) {
        if (encoded.length == 0) {
            if (isDue(nowNanos, bytes)) proposer.accept(change);
            return;
        }
        int index = upload.countOf(change.wish());
        if (upload.wish() != seen.wish()
                || upload.pieces().size() != seen.pieces().size()) {
            seen = upload;
            dueNanos = index > 0 ? nowNanos : nowNanos + ABANDONED_NANOS;
        }
        if (!isDue(nowNanos, pieceBytes)) return;
        int end = Math.min(encoded.length, (index + 1) * pieceBytes);
        var piece = new LibraryList.Code(Arrays.copyOfRange(encoded, index * pieceBytes, end));
        proposer.accept(new Change.LibraryPiece(change.version(), change.wish(), index, end == encoded.length, piece));
    }

    /// True if a proposal of a size is due, which then counts as made.
    private boolean isDue(long nowNanos, long itsBytes) {
        if (nowNanos - dueNanos < 0) return false;
        dueNanos = nowNanos + NANOS_PER_BYTE * itsBytes;
        return true;
    }
}
