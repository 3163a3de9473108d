package io.quorate.sim.cluster.session;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Replies;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A client that sends pipelines of reads and writes to any node, and takes its token from connection to connection.
final class SessionClient {
    private static final long TIMEOUT_NANOS = 1_000_000_000L;
    private static final long THINK_NANOS_MAX = 700_000_000;
    private static final int PIPELINE_MAX = 4;

    /// A token, and the writes that it stands for.
    private record Token(String text, BitSet past) {}

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final SessionHistory history;
    private final List<SessionClient> all;
    private final Supplier<NodeId> nodes;

    /// The newest answer to `SESSION`; null before the first.
    private @Nullable Token token;

    private @Nullable Line line;

    /// A token that probably has a lost position, and is sent again for a while; null if there is none.
    private @Nullable Token lost;

    /// Number of keys when the session began.
    private int keyCount;

    /// Number of keys that were read in the calm.
    private int readCount;

    /// @param all the clients whose tokens this one may be handed
    /// @param nodes chooses the node of each connection
    SessionClient(
            ClusterRun<NodeProcess> run, SessionHistory history, List<SessionClient> all, Supplier<NodeId> nodes) {
        this.nodes = nodes;
        this.run = run;
        run.onEnd(this::ended);
        this.history = history;
        this.all = all;
        chance = run.chance().split();
    }

    void begin() {
        run.repeat(() -> chance.between(1, THINK_NANOS_MAX), this::act);
    }

    /// Sends a pipeline, unless one is under way.
    void act() {
        // The first client uses only the newest key, so no position of another partition keeps it from a stale copy.
        boolean isNarrow = equals(all.getFirst());
        if (isNarrow && keyCount != history.keys().size()) {
            keyCount = history.keys().size();
            if (line != null) line.close();
            token = null;
        }
        Line now = freeLine();
        if (now == null) return;
        for (int count = 1 + chance.below(PIPELINE_MAX); count > 0; count--) {
            Token handed = !isNarrow && chance.oneIn(5) ? chance.oneOf(all).token : null;
            if (handed != null) run.count("a token is handed to another client");
            if (lost != null && !isNarrow && chance.oneIn(2)) handed = lost;
            List<String> keys = history.keys();
            String key = isNarrow || chance.oneIn(4) ? keys.getLast() : keys.get(chance.below(3));
            boolean isCausal = handed != null || !chance.oneIn(4);
            List<String> words = new ArrayList<>();
            if (handed != null) words.addAll(List.of("AFTER", handed.text()));
            else if (!isCausal) words.addAll(List.of("AT", "eventual"));
            // A node that does not know a new table takes its keys for those of `default`, whose reads are causal too.
            else if (chance.oneIn(2)) words.addAll(List.of("AT", "causal"));
            if (chance.oneIn(3)) now.write(words, key, isCausal, handed);
            else
                now.read(
                        words,
                        !isNarrow && chance.oneIn(4) ? List.of(key, keys.get(0), keys.get(1)) : List.of(key),
                        isCausal,
                        handed);
        }
        if (chance.oneIn(4)) lost = null;
        now.finish();
    }

    /// Reads the keys one by one, when all is at rest.
    ///
    /// @return true once each was read
    boolean hasReadAll() {
        if (readCount >= history.keys().size()) return true;
        Line now = freeLine();
        if (now != null) {
            now.read(new ArrayList<>(), List.of(history.keys().get(readCount)), true, null);
            now.isLast = true;
            now.finish();
        }
        return false;
    }

    /// The connection for the next pipeline; null if it is busy, or its node is down.
    private @Nullable Line freeLine() {
        if (line != null && !line.awaited.isEmpty()) return null;
        if (line != null && chance.oneIn(3)) line.close();
        if (line == null) {
            line = run.fleet().process(nodes.get()).map(Line::new).orElse(null);
            if (line != null && token != null) line.resume(token);
        }
        return line;
    }

    /// A process has ended, and its connections with it.
    private void ended(NodeProcess process) {
        if (line != null && line.process == process) line.close();
    }

    /// A connection, and the past of its session.
    private final class Line implements DefaultClient {
        final NodeProcess process;
        final BitSet past = new BitSet();

        /// For each request under way, the receiver of its reply.
        final ArrayDeque<Consumer<Reply>> awaited = new ArrayDeque<>();

        final List<byte[][]> unsent = new ArrayList<>();
        long pipelineCount;

        /// True if the reads are those of the calm.
        boolean isLast;

        @Nullable
        Connection connection;

        Line(NodeProcess process) {
            this.process = process;
        }

        void resume(Token its) {
            add(List.of("SESSION", its.text()), its, _ -> {});
        }

        void write(List<String> words, String key, boolean isCausal, @Nullable Token handed) {
            int number = history.nextWrite(key);
            words.addAll(List.of("APPEND", key, number + ","));
            add(words, handed, reply -> {
                if (isCausal) history.follows(number, key, past);
                if (!(reply instanceof Reply.Error)) past.set(number);
            });
        }

        void read(List<String> words, List<String> keys, boolean isCausal, @Nullable Token handed) {
            words.add("MGET");
            words.addAll(keys);
            add(words, handed, reply -> {
                if (reply instanceof Reply.Error) return;
                List<Reply> values = Replies.elements(reply);
                // The parts of one command are read at different moments, so none is in the past of another.
                var before = (BitSet) past.clone();
                for (int i = 0; i < keys.size(); i++) {
                    var seen = (BitSet) before.clone();
                    history.read(keys.get(i), Replies.value(values.get(i)).orElse(""), isCausal, seen);
                    past.or(seen);
                }
                if (isLast) readCount++;
            });
        }

        /// @param merged a token that the request adds to the session
        private void add(List<String> words, @Nullable Token merged, Consumer<Reply> then) {
            history.count();
            unsent.add(Exchange.request(words.toArray(String[]::new)));
            awaited.add(reply -> {
                String error = reply instanceof Reply.Error(String text) ? text : "";
                if (error.startsWith("ERR") && !error.contains("cannot read the data"))
                    run.violate(words + " is answered " + error);
                if (error.startsWith("SESSIONLOST")) {
                    run.count("a session is told of a loss");
                    history.lost();
                    if (lost == null) lost = merged == null ? token : merged;
                    past.clear();
                } else if (merged != null && !error.isEmpty()) {
                    close(); // the request may have been refused before its token was added
                    return;
                } else if (merged != null) {
                    past.or(merged.past());
                }
                then.accept(reply);
            });
        }

        /// Sends the pipeline, with `SESSION` at its end.
        void finish() {
            add(List.of("SESSION"), null, reply -> {
                if (reply instanceof Reply.Error) return;
                token = new Token(Replies.value(reply).orElseThrow(), (BitSet) past.clone());
            });
            List<byte[][]> requests = List.copyOf(unsent);
            unsent.clear();
            process.life().after(0, () -> {
                if (line != this) return;
                Connection made = connection == null ? process.connect(this, Connection.Kind.PLAIN) : connection;
                connection = made;
                for (byte[][] request : requests) process.shard(made).receive(made, request);
            });
            long number = ++pipelineCount;
            run.after(TIMEOUT_NANOS, () -> {
                if (number == pipelineCount && !awaited.isEmpty()) close();
            });
        }

        @Override
        public void reply(Reply reply) {
            if (line != this) return;
            run.trace().add(Replies.toString(reply));
            awaited.remove().accept(reply);
        }

        void close() {
            if (line != this) return;
            line = null;
            process.life().after(0, () -> {
                if (connection != null) process.shard(connection).disconnect(connection);
            });
        }
    }
}
