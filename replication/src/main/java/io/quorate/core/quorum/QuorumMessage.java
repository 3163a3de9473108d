package io.quorate.core.quorum;

import io.quorate.core.merge.Stamp;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.Optional;

/// A message between two replicas of a partition without a leader: a question, or the answer to one.
public sealed interface QuorumMessage {
    /// @param id number of the question, never used twice by a node
    /// @param version version of the replica sets that the asker knows
    record Question(long id, long version, Ask ask) implements QuorumMessage {}

    /// @param id number of the question
    record Answer(long id, Reply reply) implements QuorumMessage {}

    /// The reason why rows are sent.
    enum Reason {
        /// A client's new write: a replica that has a higher stamp says so.
        WRITE,
        /// A client's write that was stamped again, above all that its coordinator has heard of.
        FINAL,
        /// Rows that the receiver may lack: repair, hints, anti-entropy.
        REPAIR,
        /// Repair before a client sees the rows: a replica that has a higher stamp says so.
        READ
    }

    /// The content of a question.
    sealed interface Ask {
        /// Merges rows into the receiver's. Answered once they are durable.
        record Store(Reason reason, Rowset rows) implements Ask {}

        /// Merges a client's new write, whose result depends on the rows that it changes and some others. The answer is
        /// `Same` if the receiver had the same rows before, else what it had.
        ///
        /// @param others rows that the write does not change
        /// @param digest [Rowset#digest()] of all these rows, before the write
        record Change(List<RowKey> others, long digest, Rowset rows) implements Ask {}

        /// Reads a range.
        ///
        /// @param rowsMax most rows of the answer
        /// @param digest [Rowset#digest()] of the asker's rows; the answer is `Same` if it matches
        record Read(RowKey from, RowKey to, int rowsMax, long digest) implements Ask {}

        /// Reads some rows.
        record Rows(List<RowKey> rows) implements Ask {}

        /// Reads some rows for a client.
        ///
        /// @param rows ascending, each once
        /// @param digest [Rowset#digest()] of the asker's rows; the answer is `Same` if it matches
        record Few(List<RowKey> rows, long digest) implements Ask {}

        /// Asks whether the receiver has a write, or a newer one, to the same row. Answered before it is durable.
        record Has(RowKey row, Stamp stamp) implements Ask {}

        /// Compares all rows.
        ///
        /// @param digest the sum of the asker's [Leaves]
        record Compare(long digest) implements Ask {}

        /// Describes a range: its rows if there are few, else its parts.
        record Look(RowKey from, RowKey to) implements Ask {}

        /// Asks whether the receiver refuses older versions of the replica sets.
        record Version() implements Ask {}

        /// Stamps everything from now on above a time, durably.
        record Floor(long time) implements Ask {}

        /// The receiver has everything that is stamped at or below a time, and syncs it.
        ///
        /// @param start number of the receiver's process that has it: a later one may have lost some of it
        record Sync(long time, long start) implements Ask {}

        /// Every replica has everything stamped at or below a time: what is removed may be forgotten.
        record Forget(long stable) implements Ask {}

        /// Asks for a time above all that the receiver has promised. Answered once the clients' writes that it has
        /// under way have ended.
        record Now() implements Ask {}

        /// A time is closed: see [ClosedTime].
        record Closed(long time) implements Ask {}
    }

    /// The content of an answer.
    sealed interface Reply {
        /// Done, as asked.
        ///
        /// @param higher the highest stamp above that of the asker's write, if the write was new and there is
        ///     one
        record Done(Optional<Stamp> higher) implements Reply {}

        /// The floor is promised.
        ///
        /// @param start number of the process that has promised it
        record Promised(long start) implements Reply {}

        /// Answers [Ask.Now] with a hybrid time.
        record Time(long time) implements Reply {}

        /// The replica sets of the asker are known here.
        ///
        /// @param marks those of the receiver: every later stamp of the asker must be above the floor
        record Known(Marks marks) implements Reply {}

        /// Answers [Ask.Has].
        record Has(boolean isThere) implements Reply {}

        /// The asker has the same rows in the range.
        record Same() implements Reply {}

        /// The asker has the same rows everywhere.
        ///
        /// @param marks those of the receiver
        record Equal(Marks marks) implements Reply {}

        /// Rows of the receiver.
        ///
        /// @param end first row that is missing for lack of room; empty if the answer is complete
        record Found(Rowset rows, Optional<RowKey> end) implements Reply {}

        /// The digests of all [Leaves].
        ///
        /// @param marks those of the receiver
        record Sums(List<Long> digests, Marks marks) implements Reply {}

        /// The rows of a range, each with its digest.
        record Items(List<Item> items) implements Reply {}

        /// The parts of a range with many rows, in order and without gaps.
        record Parts(List<Part> parts) implements Reply {}

        /// Refused: nothing was done.
        ///
        /// @param why for a person
        record Refused(String why) implements Reply {}
    }

    /// A row and the digest of its cell.
    record Item(RowKey row, long digest) {}

    /// A part of a range.
    ///
    /// @param from first possible row; the part ends where the next one begins
    /// @param digest sum of the digests of its rows
    record Part(RowKey from, long digest) {}
}
