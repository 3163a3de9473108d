package io.quorate.server.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.TlsKeys;
import io.quorate.server.log.NodeLog;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/// A node's current key, certificates and authorities. Any thread may call.
///
/// A connection keeps those with which it began. Engines and parameters exist only if [#isOn()].
public final class Credentials {
    /// Longest time for a handshake.
    static final Duration HANDSHAKE_TIME_MAX = Duration.ofSeconds(10);

    private static final long THREAD_IDLE_SECONDS = 10;
    /// Read by the JDK at its first handshake. Without it a client of TLS 1.2 may ask for handshakes without end.
    private static final String NO_RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

    private final AtomicReference<Optional<Material>> current;
    /// Signs and checks signatures, which takes milliseconds, so that an event loop serves others meanwhile. A
    /// connection has one task at a time in the queue.
    private final Executor clientThread = thread("tls-handshakes");

    /// The same for other nodes, so that a flood of clients does not cut this node off.
    private final Executor peerThread = thread("tls-peer-handshakes");

    private volatile PeerCheck peerCheck = (_, _) -> Optional.empty();

    /// Foresees the verdict of other nodes.
    @FunctionalInterface
    public interface PeerCheck {
        /// Why a node with some files would not connect to this one with others; empty if it would.
        Optional<String> objection(Credentials own, Credentials other);
    }

    /// The alarms that were logged last. Their texts change once a day.
    private List<String> logged = List.of();

    /// After a flood of hellos a new client would else wait for all of them, and run out of time.
    static final class NewestFirst extends LinkedBlockingDeque<Runnable> {
        /// Most tasks that wait. Above it the oldest is dropped, and its connection ends by its time-out.
        static final int TASKS_MAX = 10_000;

        private static final long serialVersionUID = 1;

        @Override
        public boolean offer(Runnable task) {
            if (size() >= TASKS_MAX) pollLast();
            return offerFirst(task);
        }
    }

    private Credentials(Optional<Material> first) {
        current = new AtomicReference<>(first);
    }

    /// A thread that exists only while it has work.
    private static Executor thread(String name) {
        var thread = new ThreadPoolExecutor(
                1,
                1,
                THREAD_IDLE_SECONDS,
                TimeUnit.SECONDS,
                new NewestFirst(),
                Thread.ofPlatform().name(name).daemon().factory());
        thread.allowCoreThreadTimeOut(true);
        return thread;
    }

    /// Reads the files that a configuration names, if it names any. A certificate that is out of date raises an alarm.
    ///
    /// @throws ConfigurationException if a file cannot be used, or one that is needed is not named
    public static Credentials of(Configuration configuration) {
        if (System.getProperty(NO_RENEGOTIATION) == null) System.setProperty(NO_RENEGOTIATION, "true");
        return new Credentials(Material.read(configuration));
    }

    /// True if the node has a certificate.
    public boolean isOn() {
        return current.get().isPresent();
    }

    /// True if the node can check the certificates of others.
    public boolean hasAuthorities() {
        return isOn() && !material().authorities().isEmpty();
    }

    private Material material() {
        return current.get().orElseThrow(() -> new IllegalStateException("the node has no certificate"));
    }

    // ---- Connections ----

    /// An engine for a client's connection.
    private SSLEngine serverEngine() {
        Material material = material();
        return server(material, forClients(material));
    }

    /// An engine for a connection from another node, which must show a certificate.
    public SSLEngine peerServerEngine() {
        Material material = material();
        SSLParameters parameters = material.parameters();
        parameters.setNeedClientAuth(true);
        return server(material, parameters);
    }

    /// An engine for a connection to another node, whose certificate must name `host`.
    public SSLEngine peerClientEngine(String host, int port) {
        Material material = material();
        SSLEngine engine = material.context().createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = material.parameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }

    private static SSLEngine server(Material material, SSLParameters parameters) {
        SSLEngine engine = material.context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setSSLParameters(parameters);
        return engine;
    }

    private static SSLParameters forClients(Material material) {
        SSLParameters parameters = material.parameters();
        switch (material.settings().get(TlsKeys.AUTH_CLIENTS)) {
            case YES -> parameters.setNeedClientAuth(true);
            case OPTIONAL -> parameters.setWantClientAuth(true);
            case NO -> {}
        }
        return parameters;
    }

    /// The handler for a connection between nodes. The handshake has a time-out, and its long steps leave the loop.
    public SslHandler handler(SSLEngine engine) {
        return timed(new SslHandler(engine, peerThread));
    }

    /// The handler for a client's connection. Nothing is signed for a client that has left.
    SslHandler clientHandler(Channel channel, SmallRecords.Scratch scratch) {
        Executor steps = step -> clientThread.execute(() -> {
            if (channel.isOpen()) step.run();
        });
        return timed(new SmallRecords(serverEngine(), steps, scratch));
    }

    private static SslHandler timed(SslHandler handler) {
        handler.setHandshakeTimeoutMillis(HANDSHAKE_TIME_MAX.toMillis());
        return handler;
    }

    /// The cause of a failed handshake in one line, with the fault of this node's certificate if it has one.
    public String why(Throwable thrown) {
        return withOwnFault(TlsFailure.of(thrown));
    }

    String withOwnFault(String why) {
        return material().fault(Instant.now()).map(own -> why + "; " + own).orElse(why);
    }

    // ---- Reading again ----

    /// From now on, files are refused with which other nodes would not connect.
    public void checkReloads(PeerCheck check) {
        peerCheck = check;
    }

    /// Why this node's certificate cannot serve both ends of a connection; empty if it can.
    public Optional<String> faultOfPurposes() {
        X509Certificate own = material().chain().getFirst();
        return Purposes.faultOfServer(own)
                .or(() -> Purposes.faultOfClient(own))
                .map(why -> why + "; nodes need serverAuth, clientAuth and digitalSignature to connect to each other");
    }

    /// Reads the files again. If one cannot be used, the former ones stay in force, and the log says why.
    public void reload() {
        Optional<Material> former = current.get();
        if (former.isEmpty()) return;
        try {
            Optional<Material> next = readNext(former.get().settings());
            // A `CONFIG SET` in between has read newer settings.
            if (current.compareAndSet(former, next)) logReloaded();
        } catch (ConfigurationException wrong) {
            NodeLog.warn(
                    "tls.reload-failed",
                    "why",
                    String.valueOf(wrong.getMessage()),
                    "effect",
                    "the former files stay in force");
        }
    }

    /// Reads the files for a `CONFIG SET`, if it names a key of TLS; also with the value that the key has.
    ///
    /// @param names the keys that are set
    /// @return puts the files in force
    /// @throws ConfigurationException if a file cannot be used
    public Runnable prepare(Configuration changed, Collection<String> names) {
        if (TlsKeys.all().stream().noneMatch(key -> key.isLive() && names.contains(key.name()))) return () -> {};
        Optional<Material> next = readNext(changed);
        return () -> {
            current.set(next);
            if (next.isPresent()) logReloaded();
        };
    }

    /// Refuses files with which connections that work now would fail.
    private Optional<Material> readNext(Configuration settings) {
        Optional<Material> next = Material.read(settings.withSecretsReread(List.of(TlsKeys.KEY_FILE_PASS_FILE)));
        if (!isOn()) return next;
        if (next.isEmpty() || hasAuthorities() && next.get().authorities().isEmpty()) {
            throw new ConfigurationException((next.isEmpty() ? TlsKeys.CERT_FILE : TlsKeys.CA_CERT_FILE).name()
                    + ": not set (cannot be removed while the node runs)");
        }
        Instant now = Instant.now();
        var candidate = new Credentials(next);
        Optional<String> fault = next.get().fault(now).or(() -> peerCheck.objection(candidate, candidate));
        if (fault.isEmpty()) {
            // A new authority works once all nodes have it, and the connections that are open stay.
            if (peerCheck.objection(this, this).isEmpty()) {
                peerCheck
                        .objection(candidate, this)
                        .ifPresent(why -> NodeLog.warn(
                                "peer.certificate",
                                "why",
                                why,
                                "effect",
                                "new connections with other nodes fail until these have the new files, too"));
            }
            return next;
        }
        // A fault that is in force already keeps no other setting from changing.
        if (fault.equals(material().fault(now).or(() -> peerCheck.objection(this, this)))) return next;
        throw new ConfigurationException(
                "tls-cert-file: " + settings.get(TlsKeys.CERT_FILE) + " (" + fault.get() + ")");
    }

    private void logReloaded() {
        Material material = material();
        NodeLog.info(
                "tls.reloaded",
                "certificate",
                Validity.name(material.chain().getFirst()),
                "until",
                Validity.end(material.chain().getFirst()),
                "authorities",
                material.authorities().size());
    }

    // ---- Expiry ----

    /// When the first certificate expires that the node depends on; empty without a certificate.
    public Optional<Instant> expiry() {
        return current.get().map(Material::expiry);
    }

    /// A sentence for each certificate that is not valid, or expires soon.
    public List<String> alarms() {
        return current.get().map(material -> material.alarms(Instant.now())).orElse(List.of());
    }

    /// Logs the alarms that are new since the last call.
    public synchronized void logAlarms() {
        List<String> alarms = alarms();
        for (String alarm : alarms) if (!logged.contains(alarm)) NodeLog.warn("tls.expiring", "why", alarm);
        logged = alarms;
    }
}
