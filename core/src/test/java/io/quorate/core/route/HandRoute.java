package io.quorate.core.route;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.identity.User;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.forwarding.Route;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;

/// The router of node 1 with a client's route. The test answers for all other nodes, and moves the clock.
final class HandRoute implements Router.Env, Leaders {
    static final NodeId SELF = new NodeId(1);
    static final Reply REFUSAL = Reply.error("CLUSTERDOWN nobody leads");

    private record Task(long atNanos, long number, Runnable action) {}

    /// A request that was sent.
    record Sent(LinkName link, long number, Ask ask) {
        NodeId to() {
            return link.target().node();
        }

        /// The commands, such as `GET a`.
        List<String> commands() {
            return ask.requests().stream()
                    .map(words -> String.join(
                            " ",
                            Arrays.stream(words)
                                    .map(word -> new String(word, StandardCharsets.UTF_8))
                                    .toList()))
                    .toList();
        }

        @Override
        public String toString() {
            return ask.isEnd() ? "end" : String.join(", ", commands()) + " to " + to().value();
        }
    }

    /// Requests in the order of sending, each once, and the ends of sessions.
    final List<Sent> sent = new ArrayList<>();
    /// Replies to the client in order, as text.
    final List<String> heard = new ArrayList<>();
    final List<RouteEvent> events = new ArrayList<>();
    final Router router;
    final Route route;
    /// The user of the client's next requests.
    User user = User.DEFAULT;

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atNanos).thenComparingLong(Task::number));
    private final Map<Integer, Leadership> leaders = new HashMap<>();
    private final Map<LinkName, Long> taken = new HashMap<>();
    private final Map<LinkName, Long> answered = new HashMap<>();
    /// Processes that are known to have ended.
    final Set<ProcessId> ended = new HashSet<>();
    /// Suspected processes whose ports refuse connections.
    final Set<ProcessId> refusing = new HashSet<>();
    /// Number of repeated messages.
    int repeatedCount;
    /// Messages that are only signs of life or acknowledgements.
    int signCount;

    /// Long after the start, as on most days.
    private long nowNanos = Duration.ofDays(1).toNanos();
    private long taskCount;
    /// Number of entries of `sent` that `news` has returned.
    private int told;

    HandRoute(RouteConfig config, Rules rules) {
        router = new Router(new ProcessId(SELF, 1), ShardId.FIRST, this, this, config, rules, _ -> (to, message) -> {
            var sink = new ByteSink(64);
            message.accept(sink);
            left(RouteMessage.decode(ShardId.first(SELF), to, new ByteSource(sink.toByteArray())));
        });
        route = router.open().orElseThrow();
    }

    HandRoute() {
        this(RouteConfig.DEFAULT, Rules.ALL);
    }

    private void left(RouteMessage message) {
        if (!(message instanceof RouteMessage.Asking(LinkName link, long _, long number, byte[] body))) return;
        if (number == 0) signCount++;
        else if (number <= taken.getOrDefault(link, 0L)) repeatedCount++;
        if (number <= taken.getOrDefault(link, 0L)) return;
        taken.put(link, number);
        sent.add(new Sent(link, number, Ask.decode(body)));
    }

    /// The first process of a node leads a partition.
    HandRoute lead(int partition, long epoch, long node) {
        return lead(partition, epoch, node, 1);
    }

    HandRoute lead(int partition, long epoch, long node, long start) {
        leaders.put(partition, new Leadership(new ProcessId(new NodeId(node), start), epoch));
        return this;
    }

    /// Leaves a partition without a leader.
    HandRoute depose(int partition) {
        leaders.remove(partition);
        return this;
    }

    HandRoute ask(int partition, Route.Watch watch, String... commands) {
        ask(route, partition, watch, _ -> {}, commands);
        return advance(Duration.ZERO);
    }

    /// Sends a request, which counts as a write unless it begins with `GET`.
    ///
    /// @param then run when the client gets the reply
    void ask(Route route, int partition, Route.Watch watch, Consumer<String> then, String... commands) {
        List<byte[][]> requests = Arrays.stream(commands)
                .map(command -> Arrays.stream(command.split(" "))
                        .map(word -> word.getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new))
                .toList();
        boolean mayWrite = !commands[0].startsWith("GET");
        route.ask(new Route.Asked(user, partition, requests, mayWrite, watch, REFUSAL, answer -> {
            String reply = text(answer.reply());
            heard.add(reply);
            then.accept(reply);
        }));
    }

    HandRoute ask(int partition, String command) {
        return ask(partition, Route.Watch.NONE, command);
    }

    /// The node that a request was sent to has carried it out.
    void answer(int place, Reply reply) {
        say(sent.get(place), reply, false);
    }

    /// The node that a request was sent to has not carried it out.
    void refuse(int place, Reply reply) {
        say(sent.get(place), reply, true);
    }

    private void say(Sent to, Reply reply, boolean isNotDone) {
        long number = answered.merge(to.link(), 1L, Long::sum);
        var answer = new Answer(to.ask().session(), to.ask().number(), isNotDone, reply, Optional.empty());
        receive(new RouteMessage.Answering(to.link(), taken.getOrDefault(to.link(), 0L), number, answer.encoded()));
    }

    /// A message from another node arrives.
    void receive(RouteMessage message) {
        var sink = new ByteSink(64);
        message.encode(sink);
        router.receive(message.link().to(), new ByteSource(sink.toByteArray()));
        advance(Duration.ZERO);
    }

    HandRoute advance(Duration duration) {
        long until = nowNanos + duration.toNanos();
        while (!tasks.isEmpty() && tasks.peek().atNanos() <= until) {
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

    /// True if no task is scheduled any more.
    boolean isAtRest() {
        return tasks.isEmpty();
    }

    /// Number of tasks scheduled so far.
    long taskCount() {
        return taskCount;
    }

    /// Messages sent since the last call.
    List<String> news() {
        List<String> news =
                sent.subList(told, sent.size()).stream().map(Sent::toString).toList();
        told = sent.size();
        return news;
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(String line) -> line;
            case Reply.Error(String error) -> error;
            case Reply.Int(long value) -> Long.toString(value);
            case Reply.NullArray _ -> "nil";
            default -> throw new IllegalArgumentException("no test asks for " + reply);
        };
    }

    @Override
    public long monotonicNanos() {
        return nowNanos;
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        tasks.add(new Task(nowNanos + delayNanos, ++taskCount, task));
    }

    @Override
    public void happened(RouteEvent event) {
        events.add(event);
    }

    @Override
    public Optional<Leadership> of(int partition) {
        return Optional.ofNullable(leaders.get(partition));
    }

    @Override
    public boolean seemsEnded(ProcessId process) {
        return refusing.contains(process);
    }

    @Override
    public boolean hasEnded(ProcessId process) {
        return ended.contains(process);
    }

    @Override
    public Optional<String> directAddress(ProcessId process) {
        return Optional.of("host" + process.node().value() + ":6379");
    }
}
