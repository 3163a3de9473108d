package io.quorate.bench.clients;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Lock;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The lock service of etcd. Each holder keeps one lease for all its locks, as a session of etcd's own client does.
final class EtcdLocks implements LockClient.Locks {
    private final List<io.etcd.jetcd.Client> channels;

    /// @param members addresses as `host:port`
    EtcdLocks(List<String> members) {
        channels = EtcdClient.channels(members);
    }

    @Override
    public LockClient.Holder holder(String name, int number) {
        io.etcd.jetcd.Client channel = channels.get(number % channels.size());
        long lease = channel.getLeaseClient().grant(LockClient.LEASE_SECONDS).join().getID();
        Lock locks = channel.getLockClient();
        ByteSequence bytes = ByteSequence.from(name, StandardCharsets.US_ASCII);
        return () -> locks.unlock(locks.lock(bytes, lease).join().getKey()).join();
    }

    @Override
    public void close() {
        channels.forEach(io.etcd.jetcd.Client::close);
    }
}
