package io.quorate.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoopGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShardThreadsTest {
    private static final int SHARD_COUNT = 4;

    private final List<EventLoopGroup> groups =
            Stream.generate(() -> Transport.best().newGroup("shard")).limit(3).toList();
    private final CompletableFuture<Throwable> bug = new CompletableFuture<>();
    private final ShardThreads threads =
            new ShardThreads(groups.stream().map(EventLoopGroup::next).toList(), SHARD_COUNT, bug::complete);

    @AfterEach
    void end() {
        for (EventLoopGroup group : groups)
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private <T> CompletableFuture<T> mail(int shard, Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> threads.post(shard, task));
    }

    private void openAll() {
        IntStream.range(0, SHARD_COUNT).forEach(shard -> threads.loopOf(shard).execute(() -> threads.open(shard)));
    }

    @Test
    void mailWaitsUntilItsShardIsOpenAndKeepsItsOrder() {
        List<Integer> seen = new ArrayList<>();
        IntStream.range(0, 1_000).forEach(number -> threads.post(1, () -> seen.add(number)));
        assertThat(CompletableFuture.supplyAsync(seen::size, threads.loopOf(1)).join())
                .isZero();
        openAll();
        assertThat(mail(1, () -> seen).join()).hasSize(1_000).isSorted();
    }

    @Test
    void shardsThatHaltEachOtherAllAtOnceTakeTurns() {
        openAll();
        int[] unguarded = {0};
        var counts = IntStream.range(0, 2_000)
                .map(turn -> turn % SHARD_COUNT)
                .mapToObj(shard -> mail(shard, () -> threads.halted(shard, () -> ++unguarded[0])))
                .toList();
        assertThat(counts.stream().map(CompletableFuture::join))
                .doesNotHaveDuplicates()
                .contains(2_000);
    }

    @Test
    void anExceptionOfMailIsABugOfTheNode() {
        openAll();
        threads.post(2, () -> {
            throw new IllegalStateException("broken");
        });
        assertThat(bug.join()).hasMessage("broken");
    }
}
