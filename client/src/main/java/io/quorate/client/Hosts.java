package io.quorate.client;

import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.SocketAddressResolver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The addresses behind host names. Lettuce alone would try only the first. Thread-safe.
final class Hosts extends SocketAddressResolver {
    /// Most failures that are remembered; far more than a cluster has addresses.
    private static final int FAILURES_MAX = 1_024;

    /// The address for each attempt that is under way.
    private final Map<RedisURI, InetSocketAddress> chosen = Collections.synchronizedMap(new IdentityHashMap<>());

    /// The number of each address's last failure.
    private final Map<InetSocketAddress, Long> failures = new HashMap<>();

    private final Lookup lookup;
    private long failureCount;

    /// A name service, such as [InetAddress#getAllByName].
    interface Lookup {
        InetAddress[] all(String host) throws UnknownHostException;
    }

    Hosts(Lookup lookup) {
        this.lookup = lookup;
    }

    /// All addresses of a name: first those that have not failed, last the one that has failed last. Each keeps the
    /// name, against which TLS checks the certificate.
    List<InetSocketAddress> addressesOf(Address name) throws UnknownHostException {
        List<InetSocketAddress> all = new ArrayList<>();
        for (InetAddress each : lookup.all(name.host())) {
            all.add(new InetSocketAddress(each, name.port()));
        }
        synchronized (this) {
            all.sort(Comparator.comparing(address -> failures.getOrDefault(address, 0L)));
        }
        return all;
    }

    synchronized void failed(InetSocketAddress address) {
        if (failures.size() >= FAILURES_MAX) failures.clear();
        failures.put(address, ++failureCount);
    }

    /// Makes an attempt to connect, in which a URI stands for one address.
    <T> T at(InetSocketAddress address, RedisURI uri, Supplier<T> attempt) {
        chosen.put(uri, address);
        try {
            return attempt.get();
        } finally {
            chosen.remove(uri);
        }
    }

    @Override
    public SocketAddress resolve(RedisURI uri) {
        InetSocketAddress address = chosen.get(uri);
        return address == null ? super.resolve(uri) : address;
    }
}
