package io.quorate.server.peer;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// A target for dialling: a node, or an address at which any node may answer.
final class DialTarget {
    private final @Nullable NodeId expected;
    private List<Endpoint> addresses;
    private int next;
    private final Map<Endpoint, HostAddresses> hosts = new HashMap<>();
    /// Those of the address that was taken last.
    private HostAddresses host = new HostAddresses();

    private int failures;
    private boolean isUnderWay;
    private boolean isSelf;
    private boolean hasTlsFailed;
    private @Nullable NodeId found;
    /// The scheduled next attempt, if there is one.
    private @Nullable Future<?> waiting;

    private String problem = "";

    private DialTarget(@Nullable NodeId expected, List<Endpoint> addresses) {
        this.expected = expected;
        this.addresses = addresses;
    }

    static DialTarget of(NodeId node) {
        return new DialTarget(node, List.of());
    }

    static DialTarget of(Endpoint address) {
        return new DialTarget(null, List.of(address));
    }

    // ---- What it is ----

    /// The node that must answer; null if any node may.
    @Nullable
    NodeId expected() {
        return expected;
    }

    /// The node that answers at this target, if known.
    @Nullable
    NodeId node() {
        return expected != null ? expected : found;
    }

    void found(NodeId node) {
        found = node;
    }

    /// True if this process itself has answered, so that the target needs no connection.
    boolean isSelf() {
        return isSelf;
    }

    void foundSelf() {
        isSelf = true;
    }

    List<Endpoint> addresses() {
        return addresses;
    }

    /// @return whether the addresses have changed
    boolean setAddresses(List<Endpoint> changed) {
        if (addresses.equals(changed)) return false;
        addresses = List.copyOf(changed);
        hosts.clear();
        next = 0;
        failures = 0;
        return true;
    }

    /// The address for this attempt. With several addresses, each attempt uses the next one.
    Endpoint takeAddress() {
        Endpoint address = addresses.get(next++ % addresses.size());
        host = hosts.computeIfAbsent(address, _ -> new HostAddresses());
        return address;
    }

    /// The addresses behind the host name of this attempt.
    HostAddresses host() {
        return host;
    }

    /// Makes the next attempt use the same address in plain text.
    void tlsFailed() {
        hasTlsFailed = true;
        if (next > 0) next--;
    }

    /// True once after [#tlsFailed]: later attempts begin with TLS again, because the node may have changed.
    boolean takeTlsFailure() {
        boolean had = hasTlsFailed;
        hasTlsFailed = false;
        return had;
    }

    // ---- How it stands ----

    /// True if the target is being dialled or is connected.
    boolean isUnderWay() {
        return isUnderWay;
    }

    void begin() {
        stopWaiting();
        isUnderWay = true;
    }

    void failed(String why) {
        isUnderWay = false;
        problem = why;
        failures++;
    }

    /// Resets the number of failures.
    void forgive() {
        failures = 0;
    }

    /// Number of failed attempts in a row.
    int failures() {
        return failures;
    }

    /// The reason why the last attempt failed; empty if it did not.
    String problem() {
        return problem;
    }

    void reached() {
        problem = "";
    }

    void waits(Future<?> attempt) {
        stopWaiting();
        waiting = attempt;
    }

    void stopWaiting() {
        if (waiting != null) waiting.cancel(false);
        waiting = null;
    }
}
