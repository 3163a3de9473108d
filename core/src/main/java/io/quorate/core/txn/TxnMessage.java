package io.quorate.core.txn;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.SpanRow;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A message about one attempt in one partition. Each may be lost, repeated, late and out of order.
///
/// The client's node is the **coordinator**. It holds and reads the keys ([Read]), and runs the command. Partitions
/// that were only read then confirm their holds ([Release]). One that is written is the **home**; the others commit
/// intents ([Prepare]). The home commits its share with the decision ([Decide]), and the others apply theirs
/// ([Finish]).
public sealed interface TxnMessage {
    /// @param step numbers the coordinator's questions, and their answers; 0 if the coordinator expects no answer
    record Header(TxnId id, int partition, long step) {
        /// The header of a message that no coordinator waits for.
        public static Header of(TxnId id, int partition) {
            return new Header(id, partition, 0);
        }
    }

    Header header();

    /// A message for the partition's leader.
    sealed interface ToLeader extends TxnMessage {}

    /// An answer for the coordinator.
    sealed interface Answer extends TxnMessage {}

    /// Holds and reads rows. Answered by [Shown].
    ///
    /// @param grant [Grant#NONE] in the first message
    /// @param mayWait whether to queue for rows that a running transaction holds
    /// @param patienceMillis silence of the coordinator after which the hold ends
    /// @param bytesMax a larger answer is only announced, by [Sized]
    /// @param isShared whether several requests share the transaction
    record Read(
            Header header,
            Grant grant,
            Hold.Kind kind,
            boolean mayWait,
            int patienceMillis,
            long bytesMax,
            Needs needs,
            boolean isShared)
            implements ToLeader {
        /// The same question with room for a larger answer.
        public Read allowing(long bytes) {
            return new Read(header, grant, kind, mayWait, patienceMillis, bytes, needs, isShared);
        }
    }

    /// Ends a hold under which nothing is written. Answered by [Done] once all that it has shown is confirmed.
    ///
    /// @param awaited rows whose next change is to be [told][Changed]
    record Release(Header header, Grant grant, Demand demand, List<RowKey> awaited) implements ToLeader {}

    /// Commits an intent. Answered by [Done].
    record Prepare(Header header, Grant grant, int home, long homeEpoch, Share share) implements ToLeader {}

    /// Commits the home's share, with a decision if there are other participants. Answered by [Done].
    record Decide(Header header, Grant grant, Ack ack, List<Integer> participants, Share share) implements ToLeader {}

    /// Applies an intent. Answered by [Done], or by [Finished] if the home has sent it.
    record Finish(Header header, int home, Ack ack) implements ToLeader {}

    /// Appends the marker of a cut, and ends the pause. Answered by [Done].
    record Mark(Header header, Grant grant, long cut) implements ToLeader {}

    /// Replaces a hold by a reservation of its keys, under which [Read] shows their elements. Answered by a [Shown]
    /// without rows, whose time is an unused generation.
    ///
    /// @param token names the reservation in a [Needs.Watch]
    record Reserve(Header header, Grant grant, long token) implements ToLeader {}

    /// Appends rows of the generation that [Reserve] has given out. Answered as that is.
    record Piece(Header header, Grant grant, Share share) implements ToLeader {}

    /// Ends a hold, and deletes its intent: the attempt will never be decided.
    record Abort(Header header) implements ToLeader {}

    /// Says that the coordinator is still at work.
    record Renew(Header header) implements ToLeader {}

    /// Asks the home for the outcome. A participant gets [Finish], [Abort] or [Doubt]; a coordinator gets an [Answer].
    ///
    /// @param participant the partition that asks; unused if a coordinator asks
    /// @param homeEpoch see [Intent#homeEpoch]
    record Ask(Header header, int participant, long homeEpoch) implements ToLeader {}

    /// Tells a participant that the home was rebuilt, and may have lost the decision.
    record Doubt(Header header) implements ToLeader {}

    /// Tells the home that the intent of one participant is gone for good.
    record Finished(Header header, int participant) implements ToLeader {}

    /// Tells the home that all intents are gone for good.
    record Forget(Header header) implements ToLeader {}

    /// The data of some [Needs].
    ///
    /// @param time see [Hold#time]
    /// @param rows for the prefixes and then the rows, in order; null for a row that does not exist
    /// @param pages one for each scan, and then one for the listing of a [Whole]
    /// @param counts the partition's numbers of keys, for a [Whole] without a listing
    /// @param latest the partition's time at this read; 0 if the leader knows no change feed
    record Shown(
            Header header,
            Grant grant,
            long time,
            List<Page.@Nullable Row> rows,
            List<Page> pages,
            boolean isWatchBroken,
            Optional<SpanRow.Counts> counts,
            long latest)
            implements Answer {
        public Shown(
                Header header,
                Grant grant,
                long time,
                List<Page.@Nullable Row> rows,
                List<Page> pages,
                boolean isWatchBroken) {
            this(header, grant, time, rows, pages, isWatchBroken, Optional.empty(), 0);
        }

        /// The bytes of all rows.
        public long bytes() {
            return bytesOf(rows)
                    + pages.stream().mapToLong(page -> bytesOf(page.rows())).sum();
        }

        public static long bytesOf(List<? extends Page.@Nullable Row> rows) {
            long bytes = 0;
            for (Page.@Nullable Row row : rows)
                if (row != null) bytes += row.key().bytes().length + (long) row.value().length;
            return bytes;
        }
    }

    /// The rows of a [Read] are held, and have more bytes than it allows.
    record Sized(Header header, long bytes) implements Answer {}

    /// A step is confirmed, or committed.
    ///
    /// @param position the newest record that the step has seen or written
    /// @param holders the replicas that have what it has written
    record Done(Header header, Position position, List<NodeId> holders) implements Answer {}

    /// A step was not done. For [Decide], every reason but [Why#UNKNOWN] and [Why#UNDECIDED] means that it never will
    /// be.
    ///
    /// @param error the error for the client if the transaction is given up
    record Refused(Header header, Why why, String error) implements Answer {}

    /// The reasons of a refusal.
    enum Why {
        /// A running transaction holds a row.
        CONFLICT,
        /// The partition is busy, or has another leader.
        LATER,
        /// A command that works in pieces keeps a key. It makes progress, so the wait has no limit.
        RESERVED,

        /// The hold has ended.
        BROKEN,
        TOO_LARGE,
        /// Other large transactions have the memory of the coordinator.
        CROWDED,
        /// The log has lost a position of the client's session.
        SESSION_LOST,
        /// Another attempt would fail, too.
        FINAL,
        /// The decision may have been appended.
        UNKNOWN,
        /// The home has no decision. It may have had one, and forgotten it when all participants had finished.
        UNDECIDED
    }

    /// Tells a node that a row has changed for which its requests wait. Only the row counts, not the header.
    record Changed(Header header, RowKey row) implements TxnMessage {}
}
