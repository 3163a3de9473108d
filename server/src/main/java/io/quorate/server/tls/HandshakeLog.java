package io.quorate.server.tls;

import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Origin;
import io.quorate.server.log.NodeLog;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Logs failed handshakes, a few a second of each kind: strangers can neither fill the disk nor hide other causes.
///
/// The audit log has a bound of its own. Any thread may call.
public final class HandshakeLog {
    /// Lines of one kind that may follow each other at once. After them there is one a second.
    static final int BURST = 5;

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    /// The kind of a cause is its first letters, which no peer chooses.
    private static final int KIND_CHARS = 7;

    private final LongSupplier nanos;
    private final Map<String, Allowance> byKind = new HashMap<>();
    private long count;
    private Audit audit = Audit.OFF;
    private Audit.Via via = Audit.Via.CLIENT;

    private static final class Allowance {
        /// When a whole burst is allowed again.
        long fullNanos;

        long skipped;
    }

    public HandshakeLog() {
        this(System::nanoTime);
    }

    HandshakeLog(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized void auditTo(Audit newAudit, Audit.Via itsVia) {
        audit = newAudit;
        via = itsVia;
    }

    /// @param port the key of the port, such as `tls-port`
    /// @param why a line of [TlsFailure]
    public synchronized void failed(String port, SocketAddress peer, String why) {
        count++;
        if (audit.isOn()) audit.handshakeFailed(Origin.of(peer), via, "tls", port, why);
        long now = nanos.getAsLong();
        Allowance its = byKind.computeIfAbsent(why.substring(0, Math.min(why.length(), KIND_CHARS)), _ -> {
            var first = new Allowance();
            first.fullNanos = now;
            return first;
        });
        long aheadNanos = Math.max(0, its.fullNanos - now);
        if (aheadNanos > (BURST - 1) * INTERVAL_NANOS) {
            its.skipped++;
            return;
        }
        its.fullNanos = now + aheadNanos + INTERVAL_NANOS;
        Object address = peer instanceof InetSocketAddress inet ? inet.getHostString() + ":" + inet.getPort() : peer;
        if (its.skipped == 0) NodeLog.warn("tls.refused", "port", port, "address", address, "why", why);
        else NodeLog.warn("tls.refused", "port", port, "address", address, "why", why, "not-logged", its.skipped);
        its.skipped = 0;
    }

    /// Number of failed handshakes so far, logged or not.
    public synchronized long count() {
        return count;
    }
}
