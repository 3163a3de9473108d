package io.quorate.sim.cluster.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Found;
import io.quorate.core.store.RowKey;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;

/// The options of the table of a run, and what its clients share.
///
/// @param n number of replicas
/// @param r number of replicas that a read needs
/// @param w number of replicas that a write needs
/// @param isSynced true for `durability=fsync`
/// @param chance decides how a row is read
/// @param reach knows which operations must succeed
public record QuorumTable(
        ClusterRun<QuorumProcess> run, int n, int r, int w, boolean isSynced, Chance chance, QuorumReach reach) {
    private static final int ROWS_MAX = 100;

    /// True if a read finds every write that was acknowledged before it began.
    boolean isOverlapping() {
        return w + r > n;
    }

    /// True if a write finds every write that was acknowledged before it began.
    boolean isWriteOverlapping() {
        return w + w > n;
    }

    /// True if acknowledged writes may have been lost with the power.
    boolean mayHaveLost() {
        return !isSynced && run.isPowerLost();
    }

    /// Reads a row through a replica.
    ///
    /// @param then takes the cell; not called if the read fails
    /// @param done called in any case, unless the replica goes down
    void read(QuorumWork.At at, RowKey row, Consumer<Optional<Cell>> then, Runnable done) {
        int needed = r == 1 ? 1 : Math.max(r, w); // what differs is first written to `w` replicas
        Answer<Found> answer = new Operation<>(this, at, needed, done) {
            @Override
            void succeeded(Found found) {
                then.accept(Optional.ofNullable(found.rows().get(row)));
            }
        };
        if (chance.oneIn(2)) {
            at.replica().read(List.of(row), r, answer);
            return;
        }
        byte[] end = row.bytes().clone();
        end[end.length - 1]++; // the keys of a run end in a letter or a digit
        at.replica().read(row, new RowKey(end), ROWS_MAX, r, answer);
    }

    /// Writes through a replica.
    ///
    /// @param then takes the result of the step; not called if the write fails
    /// @param done as for [#read]
    void write(QuorumWork.At at, Copy.Step<Boolean> step, Consumer<Boolean> then, Runnable done) {
        at.replica().write(step, w, new Operation<>(this, at, w, done) {
            @Override
            void succeeded(Boolean result) {
                then.accept(result);
            }
        });
    }

    /// An operation of a client, from now until its answer. Its failure needs no note, because what is not answered
    /// may have happened or not. But it must not fail while enough replicas can be reached.
    abstract static class Operation<T> implements Answer<T> {
        private final QuorumReach.Attempt attempt;
        private final Runnable done;

        /// @param needed number of replicas that the operation needs
        /// @param done called once it is answered
        Operation(QuorumTable table, QuorumWork.At at, int needed, Runnable done) {
            attempt = table.reach().begin(at, needed);
            this.done = done;
        }

        abstract void succeeded(T result);

        /// The write is done, and its result may not count what other replicas had.
        void differed(T result) {
            succeeded(result);
        }

        @Override
        public final void done(T result, SortedSet<NodeId> replicas) {
            attempt.succeeded();
            succeeded(result);
            done.run();
        }

        @Override
        public final void differs(T result, SortedMap<RowKey, Cell> had, SortedSet<NodeId> replicas) {
            attempt.succeeded();
            differed(result);
            done.run();
        }

        @Override
        public final void uncertain(String why) {
            attempt.failed(why);
            done.run();
        }

        @Override
        public final void refused(String why) {
            attempt.failed(why);
            done.run();
        }
    }
}
