package io.quorate.core.backup;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Comparator;
import java.util.Optional;

/// Messages about the upload of one partition. Each may be lost, duplicated, late and out of order.
sealed interface UploadMessage {
    int SEND = 1;
    int WORKING = 2;
    int SENT = 3;
    int FAILED = 4;

    /// A node's attempt to send a partition.
    ///
    /// @param backup the [Inventory#id]
    /// @param number counts the tasks of the backup
    /// @param cut the cut whose view is meant; 0 for any recent state
    record Task(long backup, long number, int partition, long cut) {
        static final Comparator<Task> ORDER =
                Comparator.comparingLong(Task::backup).thenComparingLong(Task::number);
    }

    Task task();

    /// Asks for the upload, and for its state. Repeated until it is over.
    ///
    /// @param target the address of the backup
    record Send(Task task, String target) implements UploadMessage {}

    /// The view is open.
    ///
    /// @param stepCount grows with the progress
    record Working(Task task, long stepCount) implements UploadMessage {}

    /// All objects are stored.
    record Sent(Task task, Inventory.Copy copy) implements UploadMessage {}

    /// The node has given up.
    record Failed(Task task, String why) implements UploadMessage {}

    default void encode(ByteSink sink) {
        sink.putLong(task().backup());
        sink.putVarint(task().number());
        sink.putInt(task().partition());
        sink.putLong(task().cut());
        switch (this) {
            case Send send -> {
                sink.putByte(SEND);
                sink.putText(send.target());
            }
            case Working working -> {
                sink.putByte(WORKING);
                sink.putVarint(working.stepCount());
            }
            case Sent sent -> {
                sink.putByte(SENT);
                sent.copy().encode(sink);
            }
            case Failed failed -> {
                sink.putByte(FAILED);
                sink.putText(failed.why());
            }
        }
    }

    /// @return empty for a message of a newer version
    /// @throws MalformedException if the bytes are no message
    static Optional<UploadMessage> decode(ByteSource source) {
        var task = new Task(source.getLong(), source.getVarint(), source.getInt(), source.getLong());
        if (task.partition() < 0) throw new MalformedException("partition " + task.partition());
        return switch (source.getByte()) {
            case SEND -> Optional.of(new Send(task, source.getText()));
            case WORKING -> Optional.of(new Working(task, source.getVarint()));
            case SENT -> Optional.of(new Sent(task, Inventory.Copy.decode(source)));
            case FAILED -> Optional.of(new Failed(task, source.getText()));
            default -> Optional.empty();
        };
    }
}
