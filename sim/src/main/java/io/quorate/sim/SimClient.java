package io.quorate.sim;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Run;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Replies;
import io.quorate.sim.workload.Workload;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// A client that sends requests in bursts, waits for the replies and pauses; it connects again after the node was down.
final class SimClient {
    /// Most requests in one burst.
    private static final int BURST_MAX = 8;

    /// Mean number of bursts until the client disconnects in the middle of its requests, or while replies are on their
    /// way.
    private static final int BURSTS_PER_DEPARTURE = 50;

    private static final int REQUESTS_BEFORE_DEPARTURE_MAX = 5;
    private static final long DEPARTURE_NANOS_MAX = 20_000_000;

    /// Pause before the client tries to connect again.
    private static final long RECONNECT_NANOS = 50_000_000;

    private final int number;
    private final Run run;
    private final SingleNode node;
    private final LossWindow answers;
    private final Workload workload;
    private final int database;
    private final Chance chance;
    private final long thinkNanosMax;
    private @Nullable Session session;
    private boolean isGoingOn;

    /// A connection. Replies after its end are a violation.
    private final class Session implements DefaultClient {
        final Shard shard;
        final Connection connection;
        final ArrayDeque<Exchange> unanswered = new ArrayDeque<>();

        Session(Shard shard) {
            this.shard = shard;
            connection = shard.connect(this);
            connection.select(database);
        }

        @Override
        public void reply(Reply reply) {
            if (session != this) {
                run.violate("a reply on a closed connection: " + Replies.toString(reply));
                return;
            }
            Exchange exchange = unanswered.remove();
            run.trace().add(Replies.toString(reply));
            exchange.answer(reply);
            answers.answered(exchange, reply, shard.log());
            if (unanswered.isEmpty() && session == this) goOn(think());
        }

        /// Closes the connection, even if requests are unanswered.
        void leave() {
            if (session != this) return;
            if (MultiState.isOpen(connection)) run.count("a client leaves in the middle of MULTI");
            if (connection.unansweredCount() > 0) run.count("a client leaves before it is answered");
            shard.disconnect(connection);
            disconnected();
        }
    }

    /// @param database the database of all keys
    /// @param meanThinkNanos mean pause between two bursts
    SimClient(
            int number,
            Run run,
            SingleNode node,
            LossWindow answers,
            Workload workload,
            int database,
            long meanThinkNanos,
            Chance chance) {
        this.number = number;
        this.run = run;
        this.node = node;
        this.answers = answers;
        this.workload = workload;
        this.database = database;
        this.chance = chance;
        this.thinkNanosMax = 2 * meanThinkNanos;
    }

    /// Sends the next burst, or tries to connect; does nothing while requests are unanswered.
    void act() {
        isGoingOn = false;
        if (session != null && !session.unanswered.isEmpty()) return;
        Shard shard = node.shard();
        if (!workload.isOpen()) {
            goOn(think());
            return;
        }
        if (session == null) {
            if (shard == null) {
                goOn(RECONNECT_NANOS);
                return;
            }
            session = new Session(shard);
        }
        Session now = session;
        int burst = chance.oneIn(3) ? 1 + chance.below(BURST_MAX) : 1;
        int untilDeparture = chance.oneIn(BURSTS_PER_DEPARTURE)
                ? 1 + chance.below(REQUESTS_BEFORE_DEPARTURE_MAX)
                : Integer.MAX_VALUE;
        for (int i = 0; i < burst; i++) {
            for (Exchange exchange : workload.next(number, i == burst - 1)) {
                now.unanswered.add(exchange);
                now.shard.receive(now.connection, exchange.request());
                if (--untilDeparture == 0) now.leave();
                if (session != now) return;
            }
        }
        if (chance.oneIn(BURSTS_PER_DEPARTURE)) run.after(chance.between(0, DEPARTURE_NANOS_MAX), now::leave);
    }

    /// Schedules the next call of [#act()], unless one is scheduled already.
    private void goOn(long delayNanos) {
        if (isGoingOn) return;
        isGoingOn = true;
        run.after(delayNanos, this::act);
    }

    /// True if a request is unanswered.
    boolean isWaiting() {
        return session != null && !session.unanswered.isEmpty();
    }

    /// The connection has ended, and no further reply will come.
    void disconnected() {
        Session gone = session;
        if (gone == null) return;
        session = null;
        workload.disconnected(number);
        gone.unanswered.forEach(Exchange::lose);
        gone.unanswered.clear();
        goOn(think());
    }

    private long think() {
        return chance.between(0, thinkNanosMax);
    }
}
