package io.quorate.server.net;

import io.quorate.core.identity.User;
import io.quorate.server.config.AbuseKeys;
import io.quorate.server.config.Keys;
import io.quorate.server.guard.Audit;
import io.quorate.server.guard.Origin;
import io.quorate.server.stats.Traffic;
import org.jspecify.annotations.Nullable;

/// Decides whether the node, an address and a user have room for one more connection. Refusals are audited.
public final class Entrance {
    static final String TOO_MANY = "ERR max number of clients reached";

    private final Clients clients;

    Entrance(Clients clients) {
        this.clients = clients;
    }

    /// Makes room for a new client, at the cost of a stranger if need be.
    ///
    /// @return the error for a client that there is no room for; else null
    @Nullable
    String admit(Origin origin) {
        if (!clients.allowances().hasRoomForAddress(origin.network())) {
            return refusal(origin, null, Traffic.Limited.ADDRESS_CONNECTIONS, AbuseKeys.ADDRESS_CONNECTIONS.name());
        }
        String refusal = clients.isOpen() ? userRefusal(origin, User.DEFAULT) : null;
        if (refusal != null) return refusal;
        boolean hasRoom = clients.node().count() < clients.configuration().count(Keys.MAXCLIENTS);
        if (hasRoom || clients.strangers().makeRoom()) return null;
        clients.guard().audit().refused(origin, Audit.Via.CLIENT, null, Keys.MAXCLIENTS.name(), "");
        return TOO_MANY;
    }

    /// The error for one more connection of a user; null if it is allowed.
    public @Nullable String userRefusal(Origin origin, User user) {
        if (clients.allowances().hasRoomForUser(user.name())) return null;
        return refusal(origin, user.name(), Traffic.Limited.USER_CONNECTIONS, AbuseKeys.USER_CONNECTIONS.name());
    }

    private String refusal(Origin origin, @Nullable String user, Traffic.Limited by, String key) {
        clients.traffic().limited(by);
        clients.guard().audit().refused(origin, Audit.Via.CLIENT, user, key, "");
        return TOO_MANY + " for this " + (user == null ? "address" : "user") + ": see " + key;
    }
}
