package io.quorate.core.shard.load;

import io.quorate.core.command.Command;
import io.quorate.core.rpc.Timers;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.table.LoadReport.SerialReads;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds connections that read many keys one round trip at a time, as a loop around `GET` does.
///
/// A run consists of reads of one key each, with nothing between them. Each begins in a later turn than the last one,
/// soon after it, and while its connection has no other request.
final class RoundTrips {
    /// Receives the reads of long runs.
    interface Tally {
        /// @param key the last of these reads
        void add(byte[] key, long connection, SerialReads reads);
    }

    /// Shorter runs are too common, and cost little.
    private static final int RUN_KEYS_MIN = 16;

    /// Longer than a round trip within a region. Slower reads are more likely separate tasks of the client.
    private static final long GAP_NANOS_MAX = 20_000_000;

    private static final Tag<Run> RUN = new Tag<>();

    private static final class Run {
        long length;
        long turn = -1;
        long overlapCount;
        long lastNanos;

        /// The time of the round trips that are not yet counted.
        long nanos;

        /// A bit set of the hashes of the first keys. It tells a loop over many keys from polling of a few.
        long keyBits;
    }

    private final Timers timers;
    private final Tally tally;
    private final Runnable endTurn = this::endTurn;
    private long turn;

    /// The run of the last read in this turn, and its connection; null before the first one.
    private @Nullable Run latest;

    private long latestConnection;

    RoundTrips(Timers timers, Tally tally) {
        this.timers = timers;
        this.tally = tally;
    }

    private void endTurn() {
        latest = null;
        turn++;
    }

    /// Takes note of a client's request. One in a pipeline costs no look at the clock.
    void count(Request request) {
        Connection connection = request.connection();
        if (latest != null && latestConnection == connection.id()) latest.length = 0;
        else countFirst(request, connection);
    }

    private void countFirst(Request request, Connection connection) {
        if (!request.command().is(Command.Flag.READONLY)) {
            Run broken = connection.find(RUN);
            if (broken != null) broken.length = 0;
            return;
        }

        Run run = connection.state(RUN, Run::new);
        boolean isAlone = run.turn != turn
                && run.overlapCount == connection.overlapCount()
                && connection.incoming().isEmpty();
        run.overlapCount = connection.overlapCount();
        run.turn = turn;
        if (latest == null) timers.schedule(0, endTurn);
        latest = run;
        latestConnection = connection.id();

        List<byte[]> keys =
                isAlone && request.sharing() == null && !request.command().is(Command.Flag.BLOCKING)
                        ? request.command().keysOf(request.arguments())
                        : List.of();
        if (keys.size() == 1) goOn(run, keys.getFirst(), connection.id());
        else run.length = 0;
    }

    private void goOn(Run run, byte[] key, long connection) {
        long now = timers.monotonicNanos();
        long gap = now - run.lastNanos;
        run.lastNanos = now;
        if (run.length == 0 || gap > GAP_NANOS_MAX) {
            run.length = 0;
            run.nanos = 0;
            run.keyBits = 0;
        } else {
            run.nanos += gap;
        }

        run.keyBits |= 1L << Arrays.hashCode(key);
        if (++run.length < RUN_KEYS_MIN) return;
        if (Long.bitCount(run.keyBits) < RUN_KEYS_MIN / 2) {
            run.length = 0;
            return;
        }

        int keyCount = run.length == RUN_KEYS_MIN ? RUN_KEYS_MIN : 1;
        boolean beginsBatch = (run.length - keyCount) % SerialReads.BATCH_KEYS == 0;
        int saved = beginsBatch ? keyCount - 1 : keyCount;
        tally.add(key, connection, new SerialReads(0, keyCount, saved, saved == 0 ? 0 : run.nanos));
        run.nanos = 0;
    }
}
