package io.quorate.server.net;

import io.quorate.server.config.Configuration;
import io.quorate.server.config.Quota;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The allowances of all addresses and users, and the turns of the connections that wait for them.
///
/// An allowance outlives its last connection until it is full again, so that reconnecting gains nothing.
final class Allowances {
    /// Entries of a table above which an allowance ends with its last connection.
    static final int KEPT_MAX = 20_000;

    /// Shortest wait: at a high rate, a timer for each request would cost more than the request.
    private static final long WAIT_MILLIS_MIN = 2;
    /// Longest wait before the next look, so that a raised limit takes effect.
    private static final long WAIT_MILLIS_MAX = 250;

    /// The place of an unfinished handshake among the connections of its address.
    final class Reservation {
        private final String network;
        private @Nullable Allowance allowance;

        private Reservation(String network) {
            this.network = network;
            allowance = joinAddress(network);
        }

        /// Frees the place. Further calls do nothing.
        void release() {
            if (allowance != null) leaveAddress(network, allowance);
            allowance = null;
        }
    }

    /// The allowances by address and by user, of all shards of a node.
    static final class Tables {
        private final Map<String, Allowance> addresses = new ConcurrentHashMap<>();
        private final Map<String, Allowance> users = new ConcurrentHashMap<>();
    }

    private final LongSupplier clock;
    private final BiConsumer<Long, Runnable> afterMillis;
    private final Map<String, Allowance> addresses;
    private final Map<String, Allowance> users;

    /// This shard's connections that wait for an allowance, in the order of their turns. A timer runs for each line.
    private final Map<Allowance, SequencedSet<Throttle>> lines = new HashMap<>();

    private Quota ofAddress;
    private Quota ofUser;
    private Map<String, Quota> ofNamedUsers;
    private boolean hasRates;

    /// @param clock monotonic, in nanoseconds
    /// @param afterMillis runs a task after a delay
    Allowances(Tables tables, Configuration configuration, LongSupplier clock, BiConsumer<Long, Runnable> afterMillis) {
        addresses = tables.addresses;
        users = tables.users;
        this.clock = clock;
        this.afterMillis = afterMillis;
        configure(configuration);
    }

    void configure(Configuration configuration) {
        ofAddress = Quota.ofAddress(configuration);
        ofUser = Quota.ofUser(configuration);
        ofNamedUsers = Quota.ofNamedUsers(configuration);
        hasRates = ofAddress.hasRate()
                || ofUser.hasRate()
                || ofNamedUsers.values().stream().anyMatch(Quota::hasRate);
        for (Allowance each : addresses.values()) each.limitTo(ofAddress);
        users.forEach((name, each) -> each.limitTo(ofNamedUsers.getOrDefault(name, ofUser)));
    }

    /// True if any request may have to wait. Otherwise a request costs only this call.
    boolean hasRates() {
        return hasRates;
    }

    boolean hasRoomForAddress(String network) {
        Allowance allowance = addresses.get(network);
        return allowance == null || allowance.hasRoom();
    }

    boolean hasRoomForUser(String name) {
        Allowance allowance = users.get(name);
        return allowance == null || allowance.hasRoom();
    }

    Allowance joinAddress(String network) {
        return join(addresses, network, ofAddress);
    }

    Reservation reserve(String network) {
        return new Reservation(network);
    }

    Allowance joinUser(String name) {
        return join(users, name, ofNamedUsers.getOrDefault(name, ofUser));
    }

    private Allowance join(Map<String, Allowance> table, String key, Quota quota) {
        return table.compute(key, (_, known) -> {
            Allowance allowance = known == null ? new Allowance(quota, clock.getAsLong()) : known;
            allowance.count(1);
            return allowance;
        });
    }

    /// Takes a connection from its address. Users need no such bound: strangers cannot make more of them.
    void leaveAddress(String network, Allowance allowance) {
        if (allowance.count(-1) == 0 && addresses.size() > KEPT_MAX)
            addresses.computeIfPresent(network, (_, its) -> its.count(0) == 0 ? null : its);
    }

    /// Forgets the allowances that nobody uses. Called once a second.
    void sweep() {
        long now = clock.getAsLong();
        for (var table : List.of(addresses, users)) {
            for (String key : table.keySet()) table.computeIfPresent(key, (_, its) -> its.isUnused(now) ? null : its);
        }
    }

    int entryCount() {
        return addresses.size() + users.size();
    }

    // ---- Turns ----

    /// True if a connection may begin a request now. If not, it gets a turn later.
    ///
    /// @param hasTurn whether it may pass the connections that wait
    boolean lets(Allowance allowance, Throttle throttle, boolean hasTurn) {
        if (!allowance.quota().hasRate()) return true;

        SequencedSet<Throttle> line = lines.get(allowance);
        if ((hasTurn || line == null || line.isEmpty()) && allowance.waitNanos(clock.getAsLong()) == 0) return true;
        lines.computeIfAbsent(allowance, _ -> new LinkedHashSet<>()).add(throttle);
        if (line == null) time(allowance);
        return false;
    }

    /// Takes a connection that has ended out of a line.
    void forget(Allowance allowance, Throttle throttle) {
        SequencedSet<Throttle> line = lines.get(allowance);
        if (line != null) line.remove(throttle);
    }

    private void time(Allowance allowance) {
        long millis = TimeUnit.NANOSECONDS.toMillis(allowance.waitNanos(clock.getAsLong())) + 1;
        afterMillis.accept(Math.clamp(millis, WAIT_MILLIS_MIN, WAIT_MILLIS_MAX), () -> giveTurns(allowance));
    }

    /// A connection that uses up the allowance goes to the end of the line, so a long pipeline starves nobody.
    private void giveTurns(Allowance allowance) {
        SequencedSet<Throttle> line = Objects.requireNonNull(lines.get(allowance));
        for (int left = line.size(); left > 0 && !line.isEmpty(); left--) {
            if (allowance.waitNanos(clock.getAsLong()) > 0) break;
            line.removeFirst().takeTurn();
        }
        if (line.isEmpty()) lines.remove(allowance);
        else time(allowance);
    }
}
