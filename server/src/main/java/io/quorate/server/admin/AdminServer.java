package io.quorate.server.admin;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorate.core.acl.Account;
import io.quorate.core.acl.Accounts;
import io.quorate.server.config.OpenFiles;
import io.quorate.server.console.ConsoleApi;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Guard;
import io.quorate.server.net.Transport;
import io.quorate.server.tls.Credentials;
import io.quorate.server.tls.Handshakes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The HTTP ports for operators, with and without TLS. They have an event loop of their own, and so answer while the
/// shard's thread does not.
@SuppressWarnings("FutureReturnValueIgnored") // the outcome of a close does not matter here
public final class AdminServer implements AutoCloseable {
    /// Start of the answer to `/readyz` at a node that serves, but has not caught up with its cluster.
    public static final String CATCHING_UP = "catching up: ";

    /// The node's answers. Any thread may call.
    public interface Source {
        /// The node's users; empty while a starting node does not know those of its cluster.
        Optional<Accounts> accounts();

        /// True if `default` needs no password as far as the node knows, also before its cluster has confirmed that.
        boolean seemsOpen();

        /// Completes once the shard's thread has run a task. Like the others, cancelled if the shard is not running.
        Future<Boolean> pulse();

        /// The metrics, collected on the shard's thread.
        Future<MetricSnapshots> metrics();

        /// The node's view of its cluster, in JSON, built on the shard's thread; empty for a single node.
        Future<Optional<String>> cluster();

        /// The answer of the console's API to a user.
        ///
        /// @param path the steps behind `/api/v1/`
        Future<ConsoleApi.Answer> console(List<String> path, Account account);

        /// The reason why the node does not serve, or has not caught up with its cluster; empty if it is ready.
        Optional<String> whyNotReady();

        /// Replaces the faults between this node and others. The function takes the body of a request to `/faults`,
        /// on any thread, and acts on the shard's thread. Empty if faults are not allowed.
        Optional<Function<String, Future<FaultsAnswer>>> faults();
    }

    /// The outcome of a request to `/faults`.
    ///
    /// @param refusal why the faults were refused; empty if they are set
    public record FaultsAnswer(Optional<String> refusal) {}

    /// Open connections; a further one takes the place of an old one. Each may hold a request of some 80 KiB.
    static final int CONNECTIONS_MAX = OpenFiles.ofThisProcess().strangersMax();

    private final Transport transport;
    private final EventLoopGroup group;
    private final Handshakes handshakes;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AdminAccess access;
    private final AdminPages pages;
    /// Oldest first. Belongs to the event loop.
    private final SequencedSet<AdminConnection> connections = new LinkedHashSet<>();

    /// A server without a port yet.
    public AdminServer(Transport transport, Credentials credentials, Guard guard, Source source) {
        this.transport = transport;
        group = transport.newGroup("admin");
        handshakes = new Handshakes(credentials);
        handshakes.auditTo(guard.audit(), Audit.Via.ADMIN);
        access = new AdminAccess(guard, source::accounts, source::seemsOpen);
        pages = new AdminPages(source, guard);
    }

    /// Opens a port.
    ///
    /// @param key the port's configuration key, for the log
    /// @throws IOException if the address cannot be opened
    public void open(String key, InetSocketAddress address, boolean isTls) throws IOException {
        var port = transport.newPort(group).childOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        Transport.bind(port, address, child -> begin(child, key, isTls));
    }

    private void begin(Channel child, String key, boolean isTls) {
        if (isTls) {
            handshakes.begin(child, key, () -> welcome(child));
            handshakes.limitTo(0);
        } else {
            handshakes.refuseTls(child, key);
            welcome(child);
        }
    }

    private void welcome(Channel child) {
        if (connections.size() >= CONNECTIONS_MAX) {
            AdminConnection old = connections.stream()
                    .filter(each -> !each.isAdmitted())
                    .findFirst()
                    .orElseGet(connections::getFirst);
            connections.remove(old);
            old.close();
        }
        var connection = new AdminConnection(child, access, pages, threads);
        connections.add(connection);
        child.closeFuture().addListener(_ -> connections.remove(connection));
        connection.begin();
    }

    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        threads.shutdownNow();
    }
}
