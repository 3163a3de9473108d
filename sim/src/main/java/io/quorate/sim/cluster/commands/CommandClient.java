package io.quorate.sim.cluster.commands;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Replies;
import io.quorate.sim.workload.Workload;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A client of the real commands, whose keys lie in one slot or in all of them. It sends bursts of requests to the node
/// that it takes for the leader, until that node refuses, goes down or does not answer. A plain client asks any node,
/// which finds the leader itself.
final class CommandClient {
    /// After this time the client gives its requests up, with unknown outcome.
    private static final long TIMEOUT_NANOS = 1_500_000_000;
    /// Most requests in one burst.
    private static final int BURST_MAX = 8;
    /// Pause before the client tries another node.
    private static final long RECONNECT_NANOS = 100_000_000;

    private static final Pattern LEADER = Pattern.compile("TRYAGAIN node (\\d+) leads .*");

    private final int number;
    private final ClusterRun<NodeProcess> run;
    private final Connection.Kind kind;
    private final Workload workload;
    private final String tag;
    private final int database;
    private final Chance chance;
    private final long thinkNanosMax;
    private @Nullable NodeId leader;
    private @Nullable Session session;
    /// Sessions that the client has left, until their nodes know.
    private final List<Session> leaving = new ArrayList<>();
    private boolean isGoingOn;
    private long restsUntilNanos;
    private long burstCount;

    /// A connection. Replies on a connection that the client has left are ignored.
    private final class Session implements DefaultClient {
        final NodeProcess process;
        final ArrayDeque<Exchange> unanswered = new ArrayDeque<>();

        @Nullable
        Connection connection;

        boolean isSentAway;

        Session(NodeProcess process) {
            this.process = process;
        }

        void send(Exchange exchange) {
            unanswered.add(exchange);
            process.life().after(0, () -> {
                Connection open = connection;
                if (open == null) {
                    open = process.connect(this, kind);
                    open.select(database);
                    connection = open;
                }
                process.shard(open).receive(open, tagged(process.shard(), exchange.request()));
            });
        }

        @Override
        public void reply(Reply reply) {
            if (session != this) return;
            Exchange exchange = unanswered.remove();
            run.trace().add(Replies.toString(reply));
            if (reply instanceof Reply.Error(String text)) refused(text);
            exchange.answer(reply);
            if (!unanswered.isEmpty() || session != this) return;
            if (isSentAway) {
                leave();
                goOn(RECONNECT_NANOS);
            } else {
                goOn(think());
            }
        }

        private void refused(String text) {
            boolean isElsewhere =
                    text.startsWith("TRYAGAIN") || text.startsWith("CLUSTERDOWN") || text.startsWith("OVERLOADED");
            if (!isElsewhere) return;
            if (!isSentAway) run.trace().count("a client is sent elsewhere");
            isSentAway = true;
            Matcher known = LEADER.matcher(text);
            if (isPlain() && chance.oneIn(2)) isSentAway = false; // the client stays with this node
            leader = known.matches() ? new NodeId(Long.parseLong(known.group(1))) : null;
        }

        /// Closes the connection, even if requests are unanswered.
        void leave() {
            if (session != this) return;
            session = null;
            leaving.add(this);
            process.life().after(0, () -> {
                if (connection != null) process.shard(connection).disconnect(connection);
                end();
            });
            workload.disconnected(number);
            if (process.life().hasEnded()) end();
        }

        /// The node does nothing more for this connection: a request that is neither executed by now nor forwarded to
        /// another node never will be.
        private void end() {
            leaving.remove(this);
            unanswered.forEach(Exchange::lose);
            unanswered.clear();
        }
    }

    /// @param kind tells whether nodes forward requests for keys that other nodes lead
    /// @param tag the hash tag of all the client's keys; empty if its keys lie in all slots
    /// @param database the database of these keys
    /// @param meanThinkNanos mean pause between two bursts
    CommandClient(
            int number,
            ClusterRun<NodeProcess> run,
            Connection.Kind kind,
            Workload workload,
            String tag,
            int database,
            long meanThinkNanos,
            Chance chance) {
        this.number = number;
        this.run = run;
        run.onEnd(this::ended);
        this.kind = kind;
        this.workload = workload;
        this.tag = tag;
        this.database = database;
        this.chance = chance;
        thinkNanosMax = 2 * meanThinkNanos;
    }

    /// True if a request is unanswered.
    boolean isWaiting() {
        return session != null && !session.unanswered.isEmpty();
    }

    /// Makes the client ask a given node from now on.
    void moveTo(NodeId node) {
        leader = node;
        if (session != null && !session.process.self().node().equals(node)) session.leave();
    }

    /// A process has ended, and its connections with it.
    private void ended(NodeProcess process) {
        for (Session left : List.copyOf(leaving)) if (left.process == process) left.end();
        if (session == null || session.process != process) return;
        session.leave();
        goOn(RECONNECT_NANOS);
    }

    /// Sends the next burst, or tries to connect; does nothing while requests are unanswered.
    void act() {
        isGoingOn = false;
        if (!run.isOpen() || isWaiting()) return;
        Session now = session == null ? connected() : session;
        if (now == null) {
            leader = null;
            goOn(RECONNECT_NANOS);
            return;
        }
        int burst = chance.oneIn(3) ? 1 + chance.below(BURST_MAX) : 1;
        for (int i = 0; i < burst; i++) {
            boolean isLast = i == burst - 1;
            List<Exchange> next =
                    tag.isEmpty() ? workload.nextOverSlots(number, isLast) : workload.next(number, isLast);
            next.forEach(now::send);
        }
        long sent = ++burstCount;
        run.after(TIMEOUT_NANOS, () -> {
            if (session != now || burstCount != sent || now.unanswered.isEmpty()) return;
            run.trace().count("a client gives up waiting");
            leader = null;
            now.leave();
            goOn(RECONNECT_NANOS);
        });
    }

    /// Sends a single request.
    ///
    /// @return false if the node is down
    boolean ask(NodeId node, Exchange exchange) {
        moveTo(node);
        Session now = session == null ? connected() : session;
        if (now == null) return false;
        now.send(exchange);
        return true;
    }

    private boolean isPlain() {
        return kind == Connection.Kind.PLAIN;
    }

    private @Nullable Session connected() {
        NodeId known = leader;
        NodeId node =
                known == null || chance.oneIn(isPlain() ? 2 : 30) ? run.fleet().any(chance) : known;
        session = run.fleet()
                .process(node)
                .filter(NodeProcess::admitsClients)
                .map(Session::new)
                .orElse(null);
        return session;
    }

    /// A copy of a request with the hash tag in front of its keys.
    private byte[][] tagged(Shard shard, byte[][] request) {
        byte[][] tagged = request.clone();
        for (int place : shard.commands().keyPlaces(request)) {
            String key = tag + new String(request[place], StandardCharsets.UTF_8);
            tagged[place] = key.getBytes(StandardCharsets.UTF_8);
        }
        return tagged;
    }

    /// Schedules the next call of [#act()], unless one is scheduled already.
    private void goOn(long delayNanos) {
        if (isGoingOn) return;
        isGoingOn = true;
        run.after(delayNanos, this::act);
    }

    /// Sends no new burst before a given time.
    void restUntil(long nanos) {
        restsUntilNanos = nanos;
    }

    private long think() {
        return Math.max(chance.between(0, thinkNanosMax), restsUntilNanos - run.nowNanos());
    }
}
