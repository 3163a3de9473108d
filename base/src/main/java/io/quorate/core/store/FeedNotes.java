package io.quorate.core.store;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjIntConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// The facts about a transaction's keys that its events need, and that its write set does not show.
public final class FeedNotes {
    /// Makes the events of transactions, by the tables of one moment.
    public interface Recorder {
        /// The number of a key's feed; 0 if its table has none.
        int feedOf(byte[] key);

        /// The writes of a transaction within one partition, with its events.
        WriteSet withEvents(Transaction transaction, int partition, WriteSet writes);

        /// The rows of the events of a transaction's keys, in all its partitions.
        ///
        /// @param flushed the partitions in which the transaction deletes a database
        /// @param partitions finds the partition of a key
        /// @param rows takes each row with its partition
        void forEachEvent(
                Transaction transaction,
                long stamp,
                Collection<Integer> flushed,
                ToIntFunction<Key> partitions,
                ObjIntConsumer<WriteSet.Change.Put> rows);

        /// A number that is the same on all nodes that give each key the same feed; never 0.
        long digest();
    }

    /// The reason for the deletion of a key.
    public enum Cause {
        COMMAND,
        EXPIRY,
        EVICTION
    }

    /// A key with a feed whose head the transaction has written.
    ///
    /// @param former the head before the transaction, perhaps only its prefix; null if there was none
    /// @param cause that of the last deletion
    public record Note(Key key, int feed, @Nullable Head former, Cause cause) {}

    private final Recorder recorder;
    private final Map<RowKey, Note> notes = new LinkedHashMap<>(2);

    FeedNotes(Recorder recorder) {
        this.recorder = recorder;
    }

    public Recorder recorder() {
        return recorder;
    }

    /// In the order of the first writes. Some of these may have been taken back.
    public Collection<Note> all() {
        return notes.values();
    }

    /// @return true if the key has a feed, and had no note yet
    boolean note(Key key, @Nullable Head former, Cause cause) {
        int feed = recorder.feedOf(key.bytes());
        if (feed == 0) return false;
        int count = notes.size();
        notes.merge(
                key.head(),
                new Note(key, feed, former, cause),
                (first, _) -> new Note(key, feed, first.former(), cause));
        return notes.size() > count;
    }
}
