package io.quorate.core.commitlog;

import java.util.SortedMap;
import java.util.function.Consumer;

/// Access to the files of one commit log: a flat folder of files that are written in place.
///
/// Operations that take time report their outcome to a consumer, on the shard's thread and never from inside the call.
/// Operations on different files may overlap. On the same file, the caller waits for an operation before it starts the
/// next, except that a sync and a write may overlap: the sync then covers the writes that were complete when it was
/// requested. Only [#list()] and [#read] block, and only recovery calls them.
public interface Disk {
    /// Outcome of an operation.
    sealed interface Outcome {
        /// The operation is complete.
        record Done() implements Outcome {}

        /// There is not enough space; nothing has changed.
        record NoSpace(String message) implements Outcome {}

        /// The disk has failed; the operation may or may not have taken effect.
        record Failed(String message) implements Outcome {}
    }

    /// The names of all files, with their sizes in bytes. Blocks.
    SortedMap<String, Long> list();

    /// Reads bytes from a file. Blocks.
    ///
    /// @return the bytes; fewer than `length` only at the end of the file
    /// @throws UnreadableException if the disk fails
    byte[] read(String file, long position, int length);

    /// Creates a file of zeros and syncs it together with its name, so that later writes need no new blocks.
    ///
    /// After [Outcome.NoSpace], the file does not exist.
    void create(String file, long bytes, Consumer<Outcome> then);

    /// Writes into a file, within its size and from front to back: bytes behind the written ones may be lost.
    ///
    /// The outcome Done means that the bytes were handed to the operating system. With `sync`, it means that they
    /// are durable, together with all earlier writes to the file.
    ///
    /// @param bytes must not change until `then` is called
    void write(String file, long position, byte[] bytes, int offset, int length, boolean sync, Consumer<Outcome> then);

    /// Makes all completed writes to a file durable.
    void sync(String file, Consumer<Outcome> then);

    /// Renames a file, durably.
    void rename(String from, String to, Consumer<Outcome> then);

    /// Deletes a file, durably.
    void delete(String file, Consumer<Outcome> then);

    /// Thrown if the disk cannot read.
    final class UnreadableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public UnreadableException(String message) {
            super(message);
        }
    }
}
