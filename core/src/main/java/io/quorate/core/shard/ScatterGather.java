package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Modified;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.command.ScatterPlan;
import io.quorate.core.control.PartitionId;
import io.quorate.core.identity.User;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.table.ReadLevel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Has several partitions carry out a command, each its part. All parts of a round run at the same time.
///
/// Each part takes the connection's [Route], even to partitions that this node leads. So the client's next
/// request for one of these partitions stays behind the part, whichever node leads by then.
final class ScatterGather {
    private static final Reply NOBODY = Reply.error("TRYAGAIN no leader has answered yet: nothing was done");

    private static final Reply HALF_WAY =
            Reply.error("UNCERTAIN internal error: some of it may be done, the node's log says more");

    /// Answers reads at level `eventual` or `causal` from the copies that this node has.
    @FunctionalInterface
    interface Copies {
        /// @param then receives the reply; empty if this node has no copy that may be shown
        void read(User user, int partition, byte[][] request, Consumer<Optional<Reply>> then);
    }

    /// The way in which the parts of a command are carried out.
    ///
    /// @param terms those that the client asked for
    /// @param asked the level of this command; empty if none is given
    /// @param usual the connection's level for reads; empty for that of each key's table
    /// @param isCausal whether each part takes its partition's share of the session along
    record Manner(
            Command command,
            RequestOptions terms,
            Optional<ReadLevel> asked,
            Optional<ReadLevel> usual,
            boolean isCausal,
            Copies copies) {
        private boolean mayWrite() {
            return command.mayWrite();
        }

        private byte[][] withLevel(ScatterPlan.Part part) {
            if (terms.count().isPresent()) return Modified.at(terms.count().get(), part.request());
            return level(part).map(its -> Modified.at(its, part.request())).orElse(part.request());
        }

        /// The connection's level is not for tables without leaders, which refuse it if it is asked for.
        private Optional<ReadLevel> level(ScatterPlan.Part part) {
            boolean hasLeader = !PartitionId.of(part.partition()).isLeaderless();
            return asked.or(() -> hasLeader ? usual : Optional.empty());
        }

        private boolean readsCopies(ScatterPlan.Part part) {
            if (mayWrite()) return false;
            return level(part).map(its -> its != ReadLevel.LINEARIZABLE).orElse(followsSession(part));
        }

        private boolean followsSession(ScatterPlan.Part part) {
            return isCausal && !PartitionId.of(part.partition()).isLeaderless();
        }
    }

    /// A split command that is under way, or waits in line.
    ///
    /// @param user the client's user when the command began
    /// @param then receives the reply, never from inside a call
    private record Run(Connection connection, User user, ScatterPlan course, Manner manner, Consumer<Reply> then) {}

    private final Partitions partitions;
    private final Elsewhere elsewhere;
    private final ShardEnv env;
    private final ReplyGate gate;
    private final InternalErrors internalErrors;
    /// Most bytes that the replies to one request may have together: as many as one partition may answer.
    private final long readBytesMax;
    /// Split commands that run one at a time; the first one is under way.
    private final ArrayDeque<Run> line = new ArrayDeque<>();

    ScatterGather(
            Partitions partitions,
            Elsewhere elsewhere,
            ShardEnv env,
            ReplyGate gate,
            InternalErrors internalErrors,
            long readBytesMax) {
        this.partitions = partitions;
        this.elsewhere = elsewhere;
        this.env = env;
        this.gate = gate;
        this.internalErrors = internalErrors;
        this.readBytesMax = readBytesMax;
    }

    /// Splits a request into parts; null if one partition carries it out, or refuses it.
    ///
    /// @throws io.quorate.core.command.Refusal if the request is malformed
    @Nullable
    ScatterPlan courseOf(Connection connection, Command command, byte[][] arguments, int database) {
        if (command.apart().isEmpty() || connection.isInTransaction()) return null;
        if (connection.kind() == Connection.Kind.REMOTE) return null; // the request is a part itself
        boolean isOfAll = command.keys().isEmpty();
        if (!isOfAll && (connection.kind() == Connection.Kind.DIRECT || isOfOneSlot(command, arguments))) return null;
        Optional<Layout> layout = partitions.layout(connection.kind());
        if (layout.isEmpty() || !isOfAll && isOfOnePartition(command, arguments, layout.get())) return null;
        Layout its = database == 0 ? layout.get() : new WithLeaders(layout.get());
        return command.apart().get().of(arguments, its, env.random());
    }

    /// The partitions that have keys in databases above 0.
    private record WithLeaders(Layout all) implements Layout {
        @Override
        public int partitionOf(byte[] key) {
            int partition = all.partitionOf(key);
            if (!PartitionId.of(partition).isLeaderless()) return partition;
            throw Databases.withoutLeaders(Errors.quoted(key).split(":", 2)[0]);
        }

        @Override
        public List<Area> areas() {
            return all.areas().stream()
                    .filter(area -> !PartitionId.of(area.partition()).isLeaderless())
                    .toList();
        }

        @Override
        public List<Area> areasOfArrivals(String table) {
            List<Area> areas = all.areasOfArrivals(table);
            if (areas.stream()
                    .noneMatch(area -> PartitionId.of(area.partition()).isLeaderless())) return areas;
            throw Databases.withoutLeaders(table);
        }

        @Override
        public boolean knowsCursors() {
            return all.knowsCursors();
        }
    }

    private static boolean isOfOneSlot(Command command, byte[][] arguments) {
        int[] places = command.keyPlaces(arguments);
        if (places.length < 2) return true;
        int slot = HashSlot.of(arguments[places[0]]);
        return Arrays.stream(places).allMatch(place -> HashSlot.of(arguments[place]) == slot);
    }

    /// True if all keys lie in one partition with all slots, which carries the request out at one moment.
    private static boolean isOfOnePartition(Command command, byte[][] arguments, Layout layout) {
        int[] places = command.keyPlaces(arguments);
        int first = layout.partitionOf(arguments[places[0]]);
        return PartitionId.of(first).isWhole()
                && Arrays.stream(places).allMatch(place -> layout.partitionOf(arguments[place]) == first);
    }

    /// Has several partitions carry out a command, each its part.
    ///
    /// @return the reply that the client's next request has to wait for; null if the client has its reply, or gets
    ///     it in the order of its connection's replies
    Reply.@Nullable Later carryOut(Connection connection, ScatterPlan course, Manner manner) {
        // A later write must not overtake a causal part that goes to the leader because the copy here is behind.
        if (course.pace() == ScatterPlan.Pace.ONE_ROUND && !manner.isCausal()) {
            // If this shard stops, the outcome is unknown here.
            var held = Held.waiting(Reply.OK, manner.mayWrite()).withoutReceipt();
            Reply known = begin(connection, course, manner, reply -> {
                connection.away.addSplit(-1);
                held.replaceWith(reply);
                gate.deliver(connection);
            });
            if (known != null) held.replaceWith(known);
            else connection.away.addSplit(1);
            gate.answer(connection, held);
            return null;
        }
        var later = new Reply.Later();
        Reply known = begin(connection, course, manner, later::complete);
        if (known != null) {
            gate.answer(connection, Held.released(known));
            return null;
        }
        return later;
    }

    /// Starts a split command.
    ///
    /// @param then receives the reply, never from inside this call
    /// @return the reply if there is nothing to ask; else null
    private @Nullable Reply begin(Connection connection, ScatterPlan course, Manner manner, Consumer<Reply> then) {
        var run = new Run(connection, connection.client().user(), course, manner, then);
        if (course.pace() == ScatterPlan.Pace.ONE_AT_A_TIME) {
            line.add(run);
            if (line.size() == 1) env.schedule(0, () -> startFirst(run));
            return null;
        }
        return goOn(run, List.of());
    }

    @SuppressWarnings("ReferenceEquality") // a run is itself
    private void startFirst(Run run) {
        if (line.peek() == run) answerIfKnown(run, goOn(run, List.of()));
    }

    /// Forgets the split commands of a disconnected client, and starts the next in line if need be.
    void forget(Connection connection) {
        Run first = line.peek();
        line.removeIf(run -> run.connection().equals(connection));
        startNextAfter(first);
    }

    @SuppressWarnings("ReferenceEquality") // a run is itself
    private void startNextAfter(@Nullable Run first) {
        Run next = line.peek();
        if (next != null && next != first) env.schedule(0, () -> startFirst(next));
    }

    /// @return the reply if there is nothing more to ask; else null
    private @Nullable Reply goOn(Run run, List<Reply> replies) {
        ScatterPlan.Step step;
        try {
            step = internalErrors.guard(
                    run.manner().command(), () -> run.course().next(replies));
        } catch (Refusal refused) {
            // The effects of earlier parts remain.
            return replies.isEmpty() || !run.manner().mayWrite() ? refused.reply() : HALF_WAY;
        }
        return switch (step) {
            case ScatterPlan.Step.Answer(Reply reply) -> reply;
            case ScatterPlan.Step.Ask(List<ScatterPlan.Part> parts) -> ask(run, parts);
        };
    }

    private @Nullable Reply ask(Run run, List<ScatterPlan.Part> parts) {
        Connection connection = run.connection();
        if (connection.route == null) connection.route = elsewhere.open().orElse(null);
        Route route = connection.route;
        if (route == null) return NOBODY;
        var round = new Round(run, parts.size());
        for (int i = 0; i < parts.size(); i++) {
            ScatterPlan.Part part = parts.get(i);
            int place = i;
            Consumer<Reply> then = reply -> round.answered(place, reply);
            if (!run.manner().readsCopies(part)) {
                ask(run, route, part, then);
                continue;
            }
            Consumer<Optional<Reply>> read = reply -> reply.ifPresentOrElse(then, () -> ask(run, route, part, then));
            run.manner()
                    .copies()
                    .read(
                            run.user(),
                            part.partition(),
                            request(run, part, needs(run, part)),
                            reply -> env.schedule(0, () -> read.accept(reply)));
        }
        return null;
    }

    /// Has the leader of a partition carry out its part.
    private void ask(Run run, Route route, ScatterPlan.Part part, Consumer<Reply> then) {
        SessionMark needs = needs(run, part);
        route.ask(new Route.Asked(
                run.user(),
                part.partition(),
                List.<byte[][]>of(request(run, part, needs)),
                run.manner().mayWrite(),
                Route.Watch.NONE,
                NOBODY,
                answered -> {
                    // The strictest table of the partition decides, so that no write counts as synced that is
                    // only written.
                    boolean isSynced = partitions.isSynced(part.partition());
                    run.connection().wrote(part.partition(), answered.receipt().orElse(null), isSynced);
                    ClientSession session = run.connection().session;
                    if (session != null) {
                        boolean isCommitted = !partitions.mayLose(part.partition());
                        session.answered(
                                part.partition(),
                                answered,
                                isCommitted,
                                !run.manner().mayWrite(),
                                needs);
                    }
                    then.accept(answered.reply());
                }));
    }

    /// The positions that a part needs; null unless it is causal.
    private static @Nullable SessionMark needs(Run run, ScatterPlan.Part part) {
        ClientSession session = run.connection().session;
        return session != null && run.manner().followsSession(part) ? session.needs(part.partition()) : null;
    }

    /// A part with its database, its level and its share of the session.
    private byte[][] request(Run run, ScatterPlan.Part part, @Nullable SessionMark needs) {
        byte[][] words = run.manner().withLevel(part);
        if (needs != null) {
            words = Modified.after(
                    SessionToken.of(partitions.origin(), part.partition(), needs)
                            .encoded(),
                    words);
        }
        return Databases.in(run.manner().terms().database(), words);
    }

    private void answerIfKnown(Run run, @Nullable Reply reply) {
        if (reply == null) return;
        if (line.remove(run)) startNextAfter(run);
        run.then().accept(run.manner().command().keys().isEmpty() ? explained(reply) : reply);
    }

    /// Adds the cause to the error of a command over all keys, which names no table by itself.
    private Reply explained(Reply reply) {
        if (!(reply instanceof Reply.Error(String text))) return reply;
        if (!Errors.isNothingDone(reply) && !Errors.isUncertain(reply) && !text.startsWith("NOQUORUM ")) return reply;
        return elsewhere.outage().map(why -> Reply.error(text + "; " + why)).orElse(reply);
    }

    private static long bytesOf(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> bulk.length();
            case Reply.Array(List<Reply> elements) ->
                elements.stream().mapToLong(ScatterGather::bytesOf).sum();
            default -> 0;
        };
    }

    /// The parts that were asked at the same time.
    private final class Round {
        private final Run run;
        private final Reply[] replies;
        private int missing;
        private long bytes;

        Round(Run run, int count) {
            this.run = run;
            replies = new Reply[count];
            missing = count;
        }

        private Reply tooLarge() {
            String name = run.manner().command().name();
            return Reply.error(Errors.tooLarge(name, "may read at most " + readBytesMax + " bytes at a time"));
        }

        void answered(int place, Reply reply) {
            replies[place] = reply;
            bytes += bytesOf(reply);
            // The bound for one part also holds for all parts together. Writes have taken effect, and are
            // answered.
            if (!run.manner().mayWrite() && bytes > readBytesMax) Arrays.fill(replies, tooLarge());
            if (--missing > 0 || run.connection().isClosed()) return;
            answerIfKnown(run, goOn(run, Arrays.asList(replies)));
        }
    }
}
