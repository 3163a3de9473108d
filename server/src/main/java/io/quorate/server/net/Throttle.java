package io.quorate.server.net;

import org.jspecify.annotations.Nullable;

/// One connection's part in the allowances of its address and of its user.
final class Throttle {
    private final Allowances all;
    private final Runnable resume;
    private final Runnable counted;

    private String network = "";
    private @Nullable Allowance address;
    private @Nullable Allowance user;
    private boolean hasTurn;
    private boolean isWaiting;

    /// @param resume continues with the connection's input
    /// @param counted runs when the connection begins to wait
    Throttle(Allowances all, Runnable resume, Runnable counted) {
        this.all = all;
        this.resume = resume;
        this.counted = counted;
    }

    void connected(String itsNetwork) {
        network = itsNetwork;
        address = all.joinAddress(network);
    }

    /// @param name null if the connection has no user any more
    void become(@Nullable String name) {
        if (user != null) user.connectionCount--;
        user = name == null || address == null ? null : all.joinUser(name);
    }

    void disconnected() {
        if (address != null) {
            address.waiting.remove(this);
            all.leaveAddress(network, address);
        }
        if (user != null) user.waiting.remove(this);
        address = null;
        become(null);
    }

    /// True if the next request may be read now. If not, the connection is resumed later.
    boolean lets() {
        if (!all.hasRates()) return true;
        boolean lets = (address == null || all.lets(address, this, hasTurn))
                && (user == null || all.lets(user, this, hasTurn));
        if (!lets && !isWaiting) counted.run();
        isWaiting = !lets;
        return lets;
    }

    void spend(int requestCount, long byteCount) {
        if (!all.hasRates()) return;
        if (address != null) address.spend(requestCount, byteCount);
        if (user != null) user.spend(requestCount, byteCount);
    }

    /// True if a limit holds the connection's input back.
    boolean isWaiting() {
        return isWaiting;
    }

    void takeTurn() {
        isWaiting = false;
        hasTurn = true;
        resume.run();
        hasTurn = false;
    }
}
