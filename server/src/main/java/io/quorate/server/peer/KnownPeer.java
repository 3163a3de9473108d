package io.quorate.server.peer;

import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Another node, as known to this process.
final class KnownPeer {
    private final NodeId node;
    private final PeerCounters counters = new PeerCounters();
    private final DialTarget target;

    /// The node's address in the cluster's metadata; null if it is not a member.
    private @Nullable Endpoint listed;
    /// The node's address in its own introduction; null if it has not connected.
    private @Nullable Endpoint told;
    /// The node's newest process that has proven the password; null if none has.
    private @Nullable Hello seen;
    /// The connection that this process opened, used for sending. Set as soon as the answering node is known.
    private @Nullable PeerConnection dialled;
    /// The connection that the node opened, used for receiving.
    private @Nullable PeerConnection accepted;
    /// The node's last introduction; null while it is not connected.
    private @Nullable Introduction said;

    KnownPeer(NodeId node) {
        this.node = node;
        target = DialTarget.of(node);
    }

    NodeId node() {
        return node;
    }

    PeerCounters counters() {
        return counters;
    }

    /// The node as a target for dialling.
    DialTarget target() {
        return target;
    }

    // ---- Where it is ----

    boolean isListed() {
        return listed != null;
    }

    /// @return whether the node must be dialled at another address than before
    boolean list(@Nullable Endpoint address) {
        listed = address;
        return readdress();
    }

    void tell(Endpoint address) {
        told = address;
        readdress();
    }

    /// Updates the addresses. The node's own one comes first, because it is newer than the metadata's.
    private boolean readdress() {
        List<Endpoint> addresses = new ArrayList<>();
        if (told != null) addresses.add(told);
        if (listed != null && !listed.equals(told)) addresses.add(listed);
        return target.setAddresses(addresses);
    }

    // ---- Who it is ----

    @Nullable
    Hello seen() {
        return seen;
    }

    void see(Hello process) {
        seen = process;
    }

    @Nullable
    Introduction said() {
        return said;
    }

    void say(@Nullable Introduction introduction) {
        said = introduction;
    }

    // ---- Its connections ----

    @Nullable
    PeerConnection dialled() {
        return dialled;
    }

    @Nullable
    PeerConnection accepted() {
        return accepted;
    }

    void dialled(PeerConnection connection) {
        dialled = connection;
    }

    void accepted(PeerConnection connection) {
        accepted = connection;
    }

    @SuppressWarnings("ReferenceEquality") // a connection is itself
    void without(PeerConnection connection) {
        if (dialled == connection) dialled = null;
        if (accepted == connection) accepted = null;
    }

    List<PeerConnection> connections() {
        List<PeerConnection> connections = new ArrayList<>();
        if (dialled != null) connections.add(dialled);
        if (accepted != null) connections.add(accepted);
        return connections;
    }

    /// True if there is a connection with this very process.
    boolean isConnectedWith(Hello process) {
        return seen != null && seen.instance() == process.instance() && isConnected();
    }

    /// True if there is a connection in either direction.
    boolean isConnected() {
        return connections().stream().anyMatch(PeerConnection::isUp);
    }
}
