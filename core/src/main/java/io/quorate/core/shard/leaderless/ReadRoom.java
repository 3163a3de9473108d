package io.quorate.core.shard.leaderless;

import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Found;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Reserves memory for the answers of the replicas before they are asked, by the size of the rows in this node's copy.
final class ReadRoom {
    /// Gives a read's memory back.
    interface Over {
        /// @param found null if the read has failed
        void with(@Nullable Found found);
    }

    /// A row exists as this node's, as that of another replica, and in its message.
    private static final int COPIES = 3;

    /// A read of rows that are not in memory reserves at least this part of the memory for replies.
    private static final int UNKNOWN_SHARE = 32;

    /// The part that the first such reads of a crowd reserve: their rows may be of the largest size.
    private static final int FIRST_SHARE = 2;

    /// In place of a size: the rows are not in memory.
    static final long UNKNOWN = -1;

    private static final int LOOKED_ROWS_MAX = 256;

    private final ReplyMemory memory;
    private int underWayCount;

    /// Bytes reserved for a read of rows that are not in memory, estimated from the last such reads.
    private long guessedBytes;

    ReadRoom(ReplyMemory memory) {
        this.memory = memory;
    }

    static ToLongFunction<Transaction> bytesOf(List<RowKey> rows) {
        return transaction -> rows.stream()
                .mapToLong(
                        row -> transaction.row(row).map(value -> value.length).orElse(0))
                .sum();
    }

    static ToLongFunction<Transaction> bytesOf(RowKey from, RowKey to, int rowsMax) {
        if (StoredCells.isNext(from, to)) return bytesOf(List.of(from));
        return transaction -> {
            var scan = new Scan(from, to, Math.clamp(rowsMax, 1, LOOKED_ROWS_MAX), Scan.ALL);
            Page page = transaction.read(scan, scan);
            return page.bytes();
        };
    }

    /// Begins a read when it has room.
    ///
    /// @param read receives a task to run when the replicas have answered, with the rows if there are any
    /// @param refused receives an error if the read is not made
    void begin(Partition copy, ToLongFunction<Transaction> size, Consumer<Over> read, Consumer<String> refused) {
        begin(() -> expectedBytes(copy, size), read, refused);
    }

    /// @param expected the memory that the read needs, or [#UNKNOWN]
    void begin(LongSupplier expected, Consumer<Over> read, Consumer<String> refused) {
        if (underWayCount == 0 && memory.waitingCount() == 0) guessedBytes = memory.bytesMax() / FIRST_SHARE;
        // A read that is alone saves the look at its rows.
        boolean isAlone = underWayCount == 0 && memory.bytes() <= ReplyMemory.SMALL_BYTES;
        long bytes = isAlone || !memory.isLimited() ? 0 : expected.getAsLong();
        if (memory.hasRoomFor(reserved(bytes))) {
            start(bytes, read);
            return;
        }
        memory.new Claim() {
            @Override
            protected void goOn() {
                start(bytes, read);
                end();
            }

            @Override
            protected void giveUp() {
                refused.accept("no memory for the reply has come free (limits.clients-bytes)");
            }

            void begin() {
                if (admits(reserved(bytes))) goOn();
                else await();
            }
        }.begin();
    }

    private long expectedBytes(Partition copy, ToLongFunction<Transaction> size) {
        try {
            return COPIES * size.applyAsLong(copy.beginReading(Fetched.NOTHING, Long.MAX_VALUE));
        } catch (NotResidentException _) {
            return UNKNOWN;
        } catch (TooLargeException _) {
            return memory.bytesMax();
        }
    }

    private long reserved(long expectedBytes) {
        return expectedBytes == UNKNOWN ? guessedBytes : expectedBytes;
    }

    private void start(long expectedBytes, Consumer<Over> read) {
        long bytes = reserved(expectedBytes);
        underWayCount++;
        memory.hold(bytes);
        boolean[] isOver = {false};
        read.accept(found -> {
            if (isOver[0]) return;
            isOver[0] = true;
            underWayCount--;
            if (expectedBytes == UNKNOWN && found != null) learn(found);
            memory.hold(-bytes);
        });
    }

    private void learn(Found found) {
        long bytes = 0;
        for (Cell cell : found.rows().values()) bytes += COPIES * (long) cell.encoded().length;
        guessedBytes = Math.max(bytes, Math.max(guessedBytes / 2, memory.bytesMax() / UNKNOWN_SHARE));
    }
}
