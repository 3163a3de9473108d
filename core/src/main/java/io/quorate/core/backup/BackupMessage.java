package io.quorate.core.backup;

import io.quorate.core.codec.Fields;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// Messages about the copy of one partition for one backup. Each may be lost, duplicated, late and out of order.
sealed interface BackupMessage {
    /// The backup and the partition that a message is about.
    ///
    /// @param start of the process that makes the backup
    /// @param number number of the backup among those of that process
    /// @param cut the cut whose view is meant; 0 for any recent state
    record Subject(long start, long number, int partition, long cut) {}

    Subject subject();

    /// Asks to keep a view of the partition open, of its current or a later state. Repeated as long as the view is
    /// needed.
    record Open(Subject subject) implements BackupMessage {}

    /// Reports that a view is open.
    ///
    /// @param time the highest hybrid time in the view
    record Opened(Subject subject, SnapshotId view, long time) implements BackupMessage {}

    /// Requests the next rows of a view.
    ///
    /// @param after end of the previous piece, as given in that piece; empty for the first
    record Fetch(Subject subject, SnapshotId view, byte[] after) implements BackupMessage {}

    /// A piece of the rows of a view.
    record Piece(Subject subject, SnapshotId view, SnapshotChunk chunk) implements BackupMessage {}

    /// Reports that the disk cannot return the rows of a view.
    record Unreadable(Subject subject, SnapshotId view, String why) implements BackupMessage {}

    /// Says that the view of a cut is not needed any more.
    record Close(Subject subject) implements BackupMessage {}

    int OPEN = 1;
    int OPENED = 2;
    int FETCH = 3;
    int PIECE = 4;
    int UNREADABLE = 5;
    int CLOSE = 6;
    /// Added to the kind of a message whose subject has a cut.
    int OF_CUT = 64;

    /// Appends the encoded message to a sink.
    default void encode(ByteSink sink) {
        switch (this) {
            case Open _ -> head(sink, OPEN);
            case Close _ -> head(sink, CLOSE);
            case Opened opened -> {
                head(sink, OPENED);
                opened.view().encode(sink);
                sink.putLong(opened.time());
            }
            case Fetch fetch -> {
                head(sink, FETCH);
                fetch.view().encode(sink);
                sink.putSized(fetch.after());
            }
            case Piece piece -> {
                head(sink, PIECE);
                piece.view().encode(sink);
                sink.putSized(piece.chunk().after());
                sink.putSized(piece.chunk().next());
                sink.putSized(piece.chunk().bytes());
            }
            case Unreadable unreadable -> {
                head(sink, UNREADABLE);
                unreadable.view().encode(sink);
                sink.putText(unreadable.why());
            }
        }
    }

    private void head(ByteSink sink, int kind) {
        sink.putByte(subject().cut() == 0 ? kind : kind + OF_CUT);
        sink.putVarint(subject().start());
        sink.putVarint(subject().number());
        sink.putVarint(subject().partition());
        if (subject().cut() != 0) sink.putLong(subject().cut());
    }

    /// Decodes a message.
    ///
    /// @throws MalformedException if the bytes are not a message
    static BackupMessage decode(ByteSource source) {
        int kind = source.getByte();
        var subject = new Subject(
                source.getVarint(),
                source.getVarint(),
                Fields.smallNumber(source),
                kind > OF_CUT ? source.getLong() : 0);
        return switch (kind > OF_CUT ? kind - OF_CUT : kind) {
            case OPEN -> new Open(subject);
            case CLOSE -> new Close(subject);
            case OPENED -> new Opened(subject, SnapshotId.decode(source), source.getLong());
            case FETCH -> new Fetch(subject, SnapshotId.decode(source), source.getSized());
            case PIECE ->
                new Piece(
                        subject,
                        SnapshotId.decode(source),
                        new SnapshotChunk(source.getSized(), source.getSized(), source.getSized()));
            case UNREADABLE -> new Unreadable(subject, SnapshotId.decode(source), source.getText());
            default -> throw new MalformedException("unknown kind of backup message: " + kind);
        };
    }
}
