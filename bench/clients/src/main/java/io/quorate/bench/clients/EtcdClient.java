package io.quorate.bench.clients;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/// jetcd, with channels to all members. Reads are linearizable, which is etcd's default.
final class EtcdClient implements Client {
    /// A channel is a single connection, which would be the bottleneck.
    private static final int CHANNELS_PER_MEMBER = 4;

    private final List<io.etcd.jetcd.Client> channels;
    private final List<KV> stores;
    private final AtomicInteger turn = new AtomicInteger();

    /// @param members addresses as `host:port`
    EtcdClient(List<String> members) {
        channels = channels(members);
        stores = channels.stream().map(io.etcd.jetcd.Client::getKVClient).toList();
    }

    /// Opens channels to all members.
    static List<io.etcd.jetcd.Client> channels(List<String> members) {
        List<io.etcd.jetcd.Client> channels = new ArrayList<>();
        for (int i = 0; i < CHANNELS_PER_MEMBER; i++) {
            for (String member : members) {
                channels.add(io.etcd.jetcd.Client.builder().endpoints("http://" + member).build());
            }
        }
        return channels;
    }

    private KV next() {
        return stores.get(Math.floorMod(turn.getAndIncrement(), stores.size()));
    }

    private static ByteSequence bytes(String key) {
        return ByteSequence.from(key, StandardCharsets.US_ASCII);
    }

    @Override
    public CompletionStage<?> write(String key, byte[] value) {
        return next().put(bytes(key), ByteSequence.from(value));
    }

    @Override
    public CompletionStage<byte[]> read(String key) {
        return next().get(bytes(key))
                .thenApply(answer -> answer.getKvs().isEmpty()
                        ? null
                        : answer.getKvs().getFirst().getValue().getBytes());
    }

    @Override
    public void close() {
        channels.forEach(io.etcd.jetcd.Client::close);
    }
}
