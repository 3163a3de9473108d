package io.quorate.core.shard.forwarding;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.log.Position;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Shortcut;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.session.OwnWrites;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Counts the replicas, besides the leaders, that have what a connection has written. The current leaders are
/// asked.
///
/// ```
/// question:  copiesof | epoch varint | offset varint | is synced u8 | wants the leader's sync u8, optional |
/// answer:    a number; -1 if a failover has cut the record off; nil if this node does not lead the partition
///            For the leader's sync an array: the number, and 1 if the leader has synced the record, else 0
/// ```
public record ReplicaCounts(Partitions partitions, Forwarding forwarding) {
    /// The answer if a failover has cut off the record.
    static final long LOST = -1;
    /// The question is a command that only nodes may send.
    private static final String QUESTION = "copiesof";

    private static final byte[] NAME = QUESTION.getBytes(StandardCharsets.US_ASCII);
    private static final int QUESTION_BYTES = 16;
    private static final Reply NOBODY = Reply.error("TRYAGAIN no leader has answered yet");

    // ---- The node that leads ----

    public Command command() {
        return Command.named(QUESTION)
                .arity(2)
                .internal()
                .does(new Shortcut(request -> Verdict.answer(answer(request))));
    }

    /// Answers a node, perhaps this one.
    private Reply answer(Request request) {
        PartitionLog log = partitions.logOf(request.partition());
        var source = new ByteSource(request.arguments()[1]);
        var written = new Position(source.getVarint(), source.getVarint());
        boolean isSynced = source.getByte() == 1;
        if (log.epoch() == 0) return Reply.NULL;
        if (!log.has(written)) return Reply.integer(LOST);
        Reply count = Reply.integer(log.copyCount(written.offset(), isSynced));
        if (source.remaining() == 0) return count;
        return Reply.array(List.of(count, log.settledOffset() >= written.offset() ? Reply.ONE : Reply.ZERO));
    }

    // ---- The node that asks ----

    /// True if the partitions have replicas that could be counted.
    boolean isAnybodyThere() {
        return !partitions.isAlone();
    }

    /// Asks the leaders of the partitions that a connection has written to, and notes their answers in its
    /// [OwnWrites]. For a connection that has written nothing, one leader is asked about the start of its log,
    /// which every replica has.
    ///
    /// @param then runs when each leader has answered or cannot be found, never from inside the call. It
    ///     receives the number of replicas known to have everything, or [#LOST].
    void count(Connection connection, LongConsumer then) {
        SortedMap<Integer, OwnWrites.Newest> writes = writesOf(connection);
        var round = new Round(connection, writes.size(), then);
        writes.forEach((partition, newest) ->
                ask(connection, partition, asked(newest, false), reply -> round.answered(partition, newest, reply)));
    }

    void ask(Connection connection, int partition, byte[] question, Consumer<Reply> then) {
        Route route = forwarding.open(connection);
        if (route == null) throw new IllegalStateException("a cluster's node that reaches no leader");
        route.ask(Route.Asked.of(
                connection.client().user(),
                partition,
                new byte[][] {NAME, question},
                false,
                NOBODY,
                answered -> then.accept(answered.reply())));
    }

    SortedMap<Integer, OwnWrites.Newest> writesOf(Connection connection) {
        OwnWrites own = SessionState.of(connection).writes();
        // Nobody answers for a partition that has ended. Its keys were dropped, or a move has committed them elsewhere.
        new TreeMap<>(own.byPartition()).forEach((partition, newest) -> {
            if (partitions.hasEnded(partition)) own.lost(partition, newest);
        });
        SortedMap<Integer, OwnWrites.Newest> writes = new TreeMap<>(own.byPartition());
        if (writes.isEmpty()) writes.put(anyPartition(), OwnWrites.NOTHING);
        return writes;
    }

    private int anyPartition() {
        return partitions.layout(false).orElseThrow().areas().getFirst().partition();
    }

    static byte[] asked(OwnWrites.Newest newest, boolean isAboutSyncs) {
        var sink = new ByteSink(QUESTION_BYTES);
        sink.putVarint(newest.position().epoch());
        sink.putVarint(newest.position().offset());
        sink.putByte(newest.isSynced() || isAboutSyncs ? 1 : 0);
        if (isAboutSyncs) sink.putByte(1);
        return sink.toByteArray();
    }

    /// The questions that were asked at the same time.
    private static final class Round {
        private final Connection connection;
        private final LongConsumer then;
        private int missing;
        private long least = Long.MAX_VALUE;

        Round(Connection connection, int missing, LongConsumer then) {
            this.connection = connection;
            this.missing = missing;
            this.then = then;
        }

        void answered(int partition, OwnWrites.Newest newest, Reply reply) {
            long told = reply instanceof Reply.Int(long number) ? number : 0;
            if (told == LOST) {
                SessionState.of(connection).writes().lost(partition, newest);
                least = LOST;
            } else {
                // A replica that had the record once has acknowledged it, even if the current leader does not
                // know that.
                int count = Math.max((int) told, newest.copyCount());
                SessionState.of(connection).writes().counted(partition, newest, count);
                least = Math.min(least, count);
            }
            if (--missing == 0) then.accept(least);
        }
    }
}
