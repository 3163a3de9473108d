package io.quorate.server.net;

import io.netty.channel.EventLoopGroup;
import io.quorate.server.tls.Handshakes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The threads that read and write clients' sockets, run TLS and parse requests for the shards. Without any, each shard
/// does that itself.
public final class IoThreads {
    /// More would wait for the one thread that executes the commands.
    private static final int DEFAULT_COUNT_MAX = 8;

    private record IoThread(EventLoopGroup group, Handshakes handshakes) {}

    private final List<IoThread> threads = new ArrayList<>();
    private final ShardThreads shards;

    /// @param count may be 0
    public IoThreads(int count, Transport transport, Supplier<Handshakes> handshakes, ShardThreads shards) {
        this.shards = shards;
        for (int left = count; left > 0; left--) threads.add(new IoThread(transport.newGroup("io"), handshakes.get()));
    }

    /// The default of `io-threads` on a single node. It counts the shard's thread, and leaves cores to the store.
    public static long defaultSetting(int processorCount) {
        return Math.clamp(processorCount / 2, 1, DEFAULT_COUNT_MAX);
    }

    /// The ways into some shards by all of these threads. The first leads to the first shard.
    public List<Listener.Door> before(List<Listener.Door> doors) {
        if (threads.isEmpty()) return doors;
        List<Listener.Door> all = new ArrayList<>();
        for (int round = 0; round < threads.size(); round++) {
            for (int shard = 0; shard < doors.size(); shard++) {
                IoThread thread = threads.get((round + shard) % threads.size());
                Listener.Door door = doors.get(shard);
                all.add(new Listener.Door(thread.group().next(), thread.handshakes(), door.clients(), door.shard()));
            }
        }
        return all;
    }

    /// Ends the threads, and closes their sockets. Before the threads of the shards end, which release the last input.
    public void close() {
        if (threads.isEmpty()) return;
        for (IoThread thread : threads)
            thread.group().shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        for (int shard = 0; shard < shards.count(); shard++) {
            int number = shard;
            ShardThreads.hand(shards.loopOf(number), () -> shards.takeMail(number));
        }
    }
}
