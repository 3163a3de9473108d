package io.quorate.client;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.netty.resolver.DefaultAddressResolverGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Opens connections, and owns their threads.
final class Connector implements AutoCloseable {
    /// The longest wait for one address, before the next is tried.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /// The same for the address of a copy, which a firewall may hide: other nodes forward in its place.
    private static final Duration COPY_TIMEOUT = Duration.ofSeconds(1);

    /// The time for which a failed address is remembered. A lost machine costs the whole wait at each attempt, and a
    /// job opens a connection for each of its tasks.
    private static final Duration FAILURE_MEMORY = Duration.ofMinutes(1);

    /// The least number that Lettuce accepts. A thread starts when it is first needed.
    private static final int THREAD_COUNT = 2;

    private final ClientSettings settings;
    private final ClientResources resources;
    private final RedisClient lettuce;
    private final Map<String, Deadline> failures = new ConcurrentHashMap<>();
    private final Hosts hosts;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    Connector(ClientSettings settings) {
        this(settings, InetAddress::getAllByName);
    }

    Connector(ClientSettings settings, Hosts.Lookup lookup) {
        hosts = new Hosts(lookup);
        this.settings = settings;
        SslOptions tls = settings.certificates().forLettuce();
        resources = ClientResources.builder()
                .ioThreadPoolSize(THREAD_COUNT)
                .computationThreadPoolSize(THREAD_COUNT)
                .addressResolverGroup(DefaultAddressResolverGroup.INSTANCE)
                .socketAddressResolver(hosts)
                .build();
        lettuce = RedisClient.create(resources);
        // After a reconnect Lettuce would send unanswered writes again.
        lettuce.setOptions(ClientOptions.builder()
                .autoReconnect(false)
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .protocolVersion(ProtocolVersion.RESP2)
                .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                .sslOptions(tls)
                .timeoutOptions(TimeoutOptions.create())
                .socketOptions(
                        SocketOptions.builder().connectTimeout(connectTimeout()).build())
                .build());
    }

    ClientSettings settings() {
        return settings;
    }

    /// True for the addresses of the settings; false for those that a plan names.
    boolean isGiven(String address) {
        return settings.addresses().contains(address);
    }

    /// True if the last attempt to connect to an address has failed, a short time ago.
    boolean hasFailed(String address) {
        failures.values().removeIf(memory -> memory.left(FAILURE_MEMORY).isNegative());
        return failures.containsKey(address);
    }

    /// Connects to the first address of a name that takes the connection.
    ///
    /// @throws QuorateException if the node cannot be reached, or refuses the login
    Connection open(String address) {
        if (isClosed) throw new IllegalStateException("the client is closed");
        Set<String> reasons = new LinkedHashSet<>();
        boolean isTransient = false;
        try {
            List<InetSocketAddress> all = hosts.addressesOf(Address.of(address));
            for (InetSocketAddress each : all) {
                try {
                    return open(address, each, all.size() > 1);
                } catch (QuorateException failed) {
                    if (Thread.currentThread().isInterrupted()) throw failed;
                    hosts.failed(each);
                    reasons.add(failed.getMessage());
                    isTransient |= failed.isTransient();
                }
            }
        } catch (UnknownHostException unknown) {
            reasons.add(address + ": " + Connection.reasonOf(unknown));
            isTransient = true;
        }
        failures.put(address, Deadline.after(FAILURE_MEMORY));
        throw new QuorateException(String.join("; ", reasons), isTransient);
    }

    private Connection open(String address, InetSocketAddress chosen, boolean hasOthers) {
        Address parsed = Address.of(address);
        RedisURI.Builder uri = RedisURI.Builder.redis(parsed.host(), parsed.port())
                .withSsl(settings.tls())
                .withVerifyPeer(SslVerifyMode.FULL)
                .withTimeout(greetingTimeout(address));
        String user = settings.user();
        String password = settings.password();
        if (password != null && user != null) uri.withAuthentication(user, password);
        else if (password != null) uri.withPassword(password.toCharArray());
        try {
            RedisURI built = uri.build();
            var opened = hosts.at(chosen, built, () -> lettuce.connect(ByteArrayCodec.INSTANCE, built));
            failures.remove(address);
            var connection = new Connection(address, hasOthers, () -> hosts.failed(chosen), opened, settings.timeout());
            connections.add(connection);
            var unused = connection.closed().thenRun(() -> connections.remove(connection));
            connection.orderByKey(built.getTimeout());
            return connection;
        } catch (RedisException failed) {
            Throwable cause = Connection.rootOf(failed);
            Optional<String> lasting = TlsFailures.lasting(failed);
            if (lasting.isPresent()) throw new QuorateException(address + ": " + lasting.get(), false);
            String reason = Connection.reasonOf(failed);
            boolean isRefused = cause instanceof RedisCommandExecutionException && !Outcomes.isTransient(reason);
            throw new QuorateException(address + ": " + reason, !isRefused);
        }
    }

    /// True if a node answers a new connection, even if it refuses the login or has no room.
    boolean answers(String address) {
        try {
            open(address).close();
            return true;
        } catch (QuorateException failed) {
            return !failed.isTransient() || String.valueOf(failed.getMessage()).contains(Outcomes.FULL);
        }
    }

    private Duration greetingTimeout(String address) {
        Duration plain = isGiven(address) ? connectTimeout() : COPY_TIMEOUT;
        if (!settings.tls()) return plain;
        // The first handshake of a JVM loads many classes.
        Duration longer = plain.multipliedBy(3);
        return settings.timeout().compareTo(longer) < 0 ? settings.timeout() : longer;
    }

    private Duration connectTimeout() {
        return settings.timeout().compareTo(CONNECT_TIMEOUT) < 0 ? settings.timeout() : CONNECT_TIMEOUT;
    }

    @Override
    public void close() {
        if (isClosed) return;
        isClosed = true;
        // Lettuce closes what is not closed yet, and warns of a connection whose close is under way.
        List<Connection> open = List.copyOf(connections);
        open.forEach(Connection::close);
        for (Connection each : open) each.closed().join();
        lettuce.shutdownAsync(0, 2, TimeUnit.SECONDS).join();
        resources.shutdown(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
