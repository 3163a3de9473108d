package io.quorate.server.peer;

import io.netty.channel.EventLoop;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Decides which nodes are dialled, and when.
///
/// A target is dialled until its node is reached, through this target or another, and again when that connection
/// ends. After each failure the next attempt waits longer, up to a limit; the wait ends as soon as the node is known
/// to be alive.
final class Dialling {
    /// Callbacks to the owner.
    interface Owner {
        /// True if there is a connection to the node, or one is being opened.
        boolean isReached(NodeId node);

        /// Creates the connection that is about to be opened.
        PeerConnection open();

        /// Removes a connection that could not be opened.
        void closed(PeerConnection connection);

        /// Nothing listens at the address of a node.
        void refused(NodeId node, Endpoint address);

        void guarded(Runnable task);
    }

    private static final long BACKOFF_MILLIS_MIN = 20;
    /// A node that returns is found within a second.
    private static final long BACKOFF_MILLIS_MAX = 1_000;
    /// More doublings than any limit needs, and few enough to avoid an overflow.
    private static final int BACKOFF_DOUBLINGS_MAX = 16;
    /// Longest wait after a refusal: usually an operator has to change something first.
    private static final long REFUSED_BACKOFF_MILLIS_MAX = 3_000;
    /// A shorter connection counts as a failure; otherwise two nodes that disagree would reconnect without a pause.
    private static final long STEADY_NANOS = 1_000_000_000;

    private final EventLoop loop;
    private final Dialler dialler;
    private final PeerTls tls;
    private final PeerLog log;
    private final RandomGenerator random;
    private final Owner owner;
    private final Set<DialTarget> targets = new LinkedHashSet<>();
    private final Map<Endpoint, DialTarget> seeds = new LinkedHashMap<>();
    private final Map<PeerConnection, DialTarget> underWay = new HashMap<>();
    private boolean isClosed;

    Dialling(EventLoop loop, Dialler dialler, PeerTls tls, PeerLog log, RandomGenerator random, Owner owner) {
        this.loop = loop;
        this.dialler = dialler;
        this.tls = tls;
        this.log = log;
        this.random = random;
        this.owner = owner;
    }

    // ---- Whom ----

    /// Adds a target and dials it at once, even if it was waiting for its next attempt.
    void add(DialTarget target) {
        targets.add(target);
        dial(target);
    }

    /// Stops dialling a target. An existing connection stays.
    void remove(DialTarget target) {
        targets.remove(target);
        target.stopWaiting();
    }

    /// Replaces the addresses at which any node is accepted.
    void seeds(Collection<Endpoint> addresses) {
        Set<Endpoint> wanted = new LinkedHashSet<>(addresses);
        for (Endpoint address : List.copyOf(seeds.keySet())) {
            if (!wanted.contains(address)) remove(Objects.requireNonNull(seeds.remove(address)));
        }
        for (Endpoint address : wanted) add(seeds.computeIfAbsent(address, DialTarget::of));
    }

    Collection<DialTarget> seeds() {
        return seeds.values();
    }

    // ---- When ----

    /// Dials all targets of a node at once, because it is known to be alive.
    void wake(Hello other) {
        List<Endpoint> said = other.endpoint().stream().toList();
        for (DialTarget target : List.copyOf(targets)) {
            boolean leadsThere = other.node().equals(target.node()) || !Collections.disjoint(target.addresses(), said);
            if (!leadsThere) continue;
            target.forgive();
            dial(target);
        }
    }

    private boolean isNeeded(DialTarget target) {
        if (isClosed || !targets.contains(target) || target.isUnderWay() || target.isSelf()) return false;
        NodeId node = target.node();
        return !target.addresses().isEmpty() && (node == null || !owner.isReached(node));
    }

    private void dial(DialTarget target) {
        if (!isNeeded(target)) return;
        target.begin();
        Endpoint address = target.takeAddress();
        PeerConnection connection = owner.open();
        connection.aim(address, tls.allowsTls() && !target.takeTlsFailure());
        underWay.put(connection, target);
        dialler.dial(
                address,
                target.host(),
                connection,
                why -> owner.guarded(() -> unopened(target, address, connection, why)));
    }

    private void unopened(DialTarget target, Endpoint address, PeerConnection connection, String why) {
        owner.closed(connection);
        underWay.remove(connection);
        log.unreachable(address.toString(), why);
        boolean isRefused = why.equals(Dialler.REFUSED);
        target.host().failed(isRefused);
        // One closed port does not prove the end of a node that may listen at another address of its name.
        boolean hasEnded = isRefused && target.host().areAllRefused();
        target.failed(isRefused && !hasEnded ? why + " at one of its addresses" : why);
        NodeId node = target.node();
        if (node != null && hasEnded) owner.refused(node, address);
        dialLater(
                target,
                !why.equals(Dialler.UNKNOWN) && target.host().hasUntried() ? BACKOFF_MILLIS_MIN : BACKOFF_MILLIS_MAX);
    }

    private void dialLater(DialTarget target, long millisMax) {
        if (!isNeeded(target)) return;
        long doubled = BACKOFF_MILLIS_MIN << Math.min(target.failures(), BACKOFF_DOUBLINGS_MAX);
        long millis = Math.min(millisMax, doubled);
        // Vary the wait by a quarter, so that nodes that start together do not keep dialling at the same time.
        long spread = random.nextLong(3 * millis / 4, 5 * millis / 4 + 1);
        target.waits(loop.schedule(() -> owner.guarded(() -> dial(target)), spread, TimeUnit.MILLISECONDS));
    }

    // ---- What came of it ----

    /// The node that must answer; null if any node may.
    @Nullable
    NodeId expected(PeerConnection connection) {
        DialTarget target = underWay.get(connection);
        return target == null ? null : target.expected();
    }

    /// Notes which node has answered.
    void found(PeerConnection connection, NodeId node) {
        DialTarget target = underWay.get(connection);
        if (target != null) target.found(node);
    }

    /// A dialled connection is up.
    void reached(PeerConnection connection) {
        DialTarget target = underWay.get(connection);
        if (target != null) target.reached();
    }

    /// A dialled connection has ended.
    ///
    /// @param upNanos time that the connection was up
    void over(PeerConnection connection, Ending ending, long upNanos) {
        DialTarget target = underWay.remove(connection);
        if (target == null) return;
        if (upNanos >= STEADY_NANOS) target.forgive();
        if (ending.is(PeerRefusal.Reason.SELF) && target.expected() == null) target.foundSelf();
        target.failed(ending.why());
        boolean isRefused = ending.refusal().isPresent() && !ending.isQuiet();
        if (ending.is(PeerRefusal.Reason.TLS) && connection.isEncrypted() && tls.allowsPlainText()) {
            target.tlsFailed();
            dialLater(target, BACKOFF_MILLIS_MIN);
        } else {
            if (upNanos < STEADY_NANOS) target.host().failed(false);
            dialLater(target, isRefused ? REFUSED_BACKOFF_MILLIS_MAX : BACKOFF_MILLIS_MAX);
        }
        NodeId node = target.node();
        for (DialTarget other : List.copyOf(targets)) {
            if (other != target && node != null && node.equals(other.node())) dialLater(other, BACKOFF_MILLIS_MAX);
        }
    }

    void close() {
        isClosed = true;
        for (DialTarget target : targets) target.stopWaiting();
    }
}
