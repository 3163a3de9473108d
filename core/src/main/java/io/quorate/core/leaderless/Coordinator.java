package io.quorate.core.leaderless;

import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.Copy;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.Found;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.SortedSet;

/// The replica that carries out a request.
///
/// A request may read and write several times. Each [Answer] names the replicas that have answered: a coordinator that
/// is made for one request and notes them knows what belongs into the receipt.
public interface Coordinator {
    /// Reads a range of rows, as [io.quorate.core.quorum.QuorumReplica#read]. Afterwards, the own copy has what was
    /// read.
    ///
    /// @param to end of the range, not part of it
    /// @param wanted number of replicas that must answer
    void read(RowKey from, RowKey to, int rowsMax, int wanted, Answer<Found> answer);

    /// Reads some rows, as [#read(RowKey, RowKey, int, int, Answer)] reads a range, and for less.
    ///
    /// @param rows ascending, each once, at least one
    void read(List<RowKey> rows, int wanted, Answer<Found> answer);

    /// Reads and changes rows of the own copy, and sends the changes to the others, as
    /// [io.quorate.core.quorum.QuorumReplica#write].
    ///
    /// @param step may run several times; changes the cells by [#edits()]
    /// @param wanted number of replicas that must have the changes
    <T> void write(Copy.Step<T> step, int wanted, Answer<T> answer);

    /// As [#write], for a write whose result depends on some rows: see [io.quorate.core.quorum.QuorumReplica#change].
    ///
    /// @param wanted number of replicas that must have the changes, and must have had the same rows
    <T> void change(SortedSet<RowKey> rows, Copy.Step<T> step, int wanted, Answer<T> answer);

    /// Counts a write that was refused because its key would have too many or too large concurrent values.
    void siblingRefused();

    /// Makes changes with stamps of the own copy.
    Edits edits();

    /// The hybrid time now.
    long now();

    /// Runs a task in a later turn. A request with much work does it in several turns.
    void later(Runnable task);

    /// The number of keys that a page of a bulk read may have now, of those that its reader asks for.
    default int keysOfPage(int askedCount) {
        return askedCount;
    }

    /// Books a page of a bulk read.
    ///
    /// @return the time that its reader should wait, in microseconds
    default long pauseAfterPage(int keyCount) {
        return 0;
    }
}
