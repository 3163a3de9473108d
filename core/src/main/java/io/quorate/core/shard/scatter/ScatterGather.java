package io.quorate.core.shard.scatter;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;
import static io.quorate.core.shard.request.Verdict.Signal.ROUTED;
import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.command.Command;
import io.quorate.core.command.Course;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.User;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.shard.coordinator.Moment;
import io.quorate.core.shard.coordinator.Moments;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.forwarding.Route;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Address;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import io.quorate.core.shard.session.AwayCounts;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.session.ClientSession;
import io.quorate.core.shard.session.LevelCommands;
import io.quorate.core.shard.session.SessionCommands;
import io.quorate.core.shard.session.SessionMark;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Has several partitions carry out a command, each its part. All parts of a round run at the same time.
///
/// Each part takes the connection's [Route], even to partitions that this node leads. So the client's next
/// request for one of these partitions stays behind the part, whichever node leads by then.
///
/// Parts that run apart are no single moment. So a write, and a linearizable read of named keys, is a transaction as
/// far as its tables have leaders. A read of keys that it does not name runs its parts in a [Moment].
public final class ScatterGather {
    private static final Tag<Split> STATE = new Tag<>();

    /// Number of times that a listing has found this node's tables out of date. It tries again for some 5 s.
    private static final Tag<int[]> LOOKS = new Tag<>();

    private static final int LOOKS_MAX = 250;
    private static final long LOOK_NANOS = 20_000_000;
    private static final Reply NOBODY = Reply.error("TRYAGAIN no leader has answered yet: nothing was done");

    private static final Reply HALF_WAY =
            Reply.error("UNCERTAIN internal error: some of it may be done, the node's log says more");

    /// The state of a split request.
    ///
    /// @param isCausal whether each part takes its partition's share of the session along
    /// @param asked the level of this command; empty if none is given
    /// @param usual the connection's level, which applies to reads of keys only; empty for that of each key's table
    /// @param map the map by which the plan was made
    private record Split(
            Course plan, SlotMap map, boolean isCausal, Optional<ReadLevel> asked, Optional<ReadLevel> usual) {
        /// The connection's level is not for tables without leaders, which refuse it if it is asked for.
        private Optional<ReadLevel> level(Course.Part part) {
            return asked.isPresent() || PartitionId.of(part.partition()).isLeaderless() ? asked : usual;
        }

        private boolean mayReadCopies() {
            return isCausal || asked.or(() -> usual).orElse(ReadLevel.LINEARIZABLE) != ReadLevel.LINEARIZABLE;
        }

        private boolean readsCopies(Course.Part part) {
            return level(part).map(its -> its != ReadLevel.LINEARIZABLE).orElse(followsSession(part));
        }

        private boolean followsSession(Course.Part part) {
            return isCausal && !PartitionId.of(part.partition()).isLeaderless();
        }
    }

    /// A split command that is under way, or waits in line.
    ///
    /// @param user the client's user when the command began
    /// @param then receives the reply, never from inside a call
    private record Run(Request request, User user, Split split, Consumer<Reply> then) {
        private Connection connection() {
            return request.connection();
        }

        private Command command() {
            return request.command();
        }
    }

    private final ShardContext shard;
    private final Partitions partitions;
    private final Forwarding forwarding;
    private final CausalRequests causal;
    private final Moments moments;

    /// The moment of each read that needs one.
    private final Map<Request, Moment> underWay = new LinkedHashMap<>();

    /// Most bytes that the replies to one request may have together: as many as one partition may answer.
    private final long readBytesMax;
    /// Split commands that run one at a time; the first one is under way.
    private final ArrayDeque<Run> line = new ArrayDeque<>();

    public ScatterGather(
            ShardContext shard, Forwarding forwarding, CausalRequests causal, Moments moments, long readBytesMax) {
        this.moments = moments;
        this.shard = shard;
        this.forwarding = forwarding;
        this.causal = causal;
        this.readBytesMax = readBytesMax;
        partitions = shard.partitions();
    }

    /// The part by which a listing learns of newer tables.
    public Command command() {
        return TablesCheck.command(partitions);
    }

    /// Splits a request into parts. It goes on if one partition carries it out, or refuses it.
    ///
    /// @throws Refusal if the request is malformed
    public Verdict plan(Request request) {
        Command command = request.command();
        if (command.apart().isEmpty() || partitions.isAlone() || isAtomic(request)) return CONTINUE;
        return split(request);
    }

    /// True if the whole request is a transaction.
    private boolean isAtomic(Request request) {
        Command command = request.command();
        byte[][] arguments = request.arguments();
        if (command.keys().isEmpty()) return command.mayWrite() && isFlushAtomic(request);
        if (arguments.length < 3) return false;
        for (int place = 1; place < arguments.length; place++) if (!isTogether(request, arguments[place])) return false;
        return true;
    }

    private boolean isFlushAtomic(Request request) {
        return moments.areAvailable()
                && layoutOf(request)
                        .filter(layout -> layout.areas().stream().anyMatch(area -> layout.hasLeader(area.partition())))
                        .isPresent();
    }

    /// True if a key belongs in its request's transaction: its table has leaders, and the request writes or reads it
    /// linearizably.
    private boolean isTogether(Request request, byte[] key) {
        if (request.connection().kind() != Connection.Kind.PLAIN || !partitions.hasTransactions()) return false;
        if (request.options().find(LevelCommands.COUNT) != null) return false;
        Table table = partitions.tableOf(key);
        return table.quorum().isEmpty()
                && (request.command().mayWrite()
                        || SessionState.levelOf(request).orElse(table.read()) == ReadLevel.LINEARIZABLE);
    }

    private Optional<Layout> layoutOf(Request request) {
        return partitions.layout(request.connection().kind() == Connection.Kind.DIRECT);
    }

    private Verdict split(Request request) {
        Command command = request.command();
        if (request.options().has(prefix -> !prefix.maySplit())) return CONTINUE;
        Course plan = shard.errors().<@Nullable Course>guard(command, () -> planOf(request));
        if (plan == null) return CONTINUE;
        boolean isCausal = causal.isCausalSplit(request);
        if (isCausal && !causal.awaitEarlier(request).goesOn()) return TAKEN;
        Optional<ReadLevel> asked = isCausal
                ? SessionState.levelOf(request)
                : Optional.ofNullable(request.options().find(LevelCommands.LEVEL));
        boolean isRead = causal.hasLevels(command) && !command.mayWrite();
        Optional<ReadLevel> usual =
                isRead ? SessionState.of(request.connection()).level() : Optional.empty();
        request.state(STATE, () -> new Split(plan, fixedMap(), isCausal, asked, usual));
        return ROUTED;
    }

    private SlotMap fixedMap() {
        return partitions.map().orElseThrow().fixed();
    }

    /// Starts a command again, because keys have moved since it was planned, or for another attempt at one moment.
    private void planAgain(Run run) {
        Moment moment = underWay.get(run.request());
        if (moment != null) moment.release();
        if (run.connection().heldCount() > 0) {
            run.connection().whenAnswered(() -> shard.env().schedule(0, () -> planAgain(run)));
            return;
        }
        if (run.connection().isClosed()) return;
        Split before = run.split();
        Course plan;
        try {
            Layout layout = layoutOf(run.request()).orElseThrow();
            plan = shard.errors().guard(run.command(), () -> planOf(run.request(), layout));
        } catch (Refusal refused) {
            answerIfKnown(
                    run,
                    run.command().mayWrite()
                            ? Reply.error("UNCERTAIN some of it may be done: " + refused.getMessage())
                            : refused.reply());
            return;
        }
        var split = new Split(plan, fixedMap(), before.isCausal(), before.asked(), before.usual());
        var again = new Run(run.request(), run.user(), split, run.then());
        if (line.removeIf(each -> each.request().equals(run.request()))) line.addFirst(again);
        answerIfKnown(again, goOn(again, List.of()));
    }

    /// True if some parts of a request may come back because their keys have moved.
    private boolean mayComeBack(Request request) {
        List<byte[]> keys = request.command().keysOf(request.arguments());
        return partitions.hasTransactions() && (keys.isEmpty() || !keys.stream().allMatch(partitions::isLeaderless));
    }

    private @Nullable Course planOf(Request request) {
        Command command = request.command();
        byte[][] arguments = request.arguments();
        Connection connection = request.connection();
        if (connection.isNode() || MultiState.isOpen(connection)) return null; // the request is a part itself
        boolean isOfAll = command.keys().isEmpty();
        boolean keepsMap = connection.kind() == Connection.Kind.DIRECT;
        if (!isOfAll && (keepsMap || isOfOneSlot(command, arguments))) return null;
        Optional<Layout> layout = layoutOf(request);
        if (layout.isEmpty() || !isOfAll && isOfOnePartition(command, arguments, layout.get())) return null;
        return planOf(request, layout.get());
    }

    private Course planOf(Request request, Layout layout) {
        Layout its = request.options().database() == 0 ? layout : new WithLeaders(layout);
        if (!request.command().keys().isEmpty()) its = new Joined(its, key -> isTogether(request, key));
        Command command = request.command();
        Course plan = command.apart()
                .orElseThrow()
                .of(request.arguments(), its, shard.env().random());
        plan.begin(request.connection());
        boolean listsAll = Keyspace.maySpan(command) && !command.mayWrite()
                || command.name().equals("locks");
        SlotMap map = partitions.map().orElseThrow();
        boolean mayCheck = moments.areAvailable() && map.runsCurrent();
        return listsAll && mayCheck ? new TablesCheck(plan, map.tablesStage()) : plan;
    }

    /// A layout in which some keys form one part, whichever partitions have them.
    private record Joined(Layout all, Predicate<byte[]> isTogether) implements Layout {
        @Override
        public int partitionOf(byte[] key) {
            return isTogether.test(key) ? Course.Part.SEVERAL : all.partitionOf(key);
        }

        @Override
        public List<Area> areas() {
            return all.areas();
        }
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

    /// Carries a request out if it was split.
    public Verdict execute(Request request) {
        Split split = request.find(STATE);
        if (split == null) return CONTINUE;
        Connection connection = request.connection();
        boolean isOneRound = split.plan().pace() == Course.Pace.ONE_ROUND;
        // A later write must not overtake a part that goes to the leader once the copy here has failed to answer.
        if (isOneRound && !split.mayReadCopies() && !mayComeBack(request)) {
            // If this shard stops, the outcome is unknown here.
            var held =
                    PendingReply.waiting(Reply.OK, request.command().mayWrite()).withoutReceipt();
            AwayCounts away = SessionState.of(connection).away();
            Reply known = begin(request, split, reply -> {
                away.addSplit(-1);
                held.replaceWith(reply);
                shard.gate().deliver(connection);
            });
            if (known != null) held.replaceWith(known);
            else away.addSplit(1);
            return new Verdict.Answer(held);
        }
        var later = new Reply.Later();
        Reply known = begin(request, split, later::complete);
        if (known != null) return Verdict.answer(known);
        shard.scheduler().awaitReply(connection, WaitReason.PARTS, later, () -> {
            PendingReply held = PendingReply.released(later.reply());
            boolean isOfKeys = !request.command().keys().isEmpty();
            shard.gate().answer(connection, isOneRound || isOfKeys || split.isCausal() ? held.withoutReceipt() : held);
        });
        return TAKEN;
    }

    /// Starts a split command.
    ///
    /// @param then receives the reply, never from inside this call
    /// @return the reply if there is nothing to ask; else null
    private @Nullable Reply begin(Request request, Split split, Consumer<Reply> then) {
        var run = new Run(request, request.connection().client().user(), split, then);
        if (split.plan().pace() == Course.Pace.ONE_AT_A_TIME) {
            line.add(run);
            if (line.size() == 1) shard.env().schedule(0, () -> startFirst(run));
            return null;
        }
        return goOn(run, List.of());
    }

    @SuppressWarnings("ReferenceEquality") // a run is itself
    private void startFirst(Run run) {
        if (line.peek() == run) answerIfKnown(run, goOn(run, List.of()));
    }

    /// Forgets the split commands of a disconnected client, and starts the next in line if need be.
    public void forget(Connection connection) {
        for (Request read : List.copyOf(underWay.keySet()))
            if (read.connection().equals(connection)) endMoment(read);
        Run first = line.peek();
        line.removeIf(run -> run.connection().equals(connection));
        startNextAfter(first);
    }

    @SuppressWarnings("ReferenceEquality") // a run is itself
    private void startNextAfter(@Nullable Run first) {
        Run next = line.peek();
        if (next != null && next != first) shard.env().schedule(0, () -> startFirst(next));
    }

    /// @return the reply if there is nothing more to ask; else null
    private @Nullable Reply goOn(Run run, List<Reply> replies) {
        Course.Step step;
        try {
            step = shard.errors().guard(run.command(), () -> run.split().plan().next(replies));
        } catch (Refusal refused) {
            // The effects of earlier parts remain.
            return replies.isEmpty() || !run.command().mayWrite() ? refused.reply() : HALF_WAY;
        }
        if (step.equals(new Course.Step.Answer(TablesCheck.BEHIND))
                && run.request().state(LOOKS, () -> new int[1])[0]++ < LOOKS_MAX) {
            shard.env().schedule(LOOK_NANOS, () -> planAgain(run));
            return null;
        }
        Moment moment = underWay.get(run.request());
        if (moment == null && needsMoment(run)) {
            underWay.put(run.request(), moments.begin(new HeldRead(run)));
            shard.env().schedule(0, () -> planAgain(run));
            return null;
        }
        return switch (step) {
            case Course.Step.Answer(Reply reply) when moment == null || reply instanceof Reply.Error -> reply;
            case Course.Step.Answer(Reply reply) -> {
                Objects.requireNonNull(moment).confirm(() -> answerIfKnown(run, reply));
                yield null;
            }
            case Course.Step.Ask(List<Course.Part> parts) -> ask(run, parts, moment);
        };
    }

    private boolean needsMoment(Run run) {
        return run.split().plan().needsOneMoment() && !run.split().mayReadCopies() && moments.areAvailable();
    }

    /// A read in a moment.
    private final class HeldRead implements Moment.Reader {
        /// The first run. Later ones differ only in their plans and maps.
        private final Run first;

        private final Connection caller;

        HeldRead(Run first) {
            this.first = first;
            caller = standIn(first, _ -> {});
        }

        @Override
        public Request request() {
            return first.request();
        }

        @Override
        public Connection caller() {
            return caller;
        }

        @Override
        public void askLeader(Course.Part part, SlotMap map, Consumer<Reply> then) {
            Split split = first.split();
            var its = new Split(split.plan(), map, split.isCausal(), split.asked(), split.usual());
            Route route = Objects.requireNonNull(forwarding.open(first.connection()));
            ask(new Run(first.request(), first.user(), its, first.then()), route, part, then);
        }

        @Override
        public void again() {
            planAgain(first);
        }

        @Override
        public void fail(Reply error) {
            answerIfKnown(first, error);
        }
    }

    /// @param moment null unless the partitions with leaders are to be held
    private @Nullable Reply ask(Run run, List<Course.Part> parts, @Nullable Moment moment) {
        Route route = forwarding.open(run.connection());
        if (route == null) return NOBODY;
        var round = new Round(run, parts, moment);
        for (int i = 0; i < parts.size(); i++) {
            Course.Part part = parts.get(i);
            int place = i;
            Consumer<Reply> then = reply -> round.answered(place, reply);
            if (round.isHeld(part)) continue;
            if (part.partition() == Course.Part.SEVERAL) {
                shard.env().schedule(0, () -> redo(run, part, then));
            } else if (readsCopies(run, part)) {
                Consumer<Optional<Reply>> read =
                        reply -> reply.ifPresentOrElse(then, () -> ask(run, route, part, then));
                readCopy(run, part, reply -> shard.env().schedule(0, () -> read.accept(reply)));
            } else {
                ask(run, route, part, then);
            }
        }
        round.readHeldIfDue();
        return null;
    }

    private boolean readsCopies(Run run, Course.Part part) {
        if (run.command().mayWrite() || !run.split().readsCopies(part)) return false;
        return run.split().isCausal() || !forwarding.ownWrites().needsLeader(run.connection(), part.partition());
    }

    /// Has this node's copy of a partition answer a read at level `eventual` or `causal`, whichever node leads.
    ///
    /// @param then receives the reply; empty if this node has no copy that may be shown
    private void readCopy(Run run, Course.Part part, Consumer<Optional<Reply>> then) {
        Connection reader = standIn(run, then);
        SessionState.of(run.connection()).shareWith(reader);
        shard.scheduler()
                .receive(
                        reader,
                        request(run, part, needs(run, part)),
                        new Address(part.partition(), 0, run.split().map().spanVersion(part.partition())));
    }

    private Connection standIn(Run run, Consumer<Optional<Reply>> then) {
        return new Connection(0, Connection.Kind.REMOTE, new CopyReader(run.user(), then), partitions, (_, _) -> false);
    }

    /// Has the leader of a partition carry out its part, or a nearer copy if the level allows that.
    private void ask(Run run, Route route, Course.Part part, Consumer<Reply> then) {
        SessionMark needs = needs(run, part);
        int partition = part.partition();
        boolean mayWrite = run.command().mayWrite();
        route.ask(Route.Asked.of(run.user(), partition, request(run, part, needs), mayWrite, NOBODY, answered -> {
                    // The other parts of a write have taken effect, and count.
                    if (Route.isMoved(answered.reply())
                            && mayWrite
                            && !run.command().keys().isEmpty()) {
                        redo(run, part, then);
                        return;
                    }
                    SessionState state = SessionState.of(run.connection());
                    Receipt receipt = answered.receipt().orElse(null);
                    // The strictest table of the partition decides, so that no write counts as synced that is only
                    // written.
                    state.wrote(partition, receipt, partitions.isSynced(partition), mayWrite);
                    ClientSession session = state.session();
                    if (session != null) {
                        session.answered(
                                partition, answered.reply(), receipt, !partitions.mayLose(partition), !mayWrite, needs);
                    }
                    then.accept(answered.reply());
                })
                .inSpan(run.split().map().spanVersion(partition))
                .ofAnyCopy(readsCopies(run, part)));
    }

    /// Carries out a part as a request of its own, once the earlier requests of its connection are answered.
    private void redo(Run run, Course.Part part, Consumer<Reply> then) {
        if (run.connection().isClosed()) return;
        PendingReply turn = PendingReply.pause();
        turn.whenFirst(() -> forwarding.redo(run.request(), part.request(), reply -> {
            turn.release();
            shard.gate().deliver(run.connection());
            then.accept(reply);
        }));
        shard.gate().answer(run.connection(), turn);
        shard.gate().deliver(run.connection());
    }

    /// The positions that a part needs; null unless it is causal.
    private static @Nullable SessionMark needs(Run run, Course.Part part) {
        ClientSession session = SessionState.of(run.connection()).session();
        return session != null && run.split().followsSession(part) ? session.needs(part.partition()) : null;
    }

    /// A part with its database, its level and its share of the session.
    private byte[][] request(Run run, Course.Part part, @Nullable SessionMark needs) {
        byte[][] words = needs == null && readsCopies(run, part)
                ? forwarding.ownWrites().withPosition(run.request(), part.partition(), part.request())
                : null;
        if (words == null) words = LevelCommands.at(run.request(), run.split().level(part), part.request());
        if (needs != null) words = SessionCommands.after(partitions.origin(), part.partition(), needs, words);
        return run.request().options().forwarded(words);
    }

    private void answerIfKnown(Run run, @Nullable Reply reply) {
        if (reply == null) return;
        endMoment(run.request());
        if (line.removeIf(each -> each.request().equals(run.request()))) startNextAfter(null);
        run.then().accept(run.command().keys().isEmpty() ? explained(reply) : reply);
    }

    private void endMoment(Request read) {
        Moment moment = underWay.remove(read);
        if (moment != null) moment.release();
    }

    /// Adds the cause to the error of a command over all keys, which names no table by itself.
    private Reply explained(Reply reply) {
        if (!(reply instanceof Reply.Error(String text))) return reply;
        if (!Errors.isNothingDone(reply) && !Errors.isUncertain(reply) && !text.startsWith("NOQUORUM ")) return reply;
        return forwarding
                .leaders()
                .outage()
                .map(why -> Reply.error(text + "; " + why))
                .orElse(reply);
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
        private final List<Course.Part> parts;
        private final @Nullable Moment moment;
        private final Reply[] replies;

        /// The places of the parts that wait for the others, so that no hold lasts as long as those take.
        private List<Integer> held;

        private int missing;
        private long bytes;

        Round(Run run, List<Course.Part> parts, @Nullable Moment moment) {
            this.run = run;
            this.parts = parts;
            this.moment = moment;
            replies = new Reply[parts.size()];
            missing = parts.size();
            held = IntStream.range(0, missing)
                    .filter(place -> isHeld(parts.get(place)))
                    .boxed()
                    .toList();
        }

        boolean isHeld(Course.Part part) {
            return moment != null && !PartitionId.of(part.partition()).isLeaderless();
        }

        void readHeldIfDue() {
            List<Integer> places = held;
            if (moment == null || places.isEmpty() || missing > places.size()) return;
            held = List.of();
            moment.read(run.split().map(), places.stream().map(parts::get).toList(), all -> {
                for (int i = 0; i < all.size(); i++) answered(places.get(i), all.get(i));
            });
        }

        private Reply tooLarge() {
            String name = run.command().name();
            return Reply.error(Errors.tooLarge(name, "may read at most " + readBytesMax + " bytes at a time"));
        }

        void answered(int place, Reply reply) {
            replies[place] = reply;
            bytes += bytesOf(reply);
            // The bound for one part also holds for all parts together. Writes have taken effect, and are
            // answered.
            if (!run.command().mayWrite() && bytes > readBytesMax) Arrays.fill(replies, tooLarge());
            if (run.connection().isClosed()) return;
            if (--missing > 0) readHeldIfDue();
            else if (Arrays.stream(replies).anyMatch(Route::isMoved)) planAgain(run);
            else answerIfKnown(run, goOn(run, Arrays.asList(replies)));
        }
    }
}
