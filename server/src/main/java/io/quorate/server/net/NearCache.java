package io.quorate.server.net;

import io.quorate.core.acl.Account;
import io.quorate.core.clients.Redirections;
import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.tracking.Tracker;
import io.quorate.core.tracking.Tracking;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The messages that tell a client to drop values from a cache of its own.
public final class NearCache implements Tracker.Inbox {
    private static final Reply INVALIDATE = Reply.bulk("invalidate");
    private static final byte[] CHANNEL = "__redis__:invalidate".getBytes(StandardCharsets.US_ASCII);

    private final Clients clients;
    private final Shard shard;
    private final Connection connection;
    private final ClientConnection client;
    private final Tracker tracker = new Tracker(this);
    private boolean isRedirectionBroken;

    /// The rights with which the client has read its values; null before it tracks.
    private @Nullable Account account;
    /// True once the client has sent `CLIENT TRACKING`, which may not have run yet.
    private boolean hasAsked;
    /// True if a request that has not run may change how the next ones are tracked.
    private boolean isUnsettled;

    /// The way to the connection that takes the messages, if another node has it.
    private Redirections.@Nullable Stream stream;

    NearCache(Clients clients, Shard shard, Connection connection, ClientConnection client) {
        this.clients = clients;
        this.shard = shard;
        this.connection = connection;
        this.client = client;
    }

    private Tracking tracking() {
        return clients.tracking();
    }

    /// The options that the client has asked for.
    public Tracker tracker() {
        return tracker;
    }

    /// Begins to track, or changes how.
    ///
    /// @param elsewhere null unless the messages go to a client of another node
    public void begin(Tracker.Mode mode, Redirections.@Nullable Stream elsewhere) {
        endStream();
        stream = elsewhere;
        if (connection.isClosed()) {
            endStream();
            return;
        }
        isRedirectionBroken = false;
        account = shard.rights().accountOf(connection);
        tracking().begin(tracker, mode);
    }

    /// Has the client drop all values if its rights have changed: it may not be told of some keys any more.
    void rightsAre(Account now) {
        if (tracker.mode() == null || now.equals(account)) return;
        account = now;
        if (!now.hasAllRights()) dropAll();
    }

    /// Ends tracking.
    public void end() {
        tracking().end(tracker);
        endStream();
    }

    private void endStream() {
        if (stream != null) stream.end();
        stream = null;
    }

    /// Forgets the client, which has disconnected.
    void leave() {
        tracking().leave(tracker);
        if (!clients.isStopping()) endStream(); // else the receiver is disconnected too, as by one server
    }

    /// True if the connection that takes the messages has gone.
    public boolean isRedirectionBroken() {
        return isRedirectionBroken;
    }

    // ---- Requests ----

    /// True if the next request may be passed on. Its reads are noted at that moment, so the requests before it must
    /// have run: they may switch tracking on, choose the next read, or end a transaction.
    ///
    /// Commands on keys do none of that, and may queue up to share a transaction. If one of them invalidates a
    /// later read early, a cluster goes on tracking the key.
    boolean mayGoOn() {
        return !hasAsked || !connection.isBehind() || !isUnsettled && connection.awaitsPartitions();
    }

    /// Passes a request of the client to the shard.
    void carryOut(byte[][] request) {
        if (request.length > 2 && Execution.says(request[0], "CLIENT") && Execution.says(request[1], "TRACKING"))
            hasAsked = true;
        if (hasAsked) {
            Command command = shard.commands().find(request[0]);
            isUnsettled = command == null || command.keys().isEmpty() || MultiState.isOpen(connection);
        }
        tracking().receive(shard, connection, tracker, request);
    }

    // ---- Messages ----

    /// Names only keys to which the user has access: a prefix may cover others, and so may a refused read. A user who
    /// may only write a key learns no name from a prefix, and drops all values instead.
    @Override
    public void drop(List<byte[]> keys) {
        if (shard.rights().accountOf(connection).hasAllRights()) {
            send(keys);
            return;
        }
        List<byte[]> known = keys.stream().filter(client::mayKnow).toList();
        if (known.isEmpty()) return;
        Tracker.Mode mode = tracker.mode();
        boolean isHidden = mode != null && mode.isBroadcast() && !client.mayReadAll(known);
        send(isHidden ? List.of() : known);
    }

    @Override
    public void dropAll() {
        send(List.of());
    }

    /// Lettuce's near cache keeps its values after a message without names.
    @Override
    public boolean ignoresDropAll() {
        return client.state().libraryName().startsWith("Lettuce");
    }

    @Override
    public int unansweredCount() {
        return connection.unansweredCount();
    }

    @Override
    public int heldCount() {
        return connection.heldReplyCount();
    }

    /// @param keys empty for all keys
    private void send(List<byte[]> keys) {
        Tracker.Mode mode = tracker.mode();
        if (mode == null || stream != null && stream.send(keys)) return;
        ClientConnection receiver = receiver(mode);
        if (receiver == null) return;
        if (mode.redirection() == 0) push(receiver, keys);
        else redirect(clients, receiver, keys);
    }

    /// The receiver may have another user. It drops all values rather than learn the name of a foreign key.
    private static void redirect(Clients clients, ClientConnection receiver, List<byte[]> keys) {
        receiver.onItsShard(clients, () -> push(receiver, receiver.mayReadAll(keys) ? keys : List.of()));
    }

    /// The clients of this node, as they take the messages for clients of other nodes.
    public record Receivers(Clients clients) implements Redirections.Receivers {
        @Override
        public boolean has(long id) {
            return clients.node().find(id) != null;
        }

        @Override
        public void invalidate(long id, List<byte[]> keys) {
            ClientConnection receiver = clients.node().find(id);
            if (receiver != null) redirect(clients, receiver, keys);
        }

        @Override
        public void disconnect(long id) {
            ClientConnection receiver = clients.node().find(id);
            if (receiver != null) receiver.onItsShard(clients, receiver::close);
        }
    }

    private static void push(ClientConnection receiver, List<byte[]> names) {
        Reply keys = names.isEmpty() ? Reply.NULL_ARRAY : Reply.bulks(names);
        if (receiver.protocol() >= 3) {
            receiver.push(new Reply.Push(List.of(INVALIDATE, keys)));
        } else if (receiver.subscriber().isSubscribed()) {
            receiver.push(new Reply.Push(List.of(Reply.bulk("message"), Reply.bulk(CHANNEL), keys)));
        }
    }

    /// The connection that takes the messages; null if it has gone.
    private @Nullable ClientConnection receiver(Tracker.Mode mode) {
        if (mode.redirection() == 0) return client;
        ClientConnection other = clients.node().find(mode.redirection());
        if (other == null && !isRedirectionBroken) {
            isRedirectionBroken = true;
            if (client.protocol() >= 3) {
                client.push(new Reply.Push(
                        List.of(Reply.bulk("tracking-redir-broken"), Reply.integer(mode.redirection()))));
            }
        }
        return other;
    }
}
