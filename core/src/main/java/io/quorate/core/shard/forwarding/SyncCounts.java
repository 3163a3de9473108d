package io.quorate.core.shard.forwarding;

import io.quorate.core.command.Reply;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.session.OwnWrites;
import io.quorate.core.shard.session.SessionState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Finds out who has synced all that a connection has written: `WAITAOF`.
public record SyncCounts(ShardEnv env, CommitLog log, ReplicaCounts counts) {
    /// @param hasLeader true if the leaders have synced the writes
    /// @param followerCount number of other replicas that have
    public record Synced(boolean hasLeader, long followerCount) {
        private long number() {
            return 2 * followerCount + (hasLeader ? 1 : 0);
        }

        private static Synced of(long number) {
            return new Synced(number % 2 == 1, number / 2);
        }
    }

    /// The answer as far as it is known without asking.
    public Synced known(Connection connection) {
        if (!counts.isAnybodyThere()) return new Synced(log.syncedLsn() >= log.appendedLsn(), 0);
        OwnWrites writes = SessionState.of(connection).writes();
        boolean areSynced = writes.byPartition().values().stream().allMatch(OwnWrites.Newest::isSynced);
        return new Synced(writes.byPartition().isEmpty(), areSynced ? writes.copyCount() : 0);
    }

    /// Waits until so many have synced the writes, or the wait is ended.
    public ReplicaWait await(Connection connection, Synced wanted, Consumer<Synced> then) {
        return new ReplicaWait(
                env, connection, new Syncs(this, connection, wanted), number -> then.accept(Synced.of(number)));
    }

    private static final class Syncs implements ReplicaWait.Question {
        private final SyncCounts shard;
        private final Connection connection;
        private final Synced wanted;
        private @Nullable Synced heard;

        /// On a single node, the end of the log once the earlier requests are answered.
        private long lsn = -1;

        Syncs(SyncCounts shard, Connection connection, Synced wanted) {
            this.shard = shard;
            this.connection = connection;
            this.wanted = wanted;
        }

        @Override
        public void ask(LongConsumer then) {
            if (!shard.counts.isAnybodyThere()) {
                if (lsn < 0) lsn = shard.log.appendedLsn();
                heard = new Synced(shard.log.syncedLsn() >= lsn, 0);
                if (!heard.hasLeader()) shard.log.sync();
                then.accept(heard.number());
                return;
            }
            SortedMap<Integer, OwnWrites.Newest> writes = shard.counts.writesOf(connection);
            List<Reply> answers = new ArrayList<>();
            writes.forEach((partition, newest) ->
                    shard.counts.ask(connection, partition, ReplicaCounts.asked(newest, true), answer -> {
                        if (answer.equals(Reply.integer(ReplicaCounts.LOST)))
                            SessionState.of(connection).writes().lost(partition, newest);
                        answers.add(answer);
                        if (answers.size() == writes.size()) then.accept(least(answers));
                    }));
        }

        /// An answer that is no pair of numbers is [ReplicaCounts#LOST], or says that no leader has answered.
        private long least(List<Reply> answers) {
            boolean hasLeader = true;
            long least = Long.MAX_VALUE;
            for (Reply answer : answers) {
                List<Reply> parts =
                        answer instanceof Reply.Array(List<Reply> both) ? both : List.of(answer, Reply.ZERO);
                least = Math.min(least, parts.getFirst() instanceof Reply.Int(long count) ? count : 0);
                hasLeader &= parts.getLast().equals(Reply.ONE);
            }
            if (least == ReplicaCounts.LOST) return least;
            heard = new Synced(hasLeader, least);
            return heard.number();
        }

        @Override
        public boolean isEnough(long number) {
            Synced synced = Synced.of(number);
            return (synced.hasLeader() || !wanted.hasLeader()) && synced.followerCount() >= wanted.followerCount();
        }

        @Override
        public long known() {
            return (heard != null ? heard : shard.known(connection)).number();
        }
    }
}
