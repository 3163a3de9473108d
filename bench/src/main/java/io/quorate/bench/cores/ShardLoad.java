package io.quorate.bench.cores;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.User;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/// Clients inside a shard's thread, which ask for the keys that this shard has. On that thread only.
final class ShardLoad {
    static final int CLIENT_COUNT = 16;
    static final int PIPELINE = 16;
    static final int VALUE_BYTES = 100;

    private static final byte[] GET = "GET".getBytes(US_ASCII);
    private static final byte[] SET = "SET".getBytes(US_ASCII);
    private static final byte[] FIRST_KEY = "key:000000000000".getBytes(US_ASCII);

    /// What the clients ask for.
    enum Work {
        /// Writes each key once.
        FILL,
        GET,
        SET
    }

    private final Shard shard;
    private final Executor nextRound;
    private final int[] ownKeys;
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Asker> idle = new ArrayList<>();
    private CompletableFuture<Long> result = new CompletableFuture<>();
    private Work work = Work.FILL;
    private long untilNanos;
    private long sentCount;
    private boolean isRoundDue;

    /// @param nextRound runs a task in the next round of the shard's event loop
    /// @param keyCount of all shards
    ShardLoad(Shard shard, Executor nextRound, int keyCount) {
        this.shard = shard;
        this.nextRound = nextRound;
        ownKeys = IntStream.range(0, keyCount).filter(this::isOwn).toArray();
        for (int client = 0; client < CLIENT_COUNT; client++) idle.add(new Asker());
    }

    private boolean isOwn(int number) {
        byte[] key = key(number);
        for (Partition partition : shard.partitions().all()) if (shard.isIn(partition.number(), key)) return true;
        return false;
    }

    /// Begins some work, which ends when its time is over. [Work#FILL] takes as long as it needs.
    ///
    /// @param its receives the number of replies, or the first error
    void begin(Work wanted, long nanos, CompletableFuture<Long> its) {
        work = wanted;
        untilNanos = System.nanoTime() + nanos;
        sentCount = 0;
        result = its;
        round();
    }

    private void round() {
        isRoundDue = false;
        boolean isOver = work == Work.FILL ? sentCount >= ownKeys.length : System.nanoTime() - untilNanos > 0;
        if (isOver || ownKeys.length == 0) {
            if (idle.size() == CLIENT_COUNT) result.complete(sentCount);
            return;
        }
        List<Asker> ready = List.copyOf(idle);
        idle.clear();
        for (Asker asker : ready) asker.send();
    }

    private byte[][] request() {
        int index = work == Work.FILL ? (int) (sentCount % ownKeys.length) : random.nextInt(ownKeys.length);
        sentCount++;
        byte[] key = key(ownKeys[index]);
        if (work == Work.GET) return new byte[][] {GET, key};
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return new byte[][] {SET, key, value};
    }

    private static byte[] key(int number) {
        byte[] key = FIRST_KEY.clone();
        for (int at = key.length - 1, rest = number; rest > 0; at--, rest /= 10) key[at] = (byte) ('0' + rest % 10);
        return key;
    }

    private final class Asker implements Client {
        private final Connection connection = shard.connect(this, Connection.Kind.PLAIN);
        private int awaitedCount;

        void send() {
            awaitedCount = PIPELINE;
            for (int left = PIPELINE; left > 0; left--) shard.receive(connection, request());
        }

        @Override
        public void reply(Reply reply) {
            if (work == Work.GET ? !(reply instanceof Reply.Bulk) : reply instanceof Reply.Error)
                result.completeExceptionally(new IllegalStateException(work + " was answered with " + reply));
            if (--awaitedCount > 0) return;
            idle.add(this);
            if (!isRoundDue) nextRound.execute(ShardLoad.this::round);
            isRoundDue = true;
        }

        @Override
        public User user() {
            return User.DEFAULT;
        }
    }
}
