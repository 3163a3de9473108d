package io.quorate.server.command;

import io.netty.buffer.PooledByteBufAllocator;
import io.quorate.server.config.Ports;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Guard;
import io.quorate.server.stats.Vitals;
import io.quorate.server.tls.Credentials;
import io.quorate.server.tls.Handshakes;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// Facts about a node's process, memory and disk.
public final class Facts {
    private static final int RUN_ID_BYTES = 20;

    private final Supplier<Vitals> vitals;
    private final String transport;
    private final Ports ports;
    private final Credentials credentials;
    private final List<Handshakes> handshakes = new CopyOnWriteArrayList<>();
    private final Guard guard;
    private final long startedMillis = System.currentTimeMillis();
    private final String runId;

    private final List<Supplier<List<String>>> alarmSources = new CopyOnWriteArrayList<>();

    public Facts(
            Supplier<Vitals> vitals,
            String transport,
            Ports ports,
            Credentials credentials,
            Handshakes handshakes,
            Guard guard) {
        this.guard = guard;
        this.vitals = vitals;
        this.transport = transport;
        this.ports = ports;
        this.credentials = credentials;
        this.handshakes.add(handshakes);
        byte[] id = new byte[RUN_ID_BYTES];
        new SecureRandom().nextBytes(id);
        runId = HexFormat.of().formatHex(id);
    }

    /// Quorate's version, from the jar's manifest.
    public String version() {
        return Objects.requireNonNullElse(Facts.class.getPackage().getImplementationVersion(), "unpackaged");
    }

    /// 40 hexadecimal digits, different for every start of a node.
    public String runId() {
        return runId;
    }

    /// Mechanism that watches the sockets: `epoll` or `nio`.
    public String transport() {
        return transport;
    }

    /// The port for clients without TLS; 0 if there is none, as Redis reports it.
    public int port() {
        return Math.max(0, ports.plain());
    }

    /// The port for clients with TLS; 0 if there is none.
    public int tlsPort() {
        return Math.max(0, ports.tls());
    }

    /// The numbers of all ports.
    public Ports ports() {
        return ports;
    }

    /// The node's key, certificates and authorities.
    public Credentials credentials() {
        return credentials;
    }

    /// The check of logins, and the audit log.
    public Guard guard() {
        return guard;
    }

    /// Number of connections of clients that were refused because of TLS.
    public long failedHandshakeCount() {
        return handshakes.stream().mapToLong(Handshakes::failedCount).sum();
    }

    /// The handshakes of a further shard.
    public Handshakes moreHandshakes() {
        var more = new Handshakes(credentials);
        more.auditTo(guard.audit(), Audit.Via.CLIENT);
        handshakes.add(more);
        return more;
    }

    public long processId() {
        return ProcessHandle.current().pid();
    }

    public long startedMillis() {
        return startedMillis;
    }

    /// Used heap, in bytes.
    public long heapBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /// Maximum size of the heap, in bytes.
    public long heapBytesMax() {
        return Runtime.getRuntime().maxMemory();
    }

    /// Memory of socket buffers, in bytes.
    public long bufferBytes() {
        return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
    }

    /// Memory, disk and store, at most a second old.
    public Vitals vitals() {
        return vitals.get();
    }

    /// Processor time of the process, in user mode and in the kernel, in nanoseconds.
    public long processorNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
    }

    /// Adds a source of alarms, which any thread may ask.
    public void alsoWarn(Supplier<List<String>> source) {
        alarmSources.add(source);
    }

    /// Active alarms for the operator, one sentence each.
    public List<String> alarms() {
        List<String> all = new ArrayList<>();
        for (Supplier<List<String>> source : alarmSources) all.addAll(source.get());
        all.addAll(credentials.alarms());
        all.addAll(guard.audit().alarms());
        return List.copyOf(all);
    }
}
