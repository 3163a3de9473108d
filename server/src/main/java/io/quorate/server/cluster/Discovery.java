package io.quorate.server.cluster;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// The addresses behind the names in `join`, where each name stands for many nodes.
///
/// A name may have addresses of IPv4 and IPv6 for the same nodes. Then only those of IPv4 count.
public final class Discovery implements AutoCloseable {
    private static final long LOOK_MILLIS = 1_000;

    private final List<Endpoint> names;
    private final int expected;

    /// A lookup may take half a minute.
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("discovery").daemon().factory());

    private volatile List<Endpoint> addresses;

    /// Looks the names up, and goes on doing so. Blocks for the first lookup.
    ///
    /// @param expected the setting `expect`
    @SuppressWarnings("FutureReturnValueIgnored") // a lookup does not throw
    public Discovery(List<Endpoint> names, int expected) {
        this.names = List.copyOf(names);
        this.expected = expected;
        addresses = resolve(names);
        thread.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        List<Endpoint> found = resolve(names);
        if (!found.isEmpty()) addresses = found;
    }

    /// The addresses of the last lookup that had any. Any thread may call.
    public List<Endpoint> addresses() {
        return addresses;
    }

    /// The number of nodes that must be up to form a cluster: all that the names have, and at least the expected
    /// ones. 0 if this node is only to join.
    public int founderCount() {
        return expected == 0 ? 0 : Math.max(expected, addresses.size());
    }

    /// The present addresses of some names, in order. Blocks.
    static List<Endpoint> resolve(List<Endpoint> names) {
        return names.stream()
                .flatMap(name -> resolve(name.host()).stream()
                        .map(address -> new Endpoint(address.getHostAddress(), name.port())))
                .distinct()
                .sorted(Comparator.comparing(Endpoint::toString))
                .toList();
    }

    private static List<InetAddress> resolve(String name) {
        try {
            List<InetAddress> all = List.of(InetAddress.getAllByName(name));
            List<InetAddress> older = all.stream()
                    .filter(address -> !(address instanceof Inet6Address))
                    .toList();
            return older.isEmpty() ? all : older;
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
