package io.quorate.core.shard.forwarding;

import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.session.SessionState;
import java.util.function.LongConsumer;

/// Waits until enough replicas have what a client has written: `WAIT` and `WAITAOF`.
///
/// The wait begins when all earlier requests of the client are answered, since only then it is known what they
/// wrote. Then the leaders are asked again and again, at first after a millisecond: followers are seldom
/// further behind.
public final class ReplicaWait {
    private static final long AGAIN_NANOS = 1_000_000;
    private static final long AGAIN_NANOS_MAX = 50_000_000;

    /// What a client waits for, as a number.
    interface Question {
        /// Asks for the number; the answer is [ReplicaCounts#LOST] if it will never be enough.
        void ask(LongConsumer then);

        boolean isEnough(long number);

        /// The number as far as it is known now.
        long known();
    }

    private final ShardEnv env;
    private final Question question;
    private final Connection connection;

    private final LongConsumer then;
    private long againNanos = AGAIN_NANOS;
    private boolean isTimeOver;
    private boolean isOver;

    ReplicaWait(ShardEnv env, Connection connection, Question question, LongConsumer then) {
        this.env = env;
        this.connection = connection;
        this.question = question;
        this.then = then;
        env.schedule(0, this::look);
    }

    /// @param wanted number of replicas, not counting the leaders
    /// @param then receives the number of replicas, never from inside a call
    public static ReplicaWait forCopies(
            ShardEnv env, ReplicaCounts counts, Connection connection, long wanted, LongConsumer then) {
        return new ReplicaWait(env, connection, new Copies(counts, connection, wanted), then);
    }

    private record Copies(ReplicaCounts counts, Connection connection, long wanted) implements Question {
        @Override
        public void ask(LongConsumer then) {
            if (counts.isAnybodyThere()) counts.count(connection, then);
            else if (wanted <= 0) then.accept(known());
        }

        @Override
        public boolean isEnough(long number) {
            return number >= wanted;
        }

        @Override
        public long known() {
            return SessionState.of(connection).writes().copyCount();
        }
    }

    /// Ends the wait at its time limit: answers the known number once all earlier requests are answered.
    public void end() {
        isTimeOver = true;
        if (connection.heldCount() == 0) env.schedule(0, () -> finish(question.known()));
    }

    /// Ends the wait without an answer, because the client does not wait any more.
    public void giveUp() {
        isOver = true;
    }

    private void look() {
        if (isOver || connection.isClosed()) return;
        if (connection.heldCount() > 0) {
            connection.whenAnswered(() -> env.schedule(0, this::look));
        } else if (isTimeOver) {
            finish(question.known());
        } else {
            question.ask(this::counted);
        }
    }

    private void counted(long count) {
        boolean isLost = count == ReplicaCounts.LOST; // nobody will ever have it
        if (isLost || question.isEnough(count)) {
            finish(isLost ? 0 : count);
            return;
        }
        env.schedule(againNanos, this::look);
        againNanos = Math.min(2 * againNanos, AGAIN_NANOS_MAX);
    }

    private void finish(long count) {
        if (isOver || connection.isClosed()) return;
        isOver = true;
        then.accept(count);
    }
}
