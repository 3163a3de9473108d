package io.quorate.client;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A read that may take longer than the client's time-out, because it walks a whole table.
///
/// The time-out bounds the silence of the node and the retries after a failure, and not the work of the node. So a dead
/// cluster ends the read about as soon as it ends any other.
final class LongRead {
    /// The longest time for the whole read, unless the time-out is longer. A reply may be lost although its node lives.
    private static final Duration WHOLE = Duration.ofMinutes(30);

    /// Checks of the node within one time-out, so that a single slow check does not end the read.
    private static final int CHECKS_PER_TIMEOUT = 3;

    /// Most long attempts after which the retries get their time anew. A cluster without a majority may take longer
    /// than a short time-out for every refusal.
    private static final int RENEWALS_MAX = 3;

    private final Connector connector;
    private final Duration timeout;
    private final Deadline whole;

    LongRead(Connector connector) {
        this.connector = connector;
        timeout = connector.settings().timeout();
        whole = Deadline.after(timeout.compareTo(WHOLE) > 0 ? timeout : WHOLE);
    }

    /// Sends a request, and repeats it after a failure that may pass.
    ///
    /// @param failover used by no other request
    /// @throws QuorateException with the last failure
    Reply run(Failover failover, Request request) {
        int addressCount = connector.settings().addresses().size();
        Deadline retries = Deadline.after(timeout);
        int renewalCount = 0;
        for (int attempt = 0; ; attempt++) {
            var usual = Deadline.after(timeout);
            try {
                return failover.readOnce(List.of(request), this::await).get(0);
            } catch (QuorateException failed) {
                // The time for a failover counts from the failure, however long the node had worked until then.
                if (attempt == 0 || usual.isOver() && renewalCount++ < RENEWALS_MAX) retries = Deadline.after(timeout);
                boolean isLate = attempt + 1 >= addressCount && retries.isOver();
                if (!failed.isTransient() || isLate || whole.isOver()) throw failed;
                Failover.pauseAfter(attempt);
            }
        }
    }

    /// Waits for a reply for as long as its node answers new connections.
    private Reply await(Connection connection, CompletableFuture<Reply> reply) {
        Deadline silence = Deadline.after(timeout);
        while (!connection.arrives(reply, timeout.dividedBy(CHECKS_PER_TIMEOUT))) {
            if (connector.answers(connection.address())) silence = Deadline.after(timeout);
            if (reply.isDone() || !silence.isOver() && !whole.isOver()) continue;
            connection.close();
            throw new QuorateException(connection.silence(whole.isOver() ? whole.length() : timeout), true);
        }
        return reply.join();
    }
}
