package io.quorate.sim.cluster.commands;

import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.tracking.Tracker;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.node.SimShard;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Replies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/// A client with a cache of its own: `CLIENT TRACKING ON`.
///
/// It asks for a value only if the cache has none. Now and then it stores a value late, as libraries do whose callers
/// run on other threads than their connection.
final class NearClient {
    /// Longest time for which a cache may keep an old value while its node runs: until the node has noticed a lost
    /// connection, and has told those again that store late.
    private static final long OLD_NANOS_MAX = 7_000_000_000L;

    /// Only these clients use it: others list the keys of theirs.
    private static final int DATABASE = 9;
    private static final long STORING_NANOS_MAX = 400_000_000;
    private static final long THINK_NANOS_MAX = 300_000_000;
    /// After this time without a reply the client connects again, with an empty cache.
    private static final long TIMEOUT_NANOS = 3_000_000_000L;

    private final ClusterRun<NodeProcess> run;
    private final List<String> keys;
    private final ObjLongConsumer<String> seen;
    private final Chance chance;
    private @Nullable Session session;

    /// A value in the cache.
    private static final class Cached {
        final long value;
        /// When it was first found to be old, in time for which the node has run; -1 if it is new.
        long oldNanos = -1;

        Cached(long value) {
            this.value = value;
        }
    }

    /// A request without a reply.
    private record Asked(String key, boolean isRead, long nanos) {}

    /// A connection, with the cache that lives as long.
    private final class Session implements DefaultClient, Tracker.Inbox {
        final NodeProcess process;
        final SimShard shard;
        final Tracker tracker = new Tracker(this);
        final Map<String, Cached> cache = new TreeMap<>();
        final ArrayDeque<Asked> unanswered = new ArrayDeque<>();

        @Nullable
        Connection connection;

        Session(NodeProcess process) {
            this.process = process;
            shard = process.nextShard();
            process.life().after(0, () -> {
                Connection open = shard.shard().connect(this, Connection.Kind.PLAIN);
                open.select(DATABASE);
                connection = open;
                var mode = new Tracker.Mode(List.of(), Tracker.Choice.ALL, false, 0);
                shard.tracking().begin(tracker, mode);
            });
        }

        void ask(String key, boolean isRead) {
            unanswered.add(new Asked(key, isRead, run.nowNanos()));
            byte[][] request = {bytes(isRead ? "GET" : "INCR"), bytes(key)};
            process.life().after(0, () -> {
                if (connection != null) shard.tracking().receive(shard.shard(), connection, tracker, request);
            });
        }

        @Override
        public void reply(Reply reply) {
            Asked asked = unanswered.remove();
            tracker.replied();
            if (session != this || reply instanceof Reply.Error) return;
            long value = Replies.number(reply);
            seen.accept(asked.key(), value);
            if (!asked.isRead()) return;
            if (chance.oneIn(3)) run.after(chance.between(0, STORING_NANOS_MAX), () -> store(asked.key(), value));
            else store(asked.key(), value);
        }

        private void store(String key, long value) {
            cache.put(key, new Cached(value));
        }

        @Override
        public void drop(List<byte[]> dropped) {
            for (byte[] key : dropped) cache.remove(new String(key, StandardCharsets.UTF_8));
        }

        @Override
        public void dropAll() {
            cache.clear();
        }

        @Override
        public int unansweredCount() {
            return connection == null ? 0 : connection.unansweredCount();
        }

        @Override
        public int heldCount() {
            return connection == null ? 0 : connection.heldReplyCount();
        }

        void leave() {
            session = null;
            process.life().after(0, () -> {
                if (connection != null) shard.shard().disconnect(connection);
                shard.tracking().leave(tracker);
            });
        }

        void look(Map<String, Long> highest) {
            long ran = process.life().ranNanos();
            cache.forEach((key, cached) -> {
                if (cached.value >= highest.getOrDefault(key, 0L)) return;
                if (cached.oldNanos < 0) cached.oldNanos = ran;
                if (ran - cached.oldNanos <= OLD_NANOS_MAX) return;
                run.violate("a client of " + process.self() + " keeps the old value " + cached.value + " of " + key);
            });
        }
    }

    /// @param keys the counters
    /// @param seen takes each value that a node has answered
    NearClient(ClusterRun<NodeProcess> run, List<String> keys, ObjLongConsumer<String> seen, Chance chance) {
        this.run = run;
        run.onEnd(this::ended);
        this.keys = keys;
        this.seen = seen;
        this.chance = chance;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /// Sends the next request, and goes on as long as the storm lasts.
    void act() {
        if (!run.isOpen()) return;
        run.after(chance.between(0, THINK_NANOS_MAX), this::act);
        Session now = session;
        if (now == null) {
            session = run.fleet().anyProcess(chance).map(Session::new).orElse(null);
            return;
        }
        Asked oldest = now.unanswered.peek();
        if (oldest != null && run.nowNanos() - oldest.nanos() > TIMEOUT_NANOS) {
            now.leave();
            return;
        }
        String key = chance.oneOf(keys);
        if (chance.oneIn(5)) now.ask(key, false);
        else if (now.cache.containsKey(key)) run.count("a value is read from a client's own cache");
        else now.ask(key, true);
    }

    /// Looks for values that have been old for too long.
    ///
    /// @param highest the highest value of each counter that a client has seen
    void look(Map<String, Long> highest) {
        if (session != null) session.look(highest);
    }

    /// A process has ended, and its connections with it.
    private void ended(NodeProcess process) {
        if (session != null && session.process == process) session = null;
    }
}
