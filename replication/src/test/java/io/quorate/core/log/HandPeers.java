package io.quorate.core.log;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.identity.Distances;
import io.quorate.core.identity.NodeId;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Peers that are next door and have room, until the test says otherwise.
final class HandPeers implements Peers {
    /// The round trip to a node that is abroad.
    static final int ROUND_TRIP_TICKS = 4;

    private final Peers network;
    private final SortedMap<NodeId, String> regions = new TreeMap<>();
    private final SortedMap<NodeId, Long> roundTrips = new TreeMap<>();
    private final Set<NodeId> full = new TreeSet<>();

    HandPeers(Peers network) {
        this.network = network;
    }

    void moveAbroad(NodeId node) {
        regions.put(node, "abroad");
        roundTrips.put(node, ROUND_TRIP_TICKS * TICK_NANOS);
    }

    void fillDisk(NodeId node) {
        full.add(node);
    }

    @Override
    public void send(NodeId node, Message message) {
        network.send(node, message);
    }

    @Override
    public Distances distances() {
        return new Distances("home", regions, roundTrips);
    }

    @Override
    public DiskState diskOf(NodeId node) {
        return full.contains(node) ? DiskState.SPENT : DiskState.ROOMY;
    }

    @Override
    public Supply supplyOf(NodeId node) {
        return full.contains(node) ? Supply.ENTRIES : Supply.ALL;
    }
}
