package io.quorate.core.shard.forwarding;

import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.session.SessionState;
import java.util.function.LongConsumer;

/// Waits until enough replicas have what a client has written: `WAIT`.
///
/// The wait begins when all earlier requests of the client are answered, since only then it is known what they
/// wrote. Then the leaders are asked again and again, at first after a millisecond: followers are seldom
/// further behind.
public final class ReplicaWait {
    private static final long AGAIN_NANOS = 1_000_000;
    private static final long AGAIN_NANOS_MAX = 50_000_000;

    private final ShardEnv env;
    private final ReplicaCounts counts;
    private final Connection connection;
    private final long wanted;
    private final LongConsumer then;
    private long againNanos = AGAIN_NANOS;
    private boolean isTimeOver;
    private boolean isOver;

    /// @param wanted number of replicas, not counting the leaders
    /// @param then receives the number of replicas, never from inside a call
    public ReplicaWait(ShardEnv env, ReplicaCounts counts, Connection connection, long wanted, LongConsumer then) {
        this.env = env;
        this.counts = counts;
        this.connection = connection;
        this.wanted = wanted;
        this.then = then;
        env.schedule(0, this::look);
    }

    /// Ends the wait at its time limit: answers the known number once all earlier requests are answered.
    public void end() {
        isTimeOver = true;
        if (connection.heldCount() == 0)
            env.schedule(0, () -> finish(SessionState.of(connection).writes().copyCount()));
    }

    /// Ends the wait without an answer, because the client does not wait any more.
    public void giveUp() {
        isOver = true;
    }

    private void look() {
        if (isOver || connection.isClosed()) return;
        if (connection.heldCount() > 0) {
            connection.whenAnswered(() -> env.schedule(0, this::look));
        } else if (isTimeOver || !counts.isAnybodyThere()) {
            if (isTimeOver || wanted <= 0)
                finish(SessionState.of(connection).writes().copyCount());
        } else {
            counts.count(connection, this::counted);
        }
    }

    private void counted(long count) {
        boolean isLost = count == ReplicaCounts.LOST; // nobody will ever have it
        if (count >= wanted || isLost) {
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
