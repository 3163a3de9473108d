package io.quorate.server.net;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.overload.AdmissionQueue;
import org.jspecify.annotations.Nullable;

/// One connection's part in the allowances of its address and of its user, and in the node's queue.
final class Throttle {
    private final Allowances all;
    private final Runnable resume;
    private final Runnable counted;

    private String network = "";
    private @Nullable Allowance address;
    private @Nullable Allowance user;
    private AdmissionQueue.@Nullable Place place;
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

    /// @param its null if the node has no queue
    void queueAt(AdmissionQueue.@Nullable Place its) {
        place = its;
    }

    /// @param name null if the connection has no user any more
    void become(@Nullable String name) {
        if (place != null) place.become(name == null ? "" : name);
        if (user != null) user.count(-1);
        user = name == null || address == null ? null : all.joinUser(name);
    }

    void disconnected() {
        if (place != null) place.leave();
        place = null;
        if (address != null) {
            all.forget(address, this);
            all.leaveAddress(network, address);
        }
        if (user != null) all.forget(user, this);
        address = null;
        become(null);
    }

    /// True if the next request may be read now. If not, the connection is resumed later.
    boolean lets() {
        return isWithinRates() && (place == null || place.lets());
    }

    /// As [#lets], right after [#took].
    boolean letsNext() {
        return isWithinRates() && (place == null || place.letsNext());
    }

    private boolean isWithinRates() {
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

    /// See [AdmissionQueue.Place#received].
    void received() {
        if (place != null) place.received();
    }

    /// See [AdmissionQueue.Place#took].
    void took(int busyCount) {
        if (place != null) place.took(busyCount);
    }

    /// See [AdmissionQueue.Place#holds].
    void holds(int busyCount) {
        if (place != null) place.holds(busyCount);
    }

    /// See [AdmissionQueue.Place#refusal].
    @Nullable
    Reply refusal(Command command) {
        return place == null ? null : place.refusal(command);
    }

    /// True if a limit or the queue holds the connection's input back.
    boolean isWaiting() {
        return isWaiting || place != null && place.isWaiting();
    }

    void takeTurn() {
        isWaiting = false;
        hasTurn = true;
        resume.run();
        hasTurn = false;
    }
}
