package io.quorate.sim.cluster.node;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Connection;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.run.Chance;
import io.quorate.sim.workload.DefaultClient;
import io.quorate.sim.workload.Exchange;
import io.quorate.sim.workload.Replies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Clients that send a few requests on a connection of their own, to any node, and look at all replies.
public final class Pipelines {
    /// Longer than a node tries a transaction.
    private static final long TIMEOUT_NANOS = 12_000_000_000L;

    /// Stands for a reply that has not come.
    private static final Reply SILENCE = Reply.error("UNCERTAIN no reply");
    /// The beginnings of the errors that faults cause.
    private static final List<String> PASSING = List.of(
            "TRYAGAIN",
            "CLUSTERDOWN",
            "UNCERTAIN",
            "MISCONF",
            "BUSY",
            "EXECABORT",
            "NOQUORUM",
            "OVERLOADED",
            "ERR cannot read the data");

    private final ClusterRun<NodeProcess> run;
    private final Chance chance;
    private final Set<Pipeline> open = new LinkedHashSet<>();
    private final Predicate<String> isOwn;
    private long count;

    public Pipelines(ClusterRun<NodeProcess> run) {
        this(run, _ -> false);
    }

    /// @param isOwn true for further errors that the workload expects
    public Pipelines(ClusterRun<NodeProcess> run, Predicate<String> isOwn) {
        this.isOwn = isOwn;
        this.run = run;
        chance = run.chance().split();
        run.onEnd(process -> List.copyOf(open).stream()
                .filter(each -> each.process.equals(process))
                .forEach(Pipeline::end));
    }

    public long count() {
        return count;
    }

    /// Adds a client that acts again and again while the storm lasts.
    ///
    /// @param act takes the task to run when the client is done
    public void repeat(long thinkNanosMax, Consumer<Runnable> act) {
        run.after(chance.between(1, thinkNanosMax), () -> {
            if (run.isOpen()) act.accept(() -> repeat(thinkNanosMax, act));
        });
    }

    /// Sends requests at once. A line `PAUSE` delays those behind it.
    ///
    /// @param lines a request each, with blanks between its words; `~` stands for a blank within a word
    /// @param then takes a reply for each request; `-UNCERTAIN` for those that have not come
    public void send(List<String> lines, Consumer<List<Reply>> then) {
        sendIn(0, lines, then);
    }

    /// As [#send], on a connection that has selected a database.
    public void sendIn(int database, List<String> lines, Consumer<List<Reply>> then) {
        NodeProcess process = run.fleet()
                .anyProcess(chance)
                .filter(NodeProcess::admitsClients)
                .orElse(null);
        int replyCount =
                (int) lines.stream().filter(line -> !line.equals("PAUSE")).count();
        if (process == null) {
            run.after(0, () -> then.accept(Collections.nCopies(replyCount, Reply.error("CLUSTERDOWN no connection"))));
            return;
        }
        count++;
        var pipeline = new Pipeline(process, lines, replyCount, then);
        open.add(pipeline);
        process.life().after(0, () -> pipeline.connect(database));
        // A client that leaves early often does so in the middle of a commit.
        boolean isImpatient = run.isOpen() && chance.oneIn(40);
        run.after(isImpatient ? chance.between(1, 10_000_000) : TIMEOUT_NANOS, pipeline::end);
    }

    /// Sends requests in the calm, and returns their replies.
    private List<Reply> askIn(int database, String... lines) {
        List<Reply> replies = new ArrayList<>();
        sendIn(database, List.of(lines), replies::addAll);
        boolean _ = run.await(() -> !replies.isEmpty(), 2 * TIMEOUT_NANOS);
        return replies.isEmpty() ? Collections.nCopies(lines.length, SILENCE) : replies;
    }

    /// Repeats requests in the calm until the last reply is no error, and returns that.
    public Reply insist(String... lines) {
        return insistIn(0, lines);
    }

    /// As [#insist], in a database.
    public Reply insistIn(int database, String... lines) {
        long until = run.nowNanos() + ClusterWorkload.PATIENCE_NANOS;
        while (true) {
            Reply last = askIn(database, lines).getLast();
            if (!(last instanceof Reply.Error) || !run.isClean()) return last;
            if (run.nowNanos() > until)
                run.violate(List.of(lines) + " is answered with " + Replies.toString(last) + " in the calm");
            run.pass(200_000_000);
        }
    }

    /// Lets time pass until no client waits.
    public void awaitIdle() {
        run.expect(open::isEmpty, "a client waits in the calm");
    }

    private final class Pipeline implements DefaultClient {
        private final NodeProcess process;
        private final List<String> lines;
        private final int replyCount;
        private final Consumer<List<Reply>> then;
        private final List<Reply> replies = new ArrayList<>();
        private @Nullable Connection connection;

        Pipeline(NodeProcess process, List<String> lines, int replyCount, Consumer<List<Reply>> then) {
            this.process = process;
            this.lines = lines;
            this.replyCount = replyCount;
            this.then = then;
        }

        void connect(int database) {
            if (!open.contains(this)) return;
            connection = process.connect(this, Connection.Kind.PLAIN);
            connection.select(database);
            send(0);
        }

        private void send(int from) {
            if (!open.contains(this) || connection == null) return;
            for (int i = from; i < lines.size(); i++) {
                if (lines.get(i).equals("PAUSE")) {
                    int next = i + 1;
                    process.life().after(chance.between(0, 100_000_000), () -> send(next));
                    return;
                }
                process.shard(connection).receive(connection, Exchange.bytes(Exchange.words(lines.get(i))));
            }
        }

        @Override
        public void reply(Reply reply) {
            if (!open.contains(this)) return;
            run.trace().add(Replies.toString(reply));
            if (reply instanceof Reply.Error(String text)
                    && PASSING.stream().noneMatch(text::startsWith)
                    && !isExpected(text)) {
                run.violate(lines + " is answered with " + text);
            }
            replies.add(reply);
            if (replies.size() == replyCount) end();
        }

        /// Errors that depend on the data, or on tables that change, or are new to a node.
        private boolean isExpected(String error) {
            return isOwn.test(error)
                    || error.equals(Errors.NO_SUCH_KEY)
                    || error.contains("plan again")
                    || error.startsWith("ERR there is no table");
        }

        void end() {
            if (!open.remove(this)) return;
            process.life().after(0, () -> {
                if (connection != null) process.shard(connection).disconnect(connection);
            });
            while (replies.size() < replyCount) replies.add(SILENCE);
            run.after(0, () -> then.accept(replies));
        }
    }
}
