package io.quorate.core.log;

import io.quorate.core.rule.Rules;
import java.util.Optional;
import java.util.function.Consumer;

/// The state above a replica, as far as snapshots need it. No call blocks: a completion runs on the replica's thread,
/// never from inside the call, and is followed by [Replica#endTurn()].
///
/// Changes of the state take effect in the order of the calls. If one fails, the shard stops, and the completion never
/// runs.
public interface Snapshots {
    /// A consistent view of everything that was applied when it was opened.
    interface View extends Chunks {
        /// The part of the log that the view contains.
        Coverage coverage();
    }

    /// The source of a snapshot's chunks.
    interface Chunks {

        /// Reads a chunk.
        ///
        /// @param after where it begins, as given by an earlier chunk; empty for the first
        /// @param bytesMax approximate bound of its size; at least one row is read
        /// @param then receives the chunk; not called after [#close]
        void read(byte[] after, int bytesMax, Consumer<SnapshotChunk> then);

        /// Releases the source.
        void close();
    }

    /// The part of an interrupted receipt that is on disk.
    ///
    /// @param after where the next chunk begins
    record Unfinished(Snapshot snapshot, byte[] after) {}

    /// Opens a view, unless the state [#rolls]. It contains everything that is applied by the time it is opened.
    default void open(Consumer<View> then) {
        throw new IllegalStateException("this state has no snapshots of one moment");
    }

    /// True if the state is sent as rolling snapshots.
    default boolean rolls() {
        return false;
    }

    /// The chunks of a rolling snapshot, for one receiver and one read at a time. Each begins with a [RollingHead].
    ///
    /// @param log the log under the state
    default Chunks roll(ReplicaLog log, Rules rules) {
        throw new IllegalStateException("this state has no rolling snapshots");
    }

    /// The receipt that a restart has interrupted, to be resumed.
    Optional<Unfinished> unfinished();

    /// Makes room for a snapshot beside the state. Drops what was received of another snapshot.
    void begin(Snapshot snapshot);

    /// Stores the next chunk. The first one replaces all that was received, because the same snapshot may begin again.
    ///
    /// @param then runs once the chunk, and where the next one begins, are stored: a crash leaves both or neither.
    ///     Not called after another [#begin] or a [#discard]
    void receive(SnapshotChunk chunk, Runnable then);

    /// Replaces the state by the snapshot that was received. Nothing is applied until that is done; the next entry
    /// to apply is then the one behind the snapshot's coverage.
    ///
    /// @param then runs once the new state survives a loss of power; a crash before that leaves the old state
    void install(Runnable then);

    /// Drops what was received. A chunk that is being written is not reported.
    void discard();

    /// Drops the state.
    ///
    /// @param then runs once the state is empty; the next entry to apply is the first of a log
    void drop(Runnable then);

    /// For a log that is never truncated, and so never needs a snapshot.
    Snapshots NONE = new Snapshots() {
        @Override
        public Optional<Unfinished> unfinished() {
            return Optional.empty();
        }

        @Override
        public void begin(Snapshot snapshot) {
            throw needless();
        }

        @Override
        public void receive(SnapshotChunk chunk, Runnable then) {
            throw needless();
        }

        @Override
        public void install(Runnable then) {
            throw needless();
        }

        @Override
        public void discard() {}

        @Override
        public void drop(Runnable then) {
            throw needless();
        }

        private static IllegalStateException needless() {
            return new IllegalStateException("a log that is never truncated needs no snapshot");
        }
    };
}
