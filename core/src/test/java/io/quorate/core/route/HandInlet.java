package io.quorate.core.route;

import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Reply;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.commitlog.CommitLog;
import io.quorate.core.commitlog.CommitLogConfig;
import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.HandDisk;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.identity.User;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.ShardConfig;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.HandStore;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/// The router of node 1 with a shard that carries out forwarded requests. The test plays node 2, which sends them.
final class HandInlet implements ShardEnv {
    static final ProcessId SELF = new ProcessId(new NodeId(1), 1);
    static final ProcessId OTHER = new ProcessId(new NodeId(2), 1);

    private record Task(long atNanos, long number, Runnable action) {}

    /// Answers in the order of their arrival, each once, such as `1/2: OK` for the second request of session 1.
    final List<String> heard = new ArrayList<>();
    /// Links that node 1 has reported as unknown.
    final List<LinkName> closed = new ArrayList<>();
    final List<RouteEvent> events = new ArrayList<>();
    /// Number of repeated messages.
    int repeatedCount;
    /// Number of messages sent.
    int saidCount;
    /// Number of tasks that the router has scheduled.
    int wakeCount;
    /// True if node 2 acknowledges messages.
    boolean isTelling = true;

    LinkName link = new LinkName(OTHER, 0, SELF, 0, 1);

    private final HandDisk disk = new HandDisk();
    final HandStore store = new HandStore();
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    private final Map<LinkName, Long> asked = new HashMap<>();
    private final Map<LinkName, Long> taken = new HashMap<>();
    private final Router router;
    private long nowNanos = Duration.ofDays(1).toNanos();
    private long taskCount;

    HandInlet(long linkBytesMax) {
        RouteConfig usual = RouteConfig.DEFAULT;
        var config = new RouteConfig(
                usual.patience(),
                usual.silence(),
                usual.answerWithin(),
                usual.reignOverAfter(),
                usual.bytesMax(),
                linkBytesMax);
        router = new Router(SELF, 0, new Surroundings(), new Nobody(), config, Rules.ALL, _ -> (to, message) -> {
            var sink = new ByteSink(64);
            message.accept(sink);
            left(RouteMessage.decode(ShardId.first(SELF.node()), to, new ByteSource(sink.toByteArray())));
        });
        Recovered recovered = recovered();
        var shard = new Shard(
                this,
                DataCommands.all(new CommandLimits(1 << 20, 100, 1 << 20)),
                store,
                listener ->
                        new CommitLog(disk, new CommitLogConfig(1 << 20, 1 << 18, 2), recovered, Rules.ALL, listener),
                new ShardConfig(ShardConfig.Durability.FSYNC, 1 << 20, 1 << 20, 1 << 20, Duration.ofSeconds(1)),
                Rules.ALL,
                (_, _, _, _, _) -> {});
        shard.start(recovered.records(), () -> {});
        advance(Duration.ZERO);
        router.serve(shard);
    }

    private Recovered recovered() {
        try {
            return Recovery.run(disk, 0, Rules.ALL);
        } catch (DamagedLogException e) {
            throw new AssertionError(e);
        }
    }

    /// Sends a session's next request, of one or several commands, and carries it out; without commands it ends the
    /// session.
    HandInlet ask(long session, long number, String... commands) {
        send(User.DEFAULT, session, number, commands);
        return advance(Duration.ZERO);
    }

    /// Sends a session's next request.
    void send(User user, long session, long number, String... commands) {
        List<byte[][]> requests = Arrays.stream(commands)
                .map(command -> Arrays.stream(command.split(" "))
                        .map(word -> word.getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new))
                .toList();
        receive(asked.merge(link, 1L, Long::sum), new Ask(session, number, 0, 0, requests, user).encoded());
    }

    /// Sends a message on the link, and does what is due.
    ///
    /// @param number 0 for a sign of life only
    void say(long number, byte[] body) {
        receive(number, body);
        advance(Duration.ZERO);
    }

    private void receive(long number, byte[] body) {
        var sink = new ByteSink(64);
        new RouteMessage.Asking(link, isTelling ? taken.getOrDefault(link, 0L) : 0, number, body).encode(sink);
        router.receive(link.from(), new ByteSource(sink.toByteArray()));
    }

    /// Sends a sign of life with an acknowledgement.
    void beat() {
        say(0, new byte[0]);
    }

    private void left(RouteMessage message) {
        saidCount++;
        if (message instanceof RouteMessage.Closed(LinkName unknown)) closed.add(unknown);
        if (!(message instanceof RouteMessage.Answering(LinkName of, long _, long number, byte[] body))) return;
        if (number == 0) return;
        if (number <= taken.getOrDefault(of, 0L)) {
            repeatedCount++;
            return;
        }
        taken.put(of, number);
        Answer answer = Answer.decode(body);
        heard.add(answer.session() + "/" + answer.number() + ": " + text(answer.reply())
                + (answer.isNotDone() ? " (not done)" : ""));
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(String line) -> line;
            case Reply.Error(String error) -> error;
            case Reply.Int(long value) -> Long.toString(value);
            case Reply.Null _ -> "nil";
            case Reply.Bulk bulk -> bulk.length() + " bytes";
            default -> throw new IllegalArgumentException("no test asks for " + reply);
        };
    }

    HandInlet advance(Duration duration) {
        long until = nowNanos + duration.toNanos();
        while (true) {
            if (disk.stepIfAny() || store.step()) continue;
            if (tasks.isEmpty() || tasks.peek().atNanos() > until) break;
            Task next = tasks.remove();
            nowNanos = Math.max(nowNanos, next.atNanos());
            next.action().run();
        }
        nowNanos = until;
        return this;
    }

    /// Pauses node 1: tasks that are due run late.
    void standStill(Duration duration) {
        nowNanos += duration.toNanos();
    }

    // ---- For the shard ----

    @Override
    public long monotonicNanos() {
        return nowNanos;
    }

    @Override
    public long wallMillis() {
        return 1_700_000_000_000L + nowNanos / 1_000_000;
    }

    @Override
    public long random() {
        return 1;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        tasks.add(new Task(nowNanos + delayNanos, ++taskCount, task));
    }

    @Override
    public void report(Event event) {}

    // ---- For the router ----

    private final class Surroundings implements Router.Env {
        @Override
        public long monotonicNanos() {
            return nowNanos;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            wakeCount++;
            HandInlet.this.schedule(delayNanos, task);
        }

        @Override
        public void happened(RouteEvent event) {
            events.add(event);
        }
    }

    /// Node 1 sends no requests.
    private static final class Nobody implements Leaders {
        @Override
        public Optional<Leadership> of(int partition) {
            return Optional.empty();
        }

        @Override
        public Optional<String> directAddress(ProcessId process) {
            return Optional.empty();
        }
    }
}
