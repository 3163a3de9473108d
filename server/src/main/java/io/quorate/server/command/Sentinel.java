package io.quorate.server.command;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.publish.Kind;
import io.quorate.server.config.Keys;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Chooses the node that the clients of Sentinel take for their master, and tells them when it changes.
///
/// Any node serves them, but libraries that listen to several Sentinels need all to name the same one. It is the leader
/// of slot 0 of `default`: all nodes know it, it changes when it fails, and with `partition=one` it has all keys.
public final class Sentinel {
    private static final byte[] SWITCH = "+switch-master".getBytes(StandardCharsets.US_ASCII);

    /// Most names that are remembered beside those of `sentinel-masters`.
    private static final int ASKED_MAX = 256;

    private final Host host;

    /// The names that clients have asked for, each with whether one of them had TLS.
    private final SequencedMap<String, Boolean> asked = new LinkedHashMap<>();

    private long metadataIndex;
    private Topology.@Nullable Place master;

    public Sentinel(Host host) {
        this.host = host;
    }

    /// The master; empty on a single node, and until a leader is known.
    Optional<Topology.Place> master() {
        return Optional.ofNullable(master);
    }

    /// Has changes of the master announced under a name, too.
    void remember(String name, boolean isTls) {
        asked.putLast(name, isTls || asked.getOrDefault(name, false));
        if (asked.size() > ASKED_MAX) asked.pollFirstEntry();
    }

    SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>(asked.keySet());
        for (String name : host.configuration().get(Keys.SENTINEL_MASTERS).split(",", -1))
            if (!name.isBlank()) names.add(name.strip());
        return names;
    }

    /// Follows the cluster. A partition without a leader keeps its last one.
    public void look() {
        Topology topology = host.topology().orElse(null);
        if (topology == null || topology.metadata().index() == metadataIndex) return;
        metadataIndex = topology.metadata().index();
        Topology.Place former = master;
        Topology.Place next = topology.runs().stream()
                .filter(run -> run.first() == 0)
                .findFirst()
                .flatMap(run -> topology.place(run.leader()))
                .orElse(null);
        if (next == null) return;
        master = next;
        if (former == null) return;
        for (String name : names()) {
            boolean isTls = asked.getOrDefault(name, false);
            Endpoint from = endpoint(former, isTls);
            Endpoint to = endpoint(next, isTls);
            if (from.equals(to)) continue;
            String message = name + " " + from.host() + " " + from.port() + " " + to.host() + " " + to.port();
            host.clients()
                    .exchange()
                    .subscriptions()
                    .deliver(Kind.CHANNEL, SWITCH, message.getBytes(StandardCharsets.UTF_8));
        }
    }

    /// The port of a node for a client, or its other one if it has none of that kind.
    static Endpoint endpoint(Topology.Place place, boolean isTls) {
        return place.addresses().forClients(isTls).orElse(place.addresses().plain());
    }
}
