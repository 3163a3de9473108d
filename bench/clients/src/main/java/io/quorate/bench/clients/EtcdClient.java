package io.quorate.bench.clients;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/// jetcd, with channels to all members. Reads are linearizable, which is etcd's default.
final class EtcdClient implements Client {
    /// A channel is a single connection, which would be the bottleneck.
    private static final int CHANNELS_PER_MEMBER = 4;

    /// The keys of one request.
    enum Shape {
        ONE,
        /// A write is a `Txn` that also puts a second key. It reads and compares nothing.
        PAIR,
        /// A read returns 100 keys with their values.
        RANGE
    }

    private final List<io.etcd.jetcd.Client> channels;
    private final List<KV> stores;
    private final AtomicInteger turn = new AtomicInteger();

    private final Shape shape;

    /// @param members addresses as `host:port`
    EtcdClient(List<String> members, Shape shape) {
        this.shape = shape;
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
        if (shape != Shape.PAIR) return next().put(bytes(key), ByteSequence.from(value));
        return next().txn().Then(balance(key), balance("other-" + key)).commit();
    }

    /// With an exact end: etcd counts all keys of a range, whatever the limit.
    private static GetOption hundredFrom(String key) {
        int colon = key.lastIndexOf(':') + 1;
        long end = Long.parseLong(key.substring(colon)) + 100;
        String last = key.substring(0, colon) + String.format(Locale.ROOT, "%0" + (key.length() - colon) + "d", end);
        return GetOption.builder().withRange(bytes(last)).build();
    }

    private static Op balance(String key) {
        return Op.put(bytes(key), bytes("100"), PutOption.DEFAULT);
    }

    @Override
    public CompletionStage<byte[]> read(String key) {
        return next().get(bytes(key), shape == Shape.RANGE ? hundredFrom(key) : GetOption.DEFAULT)
                .thenApply(answer -> answer.getKvs().isEmpty()
                        ? null
                        : answer.getKvs().getFirst().getValue().getBytes());
    }

    @Override
    public void close() {
        channels.forEach(io.etcd.jetcd.Client::close);
    }
}
