package io.quorate.server.net;

import io.netty.channel.EventLoop;
import io.quorate.core.shard.env.ReplyMemory;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Limits the memory of all clients of a thread together, and decides which clients wait while it is exceeded.
///
/// Above the limit, clients that use little memory go on, so small requests are served as usual. The sockets of the
/// others are not read, except one at a time: the favoured client, whose unfinished request is the largest and will
/// free the most memory. It may exceed the limit until its request is answered. So any number of large requests are
/// read one after the other, within the limit plus one request, and two half-read requests never wait for each other.
///
/// A request above [ClientLimits#sharedRequestBytesMax] needs the favour below the limit, too, because its copies on
/// the way to other nodes and to the disk are not counted here.
///
/// The commands that a client has queued since `MULTI` count as one unfinished request.
///
/// Replies have half of the limit, and wait for room in it before they are made: see [ReplyMemory]. While they do, the
/// unread replies of slow clients go to files.
///
/// Three things end a connection here: sending too little while favoured and others wait; reading nothing while others
/// wait and no file has room; and using the most memory when all of this was not enough, which can happen with
/// messages, watches, subscriptions or thousands of small requests.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
final class ClientMemory {
    /// A client that uses no more than this never waits for others: about one read of a socket.
    static final long SMALL_BYTES = ReplyMemory.SMALL_BYTES;
    /// The favoured client must send this much within `limits.input-stall`, unless its request has fully arrived.
    private static final long FAVOURED_BYTES_MIN = 256 * 1024;

    private final EventLoop loop;
    private final Collection<ClientConnection> clients;
    private final AllClients node;
    private final Runnable settle;
    private final ReplyMemory.Permit permit;
    private ClientLimits limits;
    private @Nullable ReplyMemory replies;

    /// Clients whose sockets are not read because of the limit, in the order in which they began to wait.
    private final Set<ClientConnection> waiting = new LinkedHashSet<>();

    private long bytes;
    /// The part of them that is watched, awaited or subscribed names.
    private long namesBytes;
    /// Size of the largest recent reply; halved every second.
    private long replyBytes;
    private boolean isToSettle;

    private @Nullable ClientConnection favoured;
    /// True if the favoured client's request has fully arrived, so that no more of its input is read.
    private boolean isFavourUsed;
    /// Total bytes received from the favoured client at the last check, and the time of that check.
    private long favouredBytes;
    private long favouredSecond;
    /// Seconds since the start, from [#sweep].
    private long second;

    /// @param clients all connected clients
    /// @param node the clients of all shards
    /// @param guard runs a task, and treats an exception as a bug
    ClientMemory(
            EventLoop loop,
            Collection<ClientConnection> clients,
            ClientLimits limits,
            AllClients node,
            Consumer<Runnable> guard) {
        this.loop = loop;
        this.clients = clients;
        this.limits = limits;
        this.node = node;
        this.settle = () -> guard.accept(this::settle);
        permit = node.requests.of(() -> ShardThreads.hand(loop, this::settleSoon));
    }

    /// Limits the replies of the shard, before it has any client.
    void limit(ReplyMemory its) {
        replies = its;
        Runnable tell = () -> ShardThreads.hand(loop, its::settleSoon);
        its.share(node.replies.of(tell), node.answers.of(tell), node.rows.of(() -> {}));
        its.whenCrowded(() -> clients.forEach(ClientConnection::watch));
        its.limit(limits.repliesBytesMax());
    }

    ReplyMemory replies() {
        return Objects.requireNonNull(replies);
    }

    void configure(ClientLimits changed) {
        limits = changed;
        replies().limit(limits.repliesBytesMax());
        settleSoon();
    }

    /// Estimated size of unfinished and unanswered requests and of unread replies, of all clients.
    long bytes() {
        return bytes + replies().heldBytes();
    }

    /// Number of waiting clients.
    int waitingCount() {
        return waiting.size() + replies().waitingCount();
    }

    /// True if the memory of all clients allows reading this client's socket.
    boolean lets(ClientConnection client) {
        // Further requests of the favoured client would keep the favour from ending.
        if (client == favoured) return !isFavourUsed;
        if (client.isInRequestAbove(limits.sharedRequestBytesMax())) return false;
        return !isFull() || client.keepsLittle() && bytes() + replyBytes <= bytesMax();
    }

    /// Makes a client wait. It is resumed when its socket may be read.
    void await(ClientConnection client) {
        waiting.add(client);
        if (favoured == null) settleSoon();
    }

    /// Removes a client that continues or has disconnected from the waiting ones.
    void leave(ClientConnection client) {
        waiting.remove(client);
    }

    /// Notes that a complete request of a client was passed on.
    void took(ClientConnection client) {
        if (client == favoured) isFavourUsed = !client.isQueueing();
    }

    /// Notes the size of a reply. The replies of commands about the node do not wait for room: as long as there are
    /// large replies, a client's next request waits until there is room for another one.
    void answered(long itsBytes) {
        replyBytes = Math.max(replyBytes, itsBytes);
    }

    /// True if all clients together use more memory than the limit.
    boolean isFull() {
        return bytes() > limits.clientsBytesMax();
    }

    /// Notes a change in a client's memory, and in the part of it that is names.
    void changed(ClientConnection client, long changeBytes, long namesChangeBytes) {
        bytes += changeBytes;
        namesBytes += namesChangeBytes;
        if (namesChangeBytes != 0) node.namesBytes.addAndGet(namesChangeBytes);
        if (namesChangeBytes > 0 && hasTooManyNames()) closeLargest(ClientConnection::namesBytes);
        if (changeBytes > 0 && bytes > bytesMax()) closeLargest(ClientConnection::heldBytes);
        if (client == favoured) review(client);
        if (!waiting.isEmpty() && (favoured == null || !isFull())) settleSoon();
    }

    /// Ends the favour of a client whose request is answered, or may wait for ever.
    private void review(ClientConnection client) {
        boolean isOver = client.isAnswered() || client.connection().awaitsWrites();
        if (!client.isClosing() && !(isFavourUsed && isOver)) return;
        favoured = null;
        permit.giveBack();
    }

    /// The limit, plus the favoured client's request, plus a quarter for small requests and replies that arrive
    /// meanwhile, plus the replies that had room.
    private long bytesMax() {
        long max = limits.clientsBytesMax();
        long requestBytes =
                Math.max(limits.requests().requestBytesMax(), favoured == null ? 0 : favoured.queuedBytes());
        return max + requestBytes + max / 4 + replies().allowedBytes();
    }

    /// True if the node's clients keep too many names, and this shard's clients at least their part of them.
    private boolean hasTooManyNames() {
        long allBytes = node.namesBytes.get();
        return allBytes > limits.namesBytesMax() && namesBytes * node.threads().count() >= allBytes;
    }

    private void closeLargest(ToLongFunction<ClientConnection> size) {
        clients.stream()
                .filter(client -> !client.isClosing())
                .max(Comparator.comparingInt(
                                (ClientConnection client) -> client.state().isKeptFromEviction() ? 0 : 1)
                        .thenComparingLong(size))
                .ifPresent(largest -> largest.closeOverLimit("limits.clients-bytes", limits.clientsBytesMax()));
    }

    /// Schedules a check. Not done at once, because it may resume another client inside the current one's call.
    private void settleSoon() {
        if (isToSettle) return;
        isToSettle = true;
        loop.execute(settle);
    }

    private void settle() {
        isToSettle = false;
        if (isFull()) List.copyOf(clients).forEach(ClientConnection::watch);
        for (ClientConnection client : List.copyOf(waiting)) {
            if (lets(client)) client.resume();
        }
        if (favoured != null) return;
        Optional<ClientConnection> next = waiting.stream()
                .filter(ClientConnection::isInLargeRequest)
                .max(Comparator.comparingLong(ClientConnection::heldBytes));
        if (next.isEmpty()) permit.giveBack();
        else if (permit.take()) favour(next.get());
    }

    private void favour(ClientConnection client) {
        favoured = client;
        isFavourUsed = false;
        look(client);
        client.resume();
    }

    private void look(ClientConnection client) {
        favouredBytes = client.receivedBytes();
        favouredSecond = second;
    }

    /// Checks the favoured client: it must not keep the others waiting by sending nothing.
    ///
    /// @param nowSecond seconds since the start
    void sweep(long nowSecond) {
        second = nowSecond;
        replyBytes /= 2;
        // The bound falls when replies leave. Watches and subscriptions above it would keep all clients waiting.
        for (int left = clients.size(); left > 0 && bytes > bytesMax(); left--)
            closeLargest(ClientConnection::heldBytes);
        // The names may have grown on another shard.
        for (int left = clients.size(); left > 0 && hasTooManyNames(); left--)
            closeLargest(ClientConnection::namesBytes);
        if (!waiting.isEmpty()) settleSoon();
        if (replies().isCrowded()) {
            for (ClientConnection each : List.copyOf(clients)) {
                if (each.unreadSeconds() > limits.inputStallMaxSeconds())
                    each.closeOverLimit("limits.input-stall", limits.inputStallMaxSeconds());
            }
        }
        if (favoured != null) review(favoured);
        ClientConnection client = favoured;
        if (client == null) return;
        if (waiting.isEmpty() && !permit.isWanted() || isFavourUsed) {
            look(client);
        } else if (second - favouredSecond >= limits.inputStallMaxSeconds()) {
            if (client.receivedBytes() - favouredBytes < FAVOURED_BYTES_MIN) client.closeAsTooSlow();
            else look(client);
        }
    }
}
