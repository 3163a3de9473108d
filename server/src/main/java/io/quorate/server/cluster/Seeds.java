package io.quorate.server.cluster;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.peer.PeerBridge;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The addresses at which a node looks for its cluster: before it belongs to one, after each start, and whenever it
/// hears no majority. The addresses in its metadata may all be outdated then.
public final class Seeds implements AutoCloseable {
    private final PeerBridge network;
    private final List<Endpoint> listed;
    private final Optional<Discovery> discovery;
    private List<Endpoint> dialled = List.of();

    /// @param expected the setting `expect`
    /// @param remembered the other members of a node that has given up its damaged folder
    public Seeds(PeerBridge network, OwnAddresses addresses, int expected, Collection<Endpoint> remembered) {
        this.network = network;
        discovery = addresses.isPool() ? Optional.of(new Discovery(addresses.list(), expected)) : Optional.empty();
        listed = Stream.concat(addresses.isPool() ? Stream.empty() : addresses.list().stream(), remembered.stream())
                .toList();
    }

    public Optional<Discovery> discovery() {
        return discovery;
    }

    /// To be called a few times a second, on the shard's thread.
    public void look(boolean areNeeded) {
        List<Endpoint> wanted = new ArrayList<>();
        if (areNeeded) {
            wanted.addAll(listed);
            discovery.ifPresent(its -> wanted.addAll(its.addresses()));
        }
        if (wanted.equals(dialled)) return;
        dialled = wanted;
        network.seeds(wanted);
    }

    @Override
    public void close() {
        discovery.ifPresent(Discovery::close);
    }
}
