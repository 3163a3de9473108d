package io.quorate.server.net;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.quorate.core.command.Command;
import io.quorate.core.identity.User;
import io.quorate.server.guard.Origin;
import io.quorate.server.resp.ReplyEncoder;
import org.jspecify.annotations.Nullable;

/// Details of a client, set by itself or recorded for `CLIENT LIST`.
public final class ClientState {
    private final Clients clients;
    private final long connectedSecond;
    /// When the client last sent something: seconds since the start, like all times here.
    long lastReadSecond;

    /// [User#ANONYMOUS] before a login.
    User user;

    /// True while the client waits for its change of users, which may remove its own.
    boolean isChangingUsers;

    @Nullable
    Command lastCommand;

    private int protocol = ReplyEncoder.FIRST_PROTOCOL;
    private Origin origin = new Origin("", "", false);
    private String localAddress = "";

    private String name = "";
    private String libraryName = "";
    private String libraryVersion = "";
    private boolean isKeptFromEviction;
    private boolean isNotTouching;
    private boolean isOrderedByKey;
    private boolean isTls;
    private boolean hasAskedForMasters;

    /// A client that connects now.
    ClientState(Clients clients) {
        this.clients = clients;
        user = clients.firstUser();
        connectedSecond = clients.second();
        lastReadSecond = connectedSecond;
    }

    /// Notes the two ends of the client's socket.
    void connected(Channel socket) {
        origin = Origin.of(socket.remoteAddress());
        localAddress = Origin.of(socket.localAddress()).address();
        isTls = socket.pipeline().get(SslHandler.class) != null;
    }

    /// True if the client has come with TLS.
    public boolean isTls() {
        return isTls;
    }

    /// Notes that the client has sent `SENTINEL MASTERS`.
    public void askedForMasters() {
        hasAskedForMasters = true;
    }

    public boolean hasAskedForMasters() {
        return hasAskedForMasters;
    }

    public String address() {
        return origin.address();
    }

    /// The other end, for limits and the audit log.
    public Origin origin() {
        return origin;
    }

    public String localAddress() {
        return localAddress;
    }

    /// Seconds since the client connected.
    public long ageSeconds() {
        return clients.second() - connectedSecond;
    }

    /// Seconds since the client last sent something.
    public long idleSeconds() {
        return clients.second() - lastReadSecond;
    }

    /// The client's last command; null before the first.
    public @Nullable Command lastCommand() {
        return lastCommand;
    }

    /// The protocol version of the replies, 2 or 3.
    public int protocol() {
        return protocol;
    }

    public void protocol(int version) {
        protocol = version;
    }

    /// The name set by the client; empty if none.
    public String name() {
        return name;
    }

    public void name(String value) {
        name = value;
    }

    public String libraryName() {
        return libraryName;
    }

    public void libraryName(String value) {
        libraryName = value;
    }

    public String libraryVersion() {
        return libraryVersion;
    }

    public void libraryVersion(String value) {
        libraryVersion = value;
    }

    /// True if the client asked by `CLIENT NO-EVICT` not to be disconnected first when clients use too much memory.
    public boolean isKeptFromEviction() {
        return isKeptFromEviction;
    }

    public void keepFromEviction(boolean value) {
        isKeptFromEviction = value;
    }

    /// True if the client asked by `CLIENT NO-TOUCH` that its reads do not count as uses of the keys.
    public boolean isNotTouching() {
        return isNotTouching;
    }

    public void touchNothing(boolean value) {
        isNotTouching = value;
    }

    /// True if the client has sent `CLIENT CAPA key-order`.
    boolean isOrderedByKey() {
        return isOrderedByKey;
    }

    public void orderByKey() {
        isOrderedByKey = true;
    }

    /// Notes whether the client waits for its change of users. Meanwhile the removal of its user only logs it out.
    public void changesUsers(boolean value) {
        isChangingUsers = value;
    }

    /// Resets the details, for `RESET`.
    public void reset() {
        name = "";
        protocol = ReplyEncoder.FIRST_PROTOCOL;
        isKeptFromEviction = false;
        isNotTouching = false;
        isOrderedByKey = false;
    }
}
